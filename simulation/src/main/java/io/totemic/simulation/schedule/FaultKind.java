/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

/** Kinds of faults in generated scenarios. */
public enum FaultKind {
    /** A node crashes and starts again; sometimes it has lost its disk. */
    CRASH,
    /** A node leaves and starts again. */
    LEAVE,
    /** A node is suspended for up to some seconds. */
    PAUSE,
    /** A node is slow for a while. */
    SLOW,
    /** The clock of a node jumps. */
    CLOCK,
    /** The network splits into parts, or a partition ends. */
    PARTITION,
    /** Some nodes do not hear some others, while the opposite direction works. */
    ONE_WAY_CUT,
    /** Links fail and recover several times in quick succession. */
    FLAP,
    /** Many frames to a node are lost. */
    DEAF,
    /** A node receives tokens, but little or no data. */
    DATA_DEAF,
    /** Links to a node have long and varying delays. */
    DELAY,
    /** Links to a node have little bandwidth. */
    NARROW,
    /** Writes to the disk of a node are slow. */
    SLOW_DISK,
    /** A node crashes whose last frames reached nobody, and another fault hits the others during their recovery. */
    BROKEN_RECOVERY,
    /** The others are told that the process of a node has ended, truthfully or not. */
    WILL,
    /** An error is thrown in the middle of a step of a node. The node ends because of it, and starts again. */
    ERROR,
    /** A node pauses while it sends old frames again, and then finds the token and the end of a member at once. */
    OVERTAKEN_RECOVERY,
    /** The switch port of a node is full, slow, policed or lossy for a while, and long messages are sent meanwhile. */
    CONGESTION
}
