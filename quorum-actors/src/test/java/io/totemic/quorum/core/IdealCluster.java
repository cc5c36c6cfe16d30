/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VoteChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votequorum services of several nodes on an ideal network without delay or loss: connected nodes form a
 * configuration at once, and all its members deliver each message at once.
 */
final class IdealCluster {
    static final long STORAGE_PATIENCE_NS = 1_800_000_000L;

    private static final class Node implements QuorumEffect.Handler {
        private final IdealCluster cluster;
        private final NodeId id;
        private final RingTally tally;
        private final Effects<QuorumEffect> effects = new Effects<>();
        private NodeSet configuration = NodeSet.EMPTY;
        private RingId ringId;
        private byte[] contribution;
        private VoteChange answer;

        private Node(final IdealCluster cluster, final VoteQuorumSettings settings) {
            this.cluster = cluster;
            id = settings.self();
            tally = new RingTally(settings, Clusters.remembering(Optional.ofNullable(cluster.rosters.get(id))));
            tally.limitStorage(STORAGE_PATIENCE_NS);
        }

        private void apply() {
            effects.drainTo(effect -> effect.applyTo(this));
        }

        @Override
        public void contribute(final QuorumEffect.Contribute effect) {
            contribution = effect.contribution();
        }

        @Override
        public void submit(final QuorumEffect.Submit effect) {
            cluster.said.addLast(new SaidMessage(id, effect.message()));
        }

        @Override
        public void publish(final QuorumEffect.Publish effect) {}

        @Override
        public void reach(final QuorumEffect.Reach effect) {}

        @Override
        public void answer(final QuorumEffect.Answer effect) {
            answer = effect.result();
        }

        @Override
        public void keep(final QuorumEffect.Keep effect) {
            if (cluster.hung.containsKey(id)) {
                cluster.hung.put(id, () -> keep(effect));
                return;
            }
            cluster.rosters.put(id, effect.record());
            cluster.stored.addLast(() -> {
                if (cluster.up.get(id) == this) {
                    tally.onStored(effect.record(), effects);
                    apply();
                }
            });
        }

        @Override
        public void track(final QuorumEffect.Track effect) {
            cluster.tracked.put(id, effect.votes());
        }
    }

    private final TreeMap<NodeId, VoteQuorumSettings> settings = new TreeMap<>();
    private final TreeMap<NodeId, Node> up = new TreeMap<>();
    private final TreeMap<NodeId, Integer> tracked = new TreeMap<>();
    private final TreeMap<NodeId, RosterRecord> rosters = new TreeMap<>();
    private final Deque<Runnable> stored = new ArrayDeque<>();
    private final Deque<SaidMessage> said = new ArrayDeque<>();
    private final TreeMap<NodeId, Runnable> hung = new TreeMap<>();
    private List<NodeSet> parts;
    private long ringSeq;
    private long nowNs;
    private int lastTicket;

    /** Creates a cluster whose nodes are connected but not started. */
    IdealCluster(final SortedMap<NodeId, VoteQuorumSettings> settings) {
        this.settings.putAll(settings);
        parts = List.of(NodeSet.copyOf(settings.keySet()));
    }

    /** Starts a node with the state that it has on disk. */
    void start(final NodeId node) {
        up.put(node, new Node(this, settings.get(node).tracking(tracked.getOrDefault(node, 0))));
        configure();
    }

    /** Starts several nodes at the same time. */
    void start(final NodeSet nodes) {
        for (final NodeId node : nodes) {
            up.put(node, new Node(this, settings.get(node).tracking(tracked.getOrDefault(node, 0))));
        }
        configure();
    }

    /** The disk of a node stores no roster from now on. */
    void hangDisk(final NodeId node) {
        hung.put(node, () -> {});
    }

    /** The disk works again, and stores the last roster that it was given. */
    void repairDisk(final NodeId node) {
        hung.remove(node).run();
        deliver();
    }

    /** A node that is down loses its stored roster. */
    void loseDisk(final NodeId node) {
        rosters.remove(node);
    }

    /** Stops a node without notice. */
    void crash(final NodeId node) {
        up.remove(node);
        configure();
    }

    /** Lets a node leave in an orderly way. */
    void leave(final NodeId node) {
        final Node leaving = up.get(node);
        if (leaving != null) {
            leaving.tally.onLeave(leaving.effects);
            leaving.apply();
            deliver();
            crash(node);
        }
    }

    /** Splits the network into {@code newParts}. A node that is in none of them is isolated. */
    void partition(final List<NodeSet> newParts) {
        parts = List.copyOf(newParts);
        configure();
    }

    /** Sends the request of an operator on {@code node} and returns the result. */
    VoteChange request(final NodeId node, final QuorumMessage.Parameter parameter, final NodeId of, final int value) {
        final Node asked = up.get(node);
        asked.answer = null;
        asked.tally.onRequest(parameter, of, value, ++lastTicket, asked.effects);
        asked.apply();
        deliver();
        return asked.answer;
    }

    /**
     * Sends requests of operators on several nodes before any of them is delivered, and returns the result of each.
     */
    List<VoteChange> requestTogether(
            final List<NodeId> asked,
            final QuorumMessage.Parameter parameter,
            final List<NodeId> of,
            final List<Integer> values) {
        for (int i = 0; i < asked.size(); i++) {
            final Node node = up.get(asked.get(i));
            node.tally.onRequest(parameter, of.get(i), values.get(i), ++lastTicket, node.effects);
            node.apply();
        }
        deliver();
        return asked.stream().map(node -> up.get(node).answer).toList();
    }

    /** Changes the configuration file of a node, which it reads when it starts again. */
    void edit(final VoteQuorumSettings changed) {
        settings.put(changed.self(), changed);
    }

    /** Reloads the configuration of a node. Returns why it was rejected; empty if it was applied. */
    Optional<String> reload(final VoteQuorumSettings changed) {
        settings.put(changed.self(), changed);
        final Node node = up.get(changed.self());
        final Optional<String> refusal = node.tally.onSettings(changed, node.effects);
        node.apply();
        deliver();
        return refusal;
    }

    /** Why a node would refuse this configuration now; empty if it would not. */
    Optional<String> refusalOf(final VoteQuorumSettings changed) {
        return up.get(changed.self()).tally.refusalOf(changed);
    }

    /** Registers a device on a node. Returns why it was rejected; empty if it was accepted. */
    Optional<DeviceRefusal> registerDevice(final NodeId node, final String name) {
        final Node at = up.get(node);
        final Optional<DeviceRefusal> refusal = at.tally.onDeviceRegistered(name, at.effects);
        at.apply();
        deliver();
        return refusal;
    }

    /** Polls on behalf of the device of a node. Returns why the poll was rejected; empty if it was accepted. */
    Optional<DeviceRefusal> pollDevice(final NodeId node, final String name, final boolean isCast) {
        final Node at = up.get(node);
        final Optional<DeviceRefusal> refusal = at.tally.onDevicePolled(name, isCast, at.ringId, nowNs, at.effects);
        at.apply();
        synchroniseWhenComplete(at.configuration);
        deliver();
        return refusal;
    }

    /** Advances the time by {@code ns}. */
    void advance(final long ns) {
        final long untilNs = nowNs + ns;
        for (long nextNs = nextDeadlineNs(); nextNs <= untilNs; nextNs = nextDeadlineNs()) {
            nowNs = Math.max(nowNs, nextNs);
            for (final Node node : List.copyOf(up.values())) {
                if (node.tally.deadlineNs() <= nowNs) {
                    node.tally.onTime(nowNs, node.effects);
                    node.apply();
                    synchroniseWhenComplete(node.configuration);
                }
            }
            deliver();
        }
        nowNs = untilNs;
    }

    private long nextDeadlineNs() {
        return up.values().stream()
                .mapToLong(node -> node.tally.deadlineNs())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The status of a node; pending while its configuration waits for a device. */
    QuorumStatus status(final NodeId node) {
        return up.get(node).tally.status();
    }

    /** The quorum decision of a node. */
    QuorumVerdict verdict(final NodeId node) {
        return status(node).verdict();
    }

    /** See {@link RingTally#whatIf}. */
    List<PartitionForecast> whatIf(final NodeId node, final List<NodeSet> supposed) {
        return up.get(node).tally.whatIf(supposed);
    }

    /** The running nodes. */
    NodeSet up() {
        return NodeSet.copyOf(up.keySet());
    }

    private void configure() {
        final List<NodeSet> connected = new ArrayList<>();
        NodeSet placed = NodeSet.EMPTY;
        for (final NodeSet part : parts) {
            connected.add(part.and(up()));
            placed = placed.plus(part);
        }
        up().minus(placed).forEach(alone -> connected.add(NodeSet.of(alone)));
        for (final NodeSet members : connected) {
            if (!members.isEmpty() && isNew(members)) {
                begin(members);
            }
        }
        deliver();
    }

    private boolean isNew(final NodeSet members) {
        for (final NodeId member : members) {
            if (!up.get(member).configuration.equals(members)) {
                return true;
            }
        }
        return false;
    }

    private void begin(final NodeSet members) {
        ringSeq += 4;
        final RingId ringId = new RingId(members.lowest(), ringSeq);
        for (final NodeId member : members) {
            final Node node = up.get(member);
            node.contribution = null;
            node.tally.onSuspended(node.effects);
            node.tally.onConfiguration(
                    new RegularConfiguration(ringId, members, members.minus(node.configuration), Level.CURRENT),
                    nowNs,
                    node.effects);
            node.configuration = members;
            node.ringId = ringId;
            node.apply();
        }
        synchroniseWhenComplete(members);
    }

    private void synchroniseWhenComplete(final NodeSet members) {
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        for (final NodeId member : members) {
            final Node node = up.get(member);
            if (node == null || node.contribution == null) {
                return;
            }
            contributions.put(member, node.contribution);
        }
        for (final NodeId member : members) {
            final Node node = up.get(member);
            node.contribution = null;
            node.tally.onSynchronised(contributions, node.effects);
            node.apply();
        }
    }

    private void deliver() {
        while (!said.isEmpty() || !stored.isEmpty()) {
            if (said.isEmpty()) {
                stored.pollFirst().run();
                continue;
            }
            final SaidMessage message = said.pollFirst();
            final Node sender = up.get(message.sender());
            if (sender != null) {
                for (final NodeId member : sender.configuration) {
                    final Node hearing = up.get(member);
                    if (hearing != null) {
                        hearing.tally.onMessages(List.of(message), hearing.effects);
                        hearing.apply();
                    }
                }
            }
        }
    }
}
