/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Locale;

/** How a node that still runs holds up the others. Later builds may add constants. */
public enum Symptom {
    /** The node answers on no stream. */
    SILENT("does not answer", "check that it runs and can be reached"),

    /** The node's answers take too long. */
    LATE("answers too late", "look for congestion on its links, or allow more time with totemic.silence or token"),

    /** Many frames to or from the node are lost. */
    LOSSY("loses many frames", "look for congestion at its switch port, then check its cables and network cards"),

    /** Tokens or control frames get through, but data frames do not. */
    DATA_LOST("does not exchange data frames with other nodes", "check its multicast group, MTU and firewall"),

    /** Other frames get through, but tokens do not. */
    TOKENS_LOST("does not exchange tokens with other nodes", "check its links and firewall"),

    /** Other frames get through, but JOINs and other control frames do not. */
    CONTROL_LOST("does not exchange control frames with other nodes", "check its links and firewall"),

    /** The node calls a ring, but does not agree to join it. */
    DOES_NOT_JOIN("does not agree on the members of the next ring", "it tries again by itself"),

    /** The node's process stands still again and again. */
    STALLS("stalls again and again", "look for long garbage collections, swapping or a lack of processor time"),

    /** The node ends one ring after the other, although all members answer. */
    ENDS_RINGS("ends one ring after the other", "compare its timeouts and its clock with those of the others"),

    /** The node's disk does not take the sequence number of a new ring. */
    RING_NOT_STORED("cannot store the sequence number of a new ring", "check the disk of its state directory"),

    /** The node's disk does not take a change of nodes or votes. */
    ROSTER_NOT_STORED("cannot store a change of nodes or votes", "check the disk of its state directory"),

    /** The node's disk does not take the state or the life of a replica. */
    REPLICA_NOT_STORED("cannot store the state of a replica", "check the disk of its state directory"),

    /** A replica on the node does not encode the snapshot that another one waits for. */
    SNAPSHOT_NOT_ENCODED("takes too long to encode a snapshot", "look for a codec that blocks there"),

    /** A replica on the node does not take part in the agreement on the most recent state. */
    REPLICA_DOES_NOT_REPORT(
            "has a replica that does not report its state", "look for a state machine or callback that blocks there"),
    /** The node is near enough to stay a member, but much farther away than the others, and slows each new ring. */
    DISTANT("answers far more slowly than the other nodes", "check the delay and load of its links and of its host");

    private final String description;
    private final String remedy;

    Symptom(final String description, final String remedy) {
        this.description = description;
        this.remedy = remedy;
    }

    /** What is wrong, as the rest of a sentence that begins with the node. */
    public String description() {
        return description;
    }

    /** What an operator can do about it. */
    public String remedy() {
        return remedy;
    }

    /** The name in metrics and JSON, such as {@code ring_not_stored}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
