/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OlderJoin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Connects several state machines through a lossless queue, with virtual time. Disks and old rings respond at once. The
 * token of a ring is lost when a member becomes unreachable, and each ring announces itself periodically.
 */
final class FsmExchange {

    static final long CONSENSUS_NS = FsmDriver.TOKEN_NS * 6 / 5;

    static final long MERGE_NS = 200_000_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final int STEPS_MAX = 200_000;

    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final List<Delivery> queue = new ArrayList<>();
    private final Random order;
    private Map<NodeId, Integer> partition = new TreeMap<>();
    private long nowNs;
    private long nextMergeNs = MERGE_NS;
    private int steps;

    private record Delivery(NodeId from, NodeId to, Runnable action) {}

    /**
     * Creates the nodes. Frames arrive in the order in which they were sent if {@code order} is null, otherwise in
     * random order.
     */
    FsmExchange(final NodeSet configured, final Random order) {
        this(configured, order, node -> Level.CURRENT);
    }

    /** The same for nodes with different levels. */
    FsmExchange(final NodeSet configured, final Random order, final Function<NodeId, Level> levelOf) {
        this.order = order;
        for (final NodeId node : configured) {
            nodes.put(node, new Node(node, configured, levelOf.apply(node)));
            partition.put(node, 0);
        }
    }

    MembershipFsm fsm(final NodeId node) {
        return nodes.get(node).fsm;
    }

    RecoveryPlan installed(final NodeId node) {
        return nodes.get(node).installed;
    }

    MembershipEffect.StateEntered lastEntered(final NodeId node) {
        return nodes.get(node).lastEntered;
    }

    long nowNs() {
        return nowNs;
    }

    void startAll() {
        for (final Node node : nodes.values()) {
            node.call(out -> node.fsm.start(0, nowNs, out));
        }
    }

    /** Partitions the nodes into these groups; a node in none of them is isolated. Frames between groups are lost. */
    void divide(final NodeSet... groups) {
        final Map<NodeId, Integer> divided = new TreeMap<>();
        int isolated = -1;
        for (final NodeId node : nodes.keySet()) {
            divided.put(node, isolated--);
        }
        for (int i = 0; i < groups.length; i++) {
            for (final NodeId node : groups[i]) {
                divided.put(node, i);
            }
        }
        partition = divided;
        for (final Node node : nodes.values()) {
            node.watchToken();
        }
    }

    /** The nodelist is changed on these nodes, which have agreed on that. */
    void change(final NodeSet on, final NodeSet configured, final long edition) {
        on.forEach(node -> nodes.get(node).change(configured, edition));
    }

    /**
     * Starts a new process of this node, after the LEAVE of the last one if that ran. A process that is too old follows
     * the rules of the oldest level, and only nodes of that level accept it.
     */
    void restart(final NodeId node, final Level level, final boolean isTooOld) {
        final Node before = nodes.get(node);
        leave(node);
        runFor(0);
        final Node next = new Node(node, before.settings.configured(), level);
        next.isTooOld = isTooOld;
        nodes.put(node, next);
        nodes.values().forEach(other -> other.fsm.onRefusalEnded(node));
        next.call(out -> next.fsm.start(
                before.fsm.ringId() == null ? 0 : before.fsm.ringId().seq() + 100, nowNs, out));
    }

    /** Lets this time pass, and delivers all frames. */
    void runFor(final long ns) {
        final long endNs = nowNs + ns;
        do {
            while (!queue.isEmpty()) {
                assertThat(++steps).isLessThan(STEPS_MAX);
                deliverNext();
            }
        } while (ns > 0 && passTime(endNs));
    }

    /** The members of each ring that this process has installed. */
    List<NodeSet> ringsOf(final NodeId node) {
        return List.copyOf(nodes.get(node).rings);
    }

    void leave(final NodeId node) {
        nodes.get(node).call(nodes.get(node).fsm::leave);
    }

    /** Runs until each of these sets forms one ring. Returns whether that happened within {@code limitNs}. */
    boolean settles(final long limitNs, final NodeSet... rings) {
        final long endNs = nowNs + limitNs;
        while (!isSettled(rings)) {
            if (++steps > STEPS_MAX) {
                return false;
            }
            if (!queue.isEmpty()) {
                deliverNext();
            } else if (!passTime(endNs)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSettled(final NodeSet... rings) {
        for (final NodeSet ring : rings) {
            final RingId ringId = nodes.get(ring.lowest()).fsm.ringId();
            for (final NodeId member : ring) {
                final MembershipFsm fsm = nodes.get(member).fsm;
                if (fsm.stateName() != StateName.OPERATIONAL
                        || !fsm.ringId().equals(ringId)
                        || !fsm.installedMembers().equals(ring)) {
                    return false;
                }
            }
        }
        return queue.isEmpty();
    }

    private void deliverNext() {
        final Delivery next = queue.remove(order == null ? 0 : order.nextInt(queue.size()));
        if (isReachable(next.from(), next.to())) {
            next.action().run();
        }
    }

    private boolean passTime(final long endNs) {
        long next = nextMergeNs;
        for (final Node node : nodes.values()) {
            next = Math.min(next, Math.min(node.fsm.nextDeadlineNs(), node.tokenLossNs));
        }
        if (next > endNs) {
            return false;
        }
        nowNs = next;
        for (final Node node : nodes.values()) {
            node.onTime();
        }
        if (nowNs >= nextMergeNs) {
            nextMergeNs = nowNs + MERGE_NS;
            nodes.values().forEach(Node::showRing);
        }
        return true;
    }

    private boolean isReachable(final NodeId from, final NodeId to) {
        return partition.get(from).equals(partition.get(to));
    }

    private interface Input {
        void onto(Effects<MembershipEffect> out);
    }

    private final class Node implements MembershipEffect.Handler {

        private final NodeId self;
        private final MembershipFsm fsm;
        private MembershipSettings settings;
        private long tokenLossNs = NEVER;
        private final SortedSet<LinkFault> faults = new TreeSet<>();
        private final List<NodeSet> rings = new ArrayList<>();
        private boolean isTooOld;
        private RecoveryPlan installed;
        private MembershipEffect.StateEntered lastEntered;

        Node(final NodeId self, final NodeSet configured, final Level level) {
            this.self = self;
            settings = new MembershipSettings(
                    self,
                    configured,
                    FsmDriver.TOKEN_NS,
                    FsmDriver.RETRANSMIT_NS,
                    FsmDriver.JOIN_NS,
                    0,
                    CONSENSUS_NS,
                    FsmDriver.MERGE_NS,
                    level,
                    true,
                    Release.UNKNOWN);
            fsm = new MembershipFsm(settings, bound -> bound / 2);
        }

        void change(final NodeSet configured, final long edition) {
            settings = settings.with(configured);
            fsm.onSettings(settings);
            call(out -> fsm.onEdition(ClusterId.NONE, edition, nowNs, out));
        }

        void call(final Input input) {
            final Effects<MembershipEffect> out = new Effects<>();
            input.onto(out);
            out.drainTo(effect -> effect.applyTo(this));
        }

        void onTime() {
            call(out -> FsmDriver.fireDue(fsm, nowNs, out));
            if (tokenLossNs <= nowNs) {
                tokenLossNs = NEVER;
                call(out -> fsm.onTokenLost(fsm.ringId(), nowNs, out));
            }
        }

        void watchToken() {
            if (fsm.stateName() == StateName.OPERATIONAL) {
                for (final NodeId member : fsm.installedMembers()) {
                    if (!isReachable(self, member)) {
                        tokenLossNs = nowNs + FsmDriver.TOKEN_NS;
                    }
                }
            }
        }

        void showRing() {
            if (fsm.stateName() == StateName.OPERATIONAL
                    && fsm.ringId().representative().equals(self)) {
                final MergeDetect frame = new MergeDetect(self, fsm.ringId());
                broadcast(to -> out -> to.fsm.onMergeDetect(frame, nowNs, out));
            }
        }

        private void broadcast(final Function<Node, Input> frame) {
            for (final Node to : nodes.values()) {
                post(to, frame.apply(to));
            }
        }

        private void post(final Node to, final Input input) {
            queue.add(new Delivery(self, to.self, () -> {
                if (!to.fsm.levels().refused().containsKey(self)) {
                    to.call(input);
                }
            }));
        }

        private boolean refuses(final NodeId other) {
            return settings.level() == Level.CURRENT && nodes.get(other).isTooOld;
        }

        private void post(final Node to, final Join join) {
            if (to.refuses(self)) {
                final NodeSet candidates =
                        join.isLeave() ? NodeSet.EMPTY : join.procList().minus(join.failedList());
                final OlderJoin older = new OlderJoin(self, candidates, join.ringSeq(), 0, "0.4", Release.UNKNOWN);
                queue.add(new Delivery(self, to.self, () -> to.call(out -> to.fsm.onOlderJoin(older, nowNs, out))));
            } else {
                post(to, out -> to.fsm.onJoin(join, nowNs, out));
            }
        }

        @Override
        public void sendRefusal(final MembershipEffect.SendRefusal effect) {
            post(nodes.get(effect.target()), effect.join());
        }

        @Override
        public void sendJoin(final MembershipEffect.SendJoin effect) {
            nodes.values().forEach(to -> post(to, effect.join()));
        }

        @Override
        public void sendMergeDetect(final MembershipEffect.SendMergeDetect effect) {
            broadcast(to -> out -> to.fsm.onMergeDetect(effect.message(), nowNs, out));
        }

        @Override
        public void sendNodelist(final MembershipEffect.SendNodelist effect) {
            final Node to = nodes.get(effect.target());
            final List<Nodelist.Entry> entries = effect.isQuestion()
                    ? List.of()
                    : settings.configured().asList().stream()
                            .map(node -> new Nodelist.Entry(node, "127.0.0." + node, ""))
                            .toList();
            final Nodelist message = new Nodelist(self, effect.edition(), entries.size(), entries, ClusterId.NONE);
            post(to, out -> to.fsm.onNodelist(message, nowNs, out));
        }

        @Override
        public void adoptNodelist(final MembershipEffect.AdoptNodelist effect) {
            change(
                    NodeSet.copyOf(
                            effect.nodes().stream().map(Nodelist.Entry::node).toList()),
                    effect.edition());
        }

        @Override
        public void linkFaultFound(final MembershipEffect.LinkFaultFound effect) {
            faults.add(effect.fault());
        }

        @Override
        public void quarantined(final MembershipEffect.Quarantined effect) {}

        @Override
        public void ringHeldDown(final MembershipEffect.RingHeldDown effect) {}

        @Override
        public void sendCommitToken(final MembershipEffect.SendCommitToken effect) {
            final Node to = nodes.get(effect.target());
            post(to, out -> to.fsm.onCommitToken(effect.token(), nowNs, out));
        }

        @Override
        public void persistRingSeq(final MembershipEffect.PersistRingSeq effect) {
            post(this, out -> fsm.onRingSeqPersisted(effect.seq(), nowNs, out));
        }

        @Override
        public void suspend(final MembershipEffect.Suspend effect) {
            tokenLossNs = NEVER;
        }

        @Override
        public void seal(final MembershipEffect.Seal effect) {
            post(this, out -> fsm.onSealReport(new SealReport(effect.attempt(), 0, 0, 0), nowNs, out));
        }

        @Override
        public void recover(final MembershipEffect.Recover effect) {
            tokenLossNs = nowNs + FsmDriver.TOKEN_NS;
        }

        @Override
        public void startToken(final MembershipEffect.StartToken effect) {
            for (final NodeId member : installable(effect.ringId())) {
                final Node to = nodes.get(member);
                post(to, out -> {
                    to.fsm.onFirstToken(effect.ringId());
                    to.fsm.onRecoveryComplete(effect.ringId(), nowNs, out);
                });
            }
        }

        /**
         * The members in RECOVERY of this ring. These are all members; otherwise the second rotation would not have
         * completed.
         */
        private NodeSet installable(final RingId ringId) {
            return NodeSet.copyOf(nodes.values().stream()
                    .filter(node -> ringId.equals(node.fsm.ringId()))
                    .map(node -> node.self)
                    .toList());
        }

        @Override
        public void install(final MembershipEffect.Install effect) {
            installed = effect.plan();
            rings.add(installed.members());
            tokenLossNs = NEVER;
        }

        @Override
        public void stateEntered(final MembershipEffect.StateEntered effect) {
            lastEntered = effect;
            if (effect.state() == StateName.OPERATIONAL) {
                watchTokenOf(installed.members());
            }
        }

        private void watchTokenOf(final NodeSet members) {
            for (final NodeId member : members) {
                if (!isReachable(self, member)
                        || !nodes.get(member).fsm.ringId().equals(installed.ringId())
                        || nodes.get(member).fsm.stateName() == StateName.GATHER) {
                    tokenLossNs = nowNs + FsmDriver.TOKEN_NS;
                }
            }
        }
    }
}
