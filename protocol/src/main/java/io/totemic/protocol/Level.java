/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.stream.Stream;

/**
 * The release whose protocol a node speaks. A ring has the level of its oldest member, and a build knows two levels:
 * its own and that of the previous release. Each difference between them is a named question here.
 */
@InternalApi
public enum Level {
    V0_6("0.6"),
    V0_7("0.7");

    /** The level of this build. */
    public static final Level CURRENT = V0_7;

    /** The oldest level with which this build shares a ring. */
    public static final Level OLDEST = V0_6;

    private final String release;

    Level(final String release) {
        this.release = release;
    }

    /**
     * The level with this name, such as {@code 0.6}.
     *
     * @throws IllegalArgumentException if this build does not know it
     */
    public static Level parse(final String name) {
        return Stream.of(values())
                .filter(level -> level.release.equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the level is '" + name + "', must be " + OLDEST + " or " + CURRENT));
    }

    /** The older one of the two levels, which a ring of such nodes has. */
    public Level and(final Level other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /** Whether a new cluster waits for all its nodes before it gets an identity. */
    @MixedWith(V0_6)
    public boolean awaitsAllFounders() {
        return this != V0_6;
    }

    /** Whether each node says if it holds a state only in memory, and refuses durable writes beside such a node. */
    @MixedWith(V0_6)
    public boolean keepsDiskPromises() {
        return this != V0_6;
    }

    /** Whether a put can replace a dead job. */
    @MixedWith(V0_6)
    public boolean replacesDeadJobs() {
        return this != V0_6;
    }

    /** Whether all nodes put their prefix before the names of locks and fences. */
    @MixedWith(V0_6)
    public boolean prefixesAllNames() {
        return this != V0_6;
    }

    /** Whether disks are heard of by receipts, and a node may have the last writes of its states only in its log. */
    @MixedWith(V0_6)
    public boolean sharesOneLog() {
        return this != V0_6;
    }

    /** Whether a holder's node says if its lock is still held, so that an unlock need not wait for its release. */
    @MixedWith(V0_6)
    public boolean vouchesForLocks() {
        return this != V0_6;
    }

    /** Whether the members expect that a sequencer holds the token of an idle ring. */
    @MixedWith(V0_6)
    public boolean keepsIdleSequencers() {
        return this != V0_6;
    }

    /** Whether the replicas of a map can add to a number. */
    @MixedWith(V0_6)
    public boolean addsToNumbers() {
        return this != V0_6;
    }

    /** Whether a write to a map can have conditions on ranges, remove a prefix, and carry jobs and events. */
    @MixedWith(V0_6)
    public boolean hasTransactions() {
        return this != V0_6;
    }

    /** Whether a state that goes on from the disks alone skips the places that reverted disks may have lost. */
    @MixedWith(V0_6)
    public boolean skipsPlacesOnResume() {
        return this != V0_6;
    }

    /** Whether each lagging replica fetches the state beside the ring. */
    @MixedWith(V0_6)
    public boolean transfersBesideRing() {
        return this != V0_6;
    }

    /** The release, such as {@code 0.7}. */
    @Override
    public String toString() {
        return release;
    }
}
