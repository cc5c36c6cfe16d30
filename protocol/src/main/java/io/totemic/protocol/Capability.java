/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/**
 * A protocol feature that not every build supports, identified by its number on the wire. Numbers are never reused. A
 * ring uses only the capabilities that all its members have, see {@link Capabilities}. All features of a new release
 * share one constant.
 */
public enum Capability {
    /**
     * The node announces its capabilities and skips fields that later builds append to frames exchanged between rings.
     */
    CAPABILITIES(0),

    /**
     * Replicated state machines resume from a state once enough nodes have witnessed that it is the most recent one.
     */
    WITNESSES(1),

    /**
     * Members of a ring exchange the nodes that they hear, and keep the ring until all of them hear a node that calls
     * from outside it.
     */
    HEARING_OF_CALLERS(2),

    /** The nodes reload their configuration files together. */
    RELOAD(3),

    /** The nodes agree on changes of nodes, votes and timers while they run. */
    ROSTERS(4),

    /** A node takes over the nodelist of the ring if it was away while that was changed. */
    NODELISTS(5),

    /** Replicas of a durable state report where their state comes from, and what is on their disks. */
    DURABLE_STATE(6),

    /** The cluster has an identity, files have a say in quorum, and replicas are counted as nodes of the roster. */
    CLUSTER_IDENTITY(7),

    /** Members tell each other the {@code config_version} of their files. */
    CONFIG_VERSIONS(8),

    /** Quorum devices vote, each time for one ring, and can be removed while the ring runs. */
    QUORUM_DEVICES(9),

    /** Replicas apply no request that is delivered while they agree, so that its sender can keep an order. */
    ORDERED_REQUESTS(10),

    /** Maps store equal keys as equal bytes. */
    CANONICAL_KEYS(11),

    /** Replicas erase their state when one of them says so. */
    DESTRUCTION(12),

    /** A reload compares the addresses and ports of all links between the nodes. */
    REDUNDANT_LINKS(13),

    /** Quorum leases are promises, which pulses renew while no token goes round. */
    PULSES(14),

    /** A write to a map can keep the lifetime of the entry that it replaces. */
    KEPT_LIFETIMES(15),

    /** A replica that lags behind receives the entries that it has missed, instead of the whole state. */
    LOG_TAILS(16),

    /** A cluster without data draws its own identity, and only files of the chosen state's life count for it. */
    OWN_HISTORY(17),

    /** A replica that makes no progress stands aside, and the others continue without it. */
    STANDING_ASIDE(18),

    /** The node proves its identity in its answers to pings. */
    PROVEN_PINGS(19),

    /** A change of nodes or votes does not wait for ever for a member that cannot store it. */
    OVERDUE_PLEDGES(20),

    /**
     * Nodes find out by beacons which of them holds up the ring, and leave that node out. The tokens of a node that has
     * set {@code totemic.silence} are no promises.
     */
    BEACONS(21),
    /** Writers of a map give way to a function that has lost against them. */
    TURNS_AT_KEYS(22),
    /** Maps spell their keys without the mapper settings of the application, and find all other spellings. */
    FIXED_KEYS(23),
    /** The holder of a lock of a table can go on to share it. */
    LOCK_DOWNGRADES(24),
    /** A replica that has too little memory for the commands during a transfer tells the writers how much it has. */
    PACED_TRANSFERS(26),
    /**
     * Replicas confirm that they have erased a destroyed state, compare the backups from which they were restored, and
     * begin a new life after a restore. Nodes tell each other which state files they have.
     */
    WHOLE_BACKUPS(27),
    /** A node tells the others when a program on it is behind, and they hold back the senders of that group alone. */
    PAUSED_GROUPS(28),
    /**
     * An operator can give up the absent nodes of a cluster with a quorum device, and {@code wait_for_all} does not
     * wait for nodes that the files no longer list.
     */
    REPLACED_NODES(29),

    /** Data goes to the multicast group that the configuration names, also if its last octet is even. */
    CONFIGURED_GROUP(30),

    /** Recovery ends one rotation earlier. */
    SHORT_RECOVERY(31),

    /** The lock of a client is not granted again before the client's lease is over, even if its node has ended. */
    CLIENT_LOCKS(32),

    /** The replica of a keeper has no say in whether a state is durable, or in when it begins anew. */
    KEEPERS(33),

    /** A topic knows how far it is confirmed, so that a new life gives no event a place that another may have had. */
    CONFIRMED_EVENTS(34),

    /** Replicas apply nothing that follows a missing frame, so a write can be confirmed before all nodes have it. */
    STOP_AT_GAPS(35),

    /** A node can reserve the token, and number the messages of all replicas. Needs {@link #STOP_AT_GAPS}. */
    SEQUENCER(36),

    /**
     * Guarantees hold between the services: maps check fencing tokens, a new life gives new numbers to what was not
     * confirmed, and the streams of all members are tried while the ring is healthy. A reused host breaks no tie.
     */
    JOINT_GUARANTEES(37),

    /**
     * Frames get shorter after losses and are repeated in pieces, so that they pass a congested path. A reload can turn
     * encryption on.
     */
    BUSY_NETWORKS(38),

    /**
     * The session of a client belongs to the states that it uses, and outlives its node. A leader can publish a value,
     * and a majority can begin a durable state.
     */
    LASTING_SESSIONS(39),

    /** Queues follow the second edition of their rules, in which one bad consumer or job harms only itself. */
    CONTAINED_FAILURES(40),

    /**
     * Maps and queues store a limit, topics give up events when memory is short, and one command can count many ticks.
     */
    UPKEEP(41),
    /**
     * What release 0.6 adds: queues outlast an outage of their handlers, maps sweep the fences of past locks, calls of
     * {@code update} share a write, and the receiving end of a broken path is blamed.
     */
    THIRD_EDITION(42),

    /** All that release 0.7 adds. The page "Compatibility" lists it. */
    RELEASE_0_7(43);

    private final int number;

    Capability(final int number) {
        this.number = number;
    }

    /** The number on the wire, 0 to {@link Capabilities#NUMBER_MAX}. */
    public int number() {
        return number;
    }
}
