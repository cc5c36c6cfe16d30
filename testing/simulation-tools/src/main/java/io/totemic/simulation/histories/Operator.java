/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.ReloadResult;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.storage.LivesFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Somebody who runs a cluster in a hurry: reuses, clones and wipes hosts, edits files on some hosts only, and adds,
 * removes and renames. The operator keeps to the two conditions of the manual: fewer than half of the nodes lack their
 * state at a time, and a change of the nodes waits until those that are there have theirs.
 */
final class Operator {
    static final String NAME = "production";

    private static final Logger LOG = LoggerFactory.getLogger("totemic.OPERATOR");
    private static final int VOTES_MAX = 3;

    /** Long enough for each part of a split to have a ring, and to write. */
    private static final Duration APART = Duration.ofMillis(3_200);

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Tenants tenants;
    private final Variation variation;
    private final DirectoryFaults directories;
    private final Consumer<String> count;
    private final Consumer<Duration> wait;
    private final boolean hasEqualVotes;

    /** The nodes that are new or were tampered with, and since when, until they have the state on disk. */
    private final Map<Integer, Duration> lacking = new TreeMap<>();

    private final Set<Integer> foreign = new TreeSet<>();

    /** The lacking nodes that were given the whole directory of another cluster. */
    private final Set<Integer> reused = new TreeSet<>();

    private ClusterFile file = ClusterFile.of(NAME);
    private Set<Integer> startable;
    private boolean isChanging;
    private CompletableFuture<ReloadResult> reload = new CompletableFuture<>();
    private Duration reloaded = Duration.ZERO;
    private int reloader;

    /** Sets the hosts up. {@code wait} lets time pass, and {@code count} is told what was done. */
    Operator(
            final SimulatedCluster cluster,
            final Tenants tenants,
            final OtherClusters others,
            final Variation variation,
            final Consumer<String> count,
            final Consumer<Duration> wait) {
        this.cluster = cluster;
        this.tenants = tenants;
        this.variation = variation;
        this.count = count;
        this.wait = wait;
        random = cluster.random();
        directories = new DirectoryFaults(cluster, others);
        hasEqualVotes = random.nextBoolean();
        final int nodes = random.nextBoolean()
                ? cluster.all().size()
                : 1 + random.nextInt(cluster.all().size());
        for (int node = 1; node <= nodes; node++) {
            file = file.with(node, node == 1 ? Math.max(1, anyVotes()) : anyVotes());
            lacking.put(node, Duration.ZERO);
        }
        startable = file.nodes();
        distribute(file.nodes());
        LOG.info("{}", file);
        if (nodes > 1 && random.nextInt(4) == 0) {
            final int node = anyOf(file.nodes());
            did(directories.reuseRoster(node), node);
            foreign.add(node);
            if (random.nextBoolean()) {
                split(List.of(node));
            }
        }
    }

    Set<Integer> nodes() {
        return file.nodes();
    }

    /** Whether the cluster is as its file says, and each node has its state. */
    boolean isContent() {
        return !isChanging && lacking.isEmpty();
    }

    /** Starts the node, unless it is not, or not yet, one of the cluster. */
    void start(final int node) {
        if (startable.contains(node)) {
            cluster.start(node);
        }
    }

    /** Does one thing. */
    void act() {
        observe();
        final int node = anyOf(file.nodes());
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> carryOver();
            case 3, 4 -> {
                tamper(node);
                start(node);
            }
            case 5, 6, 7 -> change(1 + random.nextInt(cluster.all().size()));
            case 8 -> restartAll(node);
            default -> tidyUp();
        }
    }

    /** Ends the split, finishes a change, does what the nodes ask for, and starts them. */
    void tidyUp() {
        observe();
        cluster.join();
        if (isChanging
                || file.nodes().stream()
                        .anyMatch(node -> tenants.complaintsOf(node).contains("configuration file"))) {
            distribute(file.nodes());
            if (!cluster.up().isEmpty()
                    && (reload.isDone() || cluster.now().minus(reloaded).compareTo(APART) > 0)) {
                restartIfTold();
                reloaded = cluster.now();
                reloader = anyOf(cluster.up().asList()).value();
                reload = NodeServices.of(cluster.totemic(reloader))
                        .reload()
                        .exceptionally(ended -> new ReloadResult.TryAgain(ended.getMessage()))
                        .toCompletableFuture();
            }
        }
        for (final int node : file.nodes()) {
            obey(node, tenants.complaintsOf(node));
            start(node);
        }
    }

    /** The advice holds once the other nodes have taken the file, which is when the added ones are started. */
    private void restartIfTold() {
        if (reload.getNow(null) instanceof ReloadResult.Refused refused
                && refused.reasons().toString().contains("node " + reloader + ": there is no quorum here")
                && startable.equals(file.nodes())
                && startable.contains(reloader)) {
            cluster.restart(reloader);
            did("restarts that a node has asked for", reloader);
        }
    }

    private void obey(final int node, final String complaints) {
        final boolean isNewCluster = tenants.keys() == 0
                && foreign.contains(node)
                && cluster.view(node).members().size() == file.nodes().size();
        if (complaints.contains("set-aside --foreign")
                || complaints.contains("To start without it")
                || (isNewCluster && complaints.contains("to begin a new cluster"))) {
            // A node that has missed a change of both name and nodes cannot know its cluster again.
            tenants.check(
                    foreign.contains(node) || complaints.contains("with nodes"),
                    () -> "Identity: node " + node + " has its own state, but says: " + complaints);
            cluster.crash(node);
            directories.setAside(node, complaints.contains("--foreign"));
            did("directories set aside", node);
        } else if (file.nodes().size() == 1 && complaints.contains("are lost, so only the votes")) {
            cluster.totemic(node).quorum().setExpectedVotes(file.votesOf(file.nodes()));
            did("quorums forced", node);
        }
    }

    private void observe() {
        lacking.entrySet()
                .removeIf(node -> tenants.hasReadSince(node.getKey(), node.getValue()) && hasStored(node.getKey()));
        foreign.retainAll(lacking.keySet());
        reused.retainAll(lacking.keySet());
        if (isContent()) {
            file.nodes().forEach(directories::backUp);
        }
        final boolean isAgreed = file.nodes().stream()
                .flatMap(node -> tenants.quorumOf(node).stream())
                .anyMatch(status -> status.verdict().isQuorate() && file.matches(status.roster()));
        if (isChanging && (isAgreed || reload.getNow(null) instanceof ReloadResult.Made)) {
            distribute(file.nodes());
            startable = file.nodes();
        }
        if (isChanging && isAgreed) {
            isChanging = false;
            file.nodes().forEach(node -> lacking.put(node, cluster.now()));
        }
    }

    /** Whether its files have caught up with its ring. */
    private boolean hasStored(final int node) {
        final StateFiles files = cluster.host(node).files();
        final RosterFile roster = new RosterFile(files, NodeId.of(node));
        final Identity identity = roster.read().identity();
        final QuorumStatus status = tenants.quorumOf(node).orElseThrow();
        return identity.isSettled()
                && roster.read().clusterName().equals(file.name())
                && roster.read().record().orElseThrow().number()
                        == status.roster().number()
                && new LivesFile(files, NodeId.of(node))
                        .read().lives().values().stream()
                                .anyMatch(life ->
                                        life.ringSeq() == status.ringId().seq()
                                                && life.cluster().equals(identity.cluster()));
    }

    /** One part of a split goes ahead. Then one of its hosts is spoilt, and meets the other part, or nobody. */
    private void carryOver() {
        final List<Integer> ahead = new ArrayList<>();
        while (!file.isQuorum(ahead)) {
            ahead.add(anyOf(
                    file.nodes().stream().filter(node -> !ahead.contains(node)).toList()));
        }
        split(ahead);
        wait.accept(APART);
        final int node = ahead.removeFirst();
        tamper(node);
        split(random.nextInt(3) == 0 ? List.of(node) : ahead);
        start(node);
        wait.accept(APART);
        tidyUp();
    }

    /** Resets a host to an earlier image, gives it the state of a node that was cut off, and isolates these two. */
    void cloneStaleHost() {
        final int stale = anyOf(file.nodes());
        final int node = anyOf(file.without(stale).nodes());
        final SortedMap<String, byte[]> image = cluster.host(node).copyDirectory();
        split(List.of(stale));
        wait.accept(APART.multipliedBy(2));
        cluster.kill(node);
        did(directories.cloneState(stale, node, image), node);
        lacking.put(node, cluster.now());
        split(List.of(stale, node));
        start(node);
        wait.accept(APART.multipliedBy(3));
    }

    private void split(final List<Integer> part) {
        final NodeSet nodes = NodeSet.copyOf(part.stream().map(NodeId::of).toList());
        cluster.partition(nodes, cluster.all().minus(nodes));
        did("splits", part);
    }

    private void tamper(final int node) {
        if (!cluster.view(node).isUp()) {
            // It may be leaving, and still write.
            return;
        }
        cluster.kill(node);
        if (isChanging || lacking.containsKey(node)) {
            return;
        }
        if (2 * (lacking.size() + 1) < file.nodes().size()) {
            final int lackingVotes = file.votesOf(lacking.keySet()) + file.votesOf(Set.of(node));
            final boolean haveMostVotes = 2 * lackingVotes > file.votesOf(file.nodes());
            if (haveMostVotes && !reused.isEmpty()) {
                // The manual says to set the data of a reused host aside before it meets nodes without state.
                return;
            }
            final String what = directories.spoil(node, anyOf(file.without(node).nodes()), haveMostVotes);
            if (what.equals(DirectoryFaults.REUSED)) {
                reused.add(node);
            }
            if (what.startsWith("foreign") || !foreign.isEmpty()) {
                foreign.add(node);
            }
            did(what, node);
            lacking.put(node, cluster.now());
        } else if (lacking.isEmpty()) {
            did(directories.spoilSmallFile(node), node);
            lacking.put(node, cluster.now());
        }
    }

    private void restartAll(final int node) {
        if (isContent() && cluster.up().size() == file.nodes().size() && random.nextBoolean()) {
            file = new ClusterFile(file.name() + "-new", file.votes());
            distribute(file.nodes());
            file.nodes().forEach(each -> lacking.put(each, cluster.now()));
            did("renamings", file);
        }
        tamper(node);
        file.nodes().forEach(cluster::crash);
        file.nodes().forEach(this::start);
        did("restarts of all", file.nodes());
    }

    private void change(final int node) {
        final boolean isListed = file.nodes().contains(node);
        final boolean isRemoval = isListed && (hasEqualVotes || random.nextBoolean());
        final ClusterFile next = isRemoval ? file.without(node) : file.with(node, anyVotes());
        final boolean isLastOfTwo =
                hasEqualVotes && next.nodes().size() == 1 && next.votes().firstKey() < node;
        if (!isContent()
                || next.equals(file)
                || next.votesOf(next.nodes()) == 0
                || !(file.isQuorum(next.nodes()) || isLastOfTwo)) {
            tidyUp();
            return;
        }
        file = next;
        isChanging = true;
        reload = new CompletableFuture<>();
        reloaded = APART.negated();
        if (isRemoval) {
            startable = file.nodes();
            cluster.kill(node);
        } else if (!isListed && random.nextBoolean()) {
            did(random.nextBoolean() ? directories.wipe(node) : directories.reuseRoster(node), node);
        }
        did(isListed ? (isRemoval ? "nodes removed" : "changes of votes") : "nodes added", file);
        if (random.nextBoolean()) {
            tidyUp();
        } else {
            final int first = anyOf(startable);
            distribute(List.of(first));
            cluster.restart(first);
            did("restarts with an edited file", first);
        }
    }

    private void distribute(final Collection<Integer> hosts) {
        final ClusterConfig config = file.config(variation);
        hosts.forEach(node -> cluster.host(node).edit(config));
    }

    private int anyVotes() {
        return hasEqualVotes ? 1 : random.nextInt(VOTES_MAX + 1);
    }

    private <T> T anyOf(final Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }

    private void did(final String what, final Object where) {
        LOG.info("{}: {}", what, where);
        count.accept(what);
    }
}
