/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws how operators reload the configuration files of the cluster. Sometimes one of the files is wrong, or two
 * operators reload at once. Often the network splits or a node crashes while the nodes still read their files or report
 * on them. At the end all files are right. Single-use.
 */
final class Reloads {

    private static final long MS = 1_000_000L;

    /** By then most reloads are over, if nothing goes wrong. */
    private static final long RELOAD_NS = 60 * MS;

    private static final long INTERVAL_NS = 1_500 * MS;
    private static final long APART_NS = 3_000 * MS;

    private final SplittableRandom random;
    private final int nodes;
    private final long durationNs;
    private final boolean hasVotes;
    private final boolean isProposed;

    /**
     * Reloads of one run.
     *
     * @param hasVotes whether operators also change who is in the nodelist, and how many votes each node has
     * @param isProposed whether nodes have no files, and change to what one of them proposes
     */
    Reloads(
            final SplittableRandom random,
            final int nodes,
            final long durationNs,
            final boolean hasVotes,
            final boolean isProposed) {
        this.hasVotes = hasVotes;
        this.isProposed = isProposed;
        this.random = random;
        this.nodes = nodes;
        this.durationNs = durationNs;
    }

    void addTo(final List<Step> steps) {
        if (hasVotes) {
            all().forEach(node -> add(steps, 0, new Action.WriteVotes(node, Collections.nCopies(nodes, 1))));
        }
        final long interval = hasVotes ? 2 * INTERVAL_NS : INTERVAL_NS;
        for (long at = random.nextLong(interval); at < durationNs; at += random.nextLong(interval)) {
            final NodeId edited = anyNode();
            final boolean isWrong = random.nextInt(hasVotes ? 12 : 4) == 0;
            add(steps, at, new Action.WriteFile(edited, !isWrong));
            if (hasVotes) {
                writeVotes(steps, at);
            }
            for (int operators = 1 + random.nextInt(2); operators > 0; operators--) {
                final long wantedAt = at + random.nextLong(MS);
                final NodeId operator = anyNode();
                add(steps, wantedAt, isProposed ? new Action.Propose(operator) : new Action.Reload(operator));
            }
            disturb(steps, at + random.nextLong(RELOAD_NS));
            if (isWrong) {
                add(steps, at + random.nextLong(INTERVAL_NS), new Action.WriteFile(edited, true));
            }
        }
        for (int node = 1; node <= nodes; node++) {
            add(steps, durationNs, new Action.WriteFile(NodeId.of(node), true));
        }
    }

    /** The same for all nodes, but sometimes one is forgotten, or nobody reloads before some of them restart. */
    private void writeVotes(final List<Step> steps, final long at) {
        final List<Integer> votes = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            votes.add(random.nextInt(5) / 2);
        }
        votes.set(random.nextInt(nodes), 1);
        final NodeId forgotten = random.nextInt(8) == 0 ? anyNode() : null;
        final long within = random.nextInt(4) == 0 ? INTERVAL_NS : MS;
        for (final NodeId node : all()) {
            if (!node.equals(forgotten)) {
                add(steps, Math.max(0, at - random.nextLong(within)), new Action.WriteVotes(node, votes));
            }
        }
    }

    private void disturb(final List<Step> steps, final long at) {
        final NodeId node = anyNode();
        final long until = at + random.nextLong(hasVotes ? APART_NS / 3 : APART_NS);
        switch (random.nextInt(4)) {
            case 0 -> {
                add(steps, at, new Action.Partition(List.of(NodeSet.of(node), all().minus(node))));
                add(steps, until, new Action.Join());
            }
            case 1 -> {
                add(steps, at, new Action.Crash(node));
                add(steps, until, new Action.Start(node));
            }
            case 2 -> {
                if (hasVotes && nodes > 1) {
                    final NodeSet part = somebody();
                    add(steps, at, new Action.Partition(List.of(part, all().minus(part))));
                    add(steps, until, new Action.Join());
                }
            }
            default -> {}
        }
    }

    private NodeSet somebody() {
        NodeSet part = NodeSet.of(anyNode());
        for (int more = random.nextInt(nodes - 1); more > 0; more--) {
            part = part.plus(anyNode());
        }
        return part.size() < nodes ? part : part.minus(anyNode());
    }

    private NodeSet all() {
        NodeSet all = NodeSet.EMPTY;
        for (int node = 1; node <= nodes; node++) {
            all = all.plus(NodeId.of(node));
        }
        return all;
    }

    private void add(final List<Step> steps, final long atNs, final Action action) {
        steps.add(new Step(Math.min(atNs, durationNs), action));
    }

    private NodeId anyNode() {
        return NodeId.of(1 + random.nextInt(nodes));
    }
}
