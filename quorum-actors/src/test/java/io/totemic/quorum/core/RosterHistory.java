/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A random history of vote counts whose nodes change their configuration files, crash, start and are partitioned. Each
 * member of a ring delivers the same messages, but each in its own time. When a ring breaks, the members that stay
 * together have delivered the same ones. Writes to disks take time, and are lost in a crash.
 */
final class RosterHistory {

    /** What nodes do wrong, to see whether it is noticed. */
    enum Mistake {
        NONE,
        /** A node that starts counts by its file, whatever the cluster has agreed on. */
        FORGETS_ROSTER,
        /** A node that starts does not know what it has promised. */
        FORGETS_PROMISE,
        /** A node promises before the promise is on its disk. */
        PROMISES_TOO_EARLY
    }

    private static final int NODES = 5;

    /** One ring with everything that its members have said, in the order of the ring. */
    private static final class Ring {
        private final RegularConfiguration configuration;
        private final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        private final List<SaidMessage> said = new ArrayList<>();

        private Ring(final RingId id, final NodeSet members) {
            configuration = new RegularConfiguration(id, members, members, Level.CURRENT);
        }
    }

    private final class Node implements QuorumEffect.Handler {
        private final NodeId id;
        private final Effects<QuorumEffect> effects = new Effects<>();
        private final List<RosterRecord> writes = new ArrayList<>();
        private VoteQuorumSettings file;
        private RosterRecord disk;
        private RingTally tally;
        private Ring ring;
        private boolean isSynchronised;
        private int delivered;

        private Node(final NodeId id, final VoteQuorumSettings file) {
            this.id = id;
            this.file = file;
            disk = new RosterRecord(1, file.roster(), Optional.empty(), Identity.NONE);
        }

        private boolean isUp() {
            return tally != null;
        }

        private void start() {
            if (areFilesTakenBack) {
                file = file.voting(disk.agreed().votes());
            }
            tally = new RingTally(
                    file,
                    Clusters.remembering(Optional.of(
                            switch (mistake) {
                                case FORGETS_ROSTER -> RosterRecord.first(file.roster());
                                case FORGETS_PROMISE -> disk.settled();
                                default -> disk;
                            })));
            tally.limitStorage(0);
            ring = null;
            isSynchronised = false;
        }

        private void crash() {
            tally = null;
            ring = null;
            writes.clear();
        }

        private void apply() {
            effects.drainTo(effect -> effect.applyTo(this));
        }

        private void enter(final Ring next) {
            ring = next;
            isSynchronised = false;
            delivered = 0;
            tally.onSuspended(effects);
            tally.onConfiguration(next.configuration, 0, effects);
            apply();
        }

        /** Delivers the next thing that the ring has for this node; false if there is nothing. */
        private boolean deliver() {
            if (!isSynchronised) {
                if (ring.contributions.size() < ring.configuration.members().size()) {
                    return false;
                }
                isSynchronised = true;
                tally.onSynchronised(ring.contributions, effects);
            } else if (delivered < ring.said.size()) {
                tally.onMessages(List.of(ring.said.get(delivered)), effects);
                delivered++;
            } else {
                return false;
            }
            apply();
            check();
            return true;
        }

        private void catchUp() {
            while (delivered < ring.said.size()) {
                deliver();
            }
        }

        /** Two calls are the deadline for promises, so that many changes are agreed without some members. */
        private void losePatience() {
            tally.onTime(0, effects);
            apply();
        }

        private void write() {
            if (!writes.isEmpty()) {
                disk = writes.remove(0);
                tally.onStored(disk, effects);
                apply();
            }
        }

        private boolean isQuorate() {
            return isUp() && tally.status().verdict().state() == QuorumVerdict.State.QUORATE;
        }

        @Override
        public void contribute(final QuorumEffect.Contribute effect) {
            ring.contributions.put(id, effect.contribution());
        }

        @Override
        public void submit(final QuorumEffect.Submit effect) {
            ring.said.add(new SaidMessage(id, effect.message()));
        }

        @Override
        public void keep(final QuorumEffect.Keep effect) {
            writes.add(effect.record());
            if (mistake == Mistake.PROMISES_TOO_EARLY) {
                tally.onStored(effect.record(), effects);
            }
        }

        @Override
        public void publish(final QuorumEffect.Publish effect) {}

        @Override
        public void reach(final QuorumEffect.Reach effect) {}

        @Override
        public void answer(final QuorumEffect.Answer effect) {}

        @Override
        public void track(final QuorumEffect.Track effect) {}
    }

    private final Mistake mistake;
    private final SplittableRandom random;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<RingId, Map<Integer, String>> verdicts = new HashMap<>();
    private final StringBuilder log = new StringBuilder();
    private NodeSet hung = NodeSet.EMPTY;
    private boolean areFilesTakenBack;
    private long ringSeq;
    private int changes;
    private String violation;

    RosterHistory(final long seed, final Mistake mistake) {
        this.mistake = mistake;
        random = new SplittableRandom(seed);
        final int[] votes = {1, 1, 1, 1, 1};
        for (int node = 1; node <= NODES; node++) {
            nodes.add(new Node(Clusters.node(node), Clusters.settings(node, TallyModes.PLAIN, votes)));
        }
    }

    /** The disks of these nodes store nothing until the history settles. */
    RosterHistory withHungDisks(final NodeSet withoutDisk) {
        hung = withoutDisk;
        return this;
    }

    /**
     * A node starts with a file that fits the roster on its disk. Otherwise the {@link Vetoes} of edited files hide
     * nearly every mistake of the agreement.
     */
    RosterHistory withFilesTakenBack() {
        areFilesTakenBack = true;
        return this;
    }

    /** Runs it. Returns what was wrong, with the steps that led there; null if nothing was. */
    String run(final int steps) {
        nodes.forEach(Node::start);
        partition();
        for (int step = 0; step < steps && violation == null; step++) {
            switch (random.nextInt(80)) {
                case 0 -> partition();
                case 1 -> edit(random.nextInt(3) > 0);
                case 2 -> reload();
                case 3 -> crash();
                case 4, 5 -> start();
                case 6, 7, 8, 9, 10, 11, 12, 13, 14, 15 -> {
                    final Node node = anyNode();
                    if (!hung.contains(node.id)) {
                        node.write();
                    }
                }
                default -> {
                    final Node node = anyNode();
                    if (node.isUp()) {
                        node.deliver();
                        node.losePatience();
                    }
                }
            }
        }
        if (violation == null) {
            settle();
        }
        return violation == null ? null : violation + "\n" + log;
    }

    /**
     * A history that chance hardly finds. Nodes 1 to 3 agree that node 1 alone has a vote. Nodes 2 and 3 crash when
     * they have stored only their promises, and come back beside nodes 4 and 5. Returns what was wrong, or null.
     */
    String crashAfterPromises() {
        nodes.forEach(Node::start);
        join(List.of(Clusters.range(1, 3), Clusters.range(4, 5)));
        deliverAll();
        final List<Node> changing = nodes.subList(0, 3);
        for (final Node node : changing) {
            node.file = node.file.voting(new TreeMap<>(Map.of(Clusters.node(1), 1)));
            reload(node);
        }
        changing.forEach(Node::catchUp);
        changing.forEach(Node::write);
        changing.forEach(Node::catchUp);
        for (final Node node : nodes.subList(1, 3)) {
            node.crash();
            node.start();
        }
        join(List.of(Clusters.range(1, 1), Clusters.range(2, 5)));
        deliverAll();
        return violation;
    }

    /** How often the cluster has agreed on another roster. */
    int changes() {
        return changes;
    }

    /** All nodes are together and have the same file: they must agree on it. */
    private void settle() {
        final VoteQuorumSettings last = nodes.get(0).file;
        areFilesTakenBack = false;
        nodes.forEach(node -> {
            node.file = node.file.voting(last.votes());
            if (!node.isUp()) {
                node.start();
            }
        });
        join(List.of(NodeSet.copyOf(nodes.stream().map(node -> node.id).toList())));
        deliverAll();
        nodes.forEach(this::reload);
        deliverAll();
        for (final Node node : nodes) {
            if (!node.isQuorate()
                    || !node.disk.agreed().equals(last.roster())
                    || node.disk.pledge().isPresent()) {
                fail("node " + node.id + " has settled with " + node.disk + ", "
                        + node.tally.status().verdict() + ", and not with " + last.roster());
            }
        }
        changes += (int) nodes.get(0).disk.number() - 1;
    }

    private void deliverAll() {
        boolean isBusy = true;
        while (isBusy && violation == null) {
            isBusy = false;
            for (final Node node : nodes) {
                isBusy |= !node.writes.isEmpty();
                node.write();
                isBusy |= node.deliver();
            }
        }
    }

    private void partition() {
        final List<NodeSet> parts = new ArrayList<>(List.of(NodeSet.EMPTY, NodeSet.EMPTY));
        final boolean isWhole = random.nextInt(3) == 0;
        for (final Node node : nodes) {
            final int part = isWhole ? 0 : random.nextInt(2);
            if (node.isUp()) {
                parts.set(part, parts.get(part).plus(node.id));
            }
        }
        join(parts);
    }

    /** Those that stay together first deliver the same messages of their old ring. */
    private void join(final List<NodeSet> parts) {
        final Map<Node, Integer> limits = new HashMap<>();
        for (final NodeSet part : parts) {
            for (final Ring old : nodes.stream()
                    .filter(node -> node.isUp() && node.ring != null)
                    .map(node -> node.ring)
                    .distinct()
                    .toList()) {
                final List<Node> together = nodes.stream()
                        .filter(node -> node.isUp() && node.ring == old && part.contains(node.id))
                        .toList();
                final int least = together.stream()
                        .filter(node -> node.isSynchronised)
                        .mapToInt(node -> node.delivered)
                        .max()
                        .orElse(0);
                final int limit = least + random.nextInt(old.said.size() - least + 1);
                final boolean isSynchronised = together.stream().anyMatch(node -> node.isSynchronised);
                together.forEach(node -> limits.put(node, isSynchronised ? limit : -1));
            }
        }
        limits.forEach((node, limit) -> {
            while (limit >= 0 && (!node.isSynchronised || node.delivered < limit)) {
                node.deliver();
            }
        });
        for (final NodeSet part : parts) {
            if (!part.isEmpty()) {
                ringSeq += 4;
                final Ring ring = new Ring(new RingId(part.lowest(), ringSeq), part);
                log.append("ring ").append(ringSeq).append(": ").append(part).append('\n');
                nodes.stream().filter(node -> part.contains(node.id)).forEach(node -> node.enter(ring));
            }
        }
    }

    private void edit(final boolean isEverywhere) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        votes.put(anyNode().id, 1);
        nodes.stream().filter(node -> random.nextBoolean()).forEach(node -> votes.put(node.id, 1 + random.nextInt(2)));
        log.append("edit ").append(votes).append('\n');
        nodes.stream()
                .filter(node -> isEverywhere || random.nextBoolean())
                .forEach(node -> node.file = node.file.voting(votes));
        if (random.nextBoolean()) {
            reload();
        }
    }

    private void reload() {
        log.append("reload\n");
        nodes.forEach(this::reload);
    }

    private void reload(final Node node) {
        if (node.isUp()) {
            node.tally.onSettings(node.file, node.effects);
            node.apply();
        }
    }

    private void crash() {
        final Node node = anyNode();
        log.append("crash ").append(node.id).append('\n');
        node.crash();
        partition();
    }

    private void start() {
        nodes.stream().filter(node -> !node.isUp()).findFirst().ifPresent(node -> {
            log.append("start ")
                    .append(node.id)
                    .append(" with ")
                    .append(node.disk)
                    .append('\n');
            node.start();
            partition();
        });
    }

    private Node anyNode() {
        return nodes.get(random.nextInt(NODES));
    }

    private void check() {
        Ring quorate = null;
        for (final Node node : nodes) {
            if (node.isUp() && node.isSynchronised) {
                final String verdict = node.tally.status().verdict().toString();
                final String other = verdicts.computeIfAbsent(node.ring.configuration.ringId(), key -> new HashMap<>())
                        .putIfAbsent(node.delivered, verdict);
                if (other != null && !other.equals(verdict)) {
                    fail("node " + node.id + " decides " + verdict + ", another member " + other);
                }
            }
            if (node.isQuorate()) {
                if (quorate != null && quorate != node.ring) {
                    fail("rings " + quorate.configuration + " and " + node.ring.configuration + " are both quorate");
                }
                quorate = node.ring;
            }
        }
    }

    private void fail(final String what) {
        if (violation == null) {
            violation = what;
        }
    }
}
