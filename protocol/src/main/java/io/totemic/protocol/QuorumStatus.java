/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Status of the votequorum service of one node.
 *
 * @param verdict the quorum decision
 * @param ringId the ring to which the decision applies; null before the first ring
 * @param members members of that ring
 * @param explanation why the decision was reached; while it is pending, the explanation of the previous one
 * @param nodes all nodes seen since the start, in ascending order
 * @param modes the options that are enabled on this node
 * @param roster the identity and the nodes of the cluster
 * @param notices for the operator: where this node counts by something other than its file, and what to do
 * @param device the quorum device; each node has flags that say whether it votes there
 * @param sickNodes the members that have not stored a change of nodes or votes in time
 */
public record QuorumStatus(
        QuorumVerdict verdict,
        RingId ringId,
        NodeSet members,
        QuorumExplanation explanation,
        List<Node> nodes,
        Set<Mode> modes,
        AgreedRoster roster,
        List<String> notices,
        Device device,
        List<SickNode> sickNodes) {

    /**
     * The quorum device.
     *
     * @param name empty unless it is registered on this node
     * @param votes its votes, whether it casts them or not; 0 if there is no device
     */
    public record Device(String name, int votes) {
        public static final Device NONE = new Device("", 0);
    }

    /** Quorum options. Source: votequorum(5). */
    public enum Mode {
        TWO_NODE,
        WAIT_FOR_ALL,
        LAST_MAN_STANDING,
        AUTO_TIE_BREAKER,
        ALLOW_DOWNSCALE,
        EXPECTED_VOTES_TRACKING,
        QUORUM_DEVICE
    }

    /** Whether the votes of a node are counted, with Corosync's numbers. */
    public enum NodeState {
        MEMBER(1),
        DEAD(2),
        LEAVING(3);

        private final int number;

        NodeState(final int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        /** The state with that number; null if there is none. */
        public static NodeState of(final int number) {
            return number >= 1 && number <= values().length ? values()[number - 1] : null;
        }
    }

    /** Flags that a node reports about itself, with Corosync's bits. */
    public enum Flag {
        QUORATE(1),
        LEAVING(2),
        WAITING_FOR_ALL(4),
        FIRST(8),
        DEVICE_REGISTERED(16),
        DEVICE_ALIVE(32),
        DEVICE_CAST_VOTE(64),
        DEVICE_MASTER_WINS(128);

        private final int bit;

        Flag(final int bit) {
            this.bit = bit;
        }

        /** The flags whose bits are set in {@code mask}. */
        static Set<Flag> of(final int mask) {
            final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
            for (final Flag flag : values()) {
                if ((mask & flag.bit) != 0) {
                    flags.add(flag);
                }
            }
            return flags;
        }
    }

    /**
     * What this node knows about another node, or about itself.
     *
     * @param node the node
     * @param state whether its votes are counted
     * @param votes its votes
     * @param expectedVotes the votes that it expects of the complete cluster
     * @param flags the flags that it reported last
     */
    public record Node(NodeId node, NodeState state, int votes, int expectedVotes, Set<Flag> flags) {

        public Node {
            flags = Collections.unmodifiableSet(flags.isEmpty() ? EnumSet.noneOf(Flag.class) : EnumSet.copyOf(flags));
        }

        /** Creates the entry with flags from a bit mask as on the wire. */
        public static Node of(
                final NodeId node, final NodeState state, final int votes, final int expectedVotes, final int mask) {
            return new Node(node, state, votes, expectedVotes, Flag.of(mask));
        }
    }

    public QuorumStatus {
        Objects.requireNonNull(verdict, "verdict");
        Objects.requireNonNull(explanation, "explanation");
        nodes = List.copyOf(nodes);
        notices = List.copyOf(notices);
        sickNodes = List.copyOf(sickNodes);
        modes = Collections.unmodifiableSet(modes.isEmpty() ? EnumSet.noneOf(Mode.class) : EnumSet.copyOf(modes));
    }

    /** A status without sick nodes. */
    public QuorumStatus(
            final QuorumVerdict verdict,
            final RingId ringId,
            final NodeSet members,
            final QuorumExplanation explanation,
            final List<Node> nodes,
            final Set<Mode> modes,
            final AgreedRoster roster,
            final List<String> notices,
            final Device device) {
        this(verdict, ringId, members, explanation, nodes, modes, roster, notices, device, List.of());
    }

    /** A status without a roster and notices. */
    public QuorumStatus(
            final QuorumVerdict verdict,
            final RingId ringId,
            final NodeSet members,
            final QuorumExplanation explanation,
            final List<Node> nodes,
            final Set<Mode> modes) {
        this(verdict, ringId, members, explanation, nodes, modes, AgreedRoster.NONE, List.of(), Device.NONE);
    }

    /** This status, with the decision pending until the next configuration is synchronised. */
    public QuorumStatus pending() {
        return new QuorumStatus(
                verdict.pending(), ringId, members, explanation, nodes, modes, roster, notices, device, sickNodes);
    }
}
