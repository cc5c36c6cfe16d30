/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.StartRehearsal;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.histories.Replacement.Loss;
import io.totemic.simulation.histories.Replacement.Options;
import io.totemic.simulation.histories.Replacement.Tool;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulatedQuorumDevice;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Carries out a {@link Replacement}. The operator says that the lost nodes are gone only with the command that a node
 * has named, and switches them off first. Otherwise nodes that are only cut off keep running.
 *
 * <ul>
 *   <li>Quorum: two parts are never quorate, unless the options allow that to a node that was removed while it ran.
 *   <li>Lease: two parts never have a lease.
 *   <li>Command: one command is enough, and {@link StartRehearsal} foresees whether a playbook needs it.
 *   <li>Rest: in the end all nodes of the new file count by it, have a lease, and serve their {@link Tenants}.
 * </ul>
 */
final class ReplacementHistory implements History {
    /** What {@link #counts} calls the commands by which the operator has given up nodes. */
    static final String COMMANDS = "commands";

    private static final Pattern COMMAND = Pattern.compile("off for good, run corosync-quorumtool -e (\\d+)");
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration A_WHILE = Duration.ofSeconds(4);

    /** Longer than the server of the device waits for a silent node. */
    private static final Duration SETTLED = Duration.ofSeconds(18);

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final SimulatedCluster cluster;
    private final Replacement plan;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private Variation variation;
    private Optional<Tenants> tenants = Optional.empty();
    private Optional<SimulatedQuorumDevice> device = Optional.empty();
    private boolean areLostNodesOff;

    /** Any replacement in this cluster, in which all nodes are down. */
    ReplacementHistory(final SimulatedCluster cluster) {
        this(cluster, Replacement.drawn(cluster.all().size(), cluster.random()));
    }

    ReplacementHistory(final SimulatedCluster cluster, final Replacement plan) {
        this.cluster = cluster;
        this.plan = plan;
        variation = Variation.plain(cluster.all().size());
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        List.of(plan.options(), plan.loss(), plan.tool()).forEach(drawn -> count(drawn.toString()));
        begin();
        lose();
        if (plan.tool() == Tool.PLAYBOOK) {
            replaceByRestart();
        } else {
            replaceByReloads();
        }
        awaitService(plan.after());
        tempt();
        cluster.join();
        runFor(A_WHILE);
        awaitService(plan.after());
        return tenants.map(Tenants::mistakes).orElse(List.of());
    }

    private void begin() {
        if (plan.options().hasDevice()) {
            device = Optional.of(SimulatedQuorumDevice.of(cluster));
        }
        if (plan.hasState()) {
            tenants = Optional.of(new Tenants(cluster, "own", variation));
        }
        distribute(plan.before());
        plan.before().forEach(cluster::start);
        awaitService(plan.before());
        runFor(Duration.ofSeconds(1));
    }

    private void lose() {
        if (plan.loss() == Loss.CUT_OFF) {
            cluster.partition(setOf(plan.lost()), cluster.all().minus(setOf(plan.lost())));
        } else {
            switchOffLostNodes();
        }
        if (plan.loss() == Loss.DEAD_WITH_DEVICE) {
            disconnect(plan.after());
        }
        runFor(SETTLED);
        if (plan.loss() == Loss.CUT_OFF && device.isPresent()) {
            tryToGiveUpTheSurvivors();
        }
    }

    /** A second operator takes the other part for the dead one, and the device agrees. */
    private void tryToGiveUpTheSurvivors() {
        disconnect(plan.survivors());
        runFor(SETTLED);
        distribute(plan.lost());
        final ReloadResult result = cluster.await(
                NodeServices.of(cluster.totemic(plan.lost().get(0))).reload(), LIMIT);
        check(result instanceof ReloadResult.Refused, "Quorum: the lost nodes may give up the others");
        final ClusterConfig old = configOf(plan.before());
        plan.lost().forEach(node -> cluster.host(node).edit(old));
        healDevice();
        disconnect(plan.lost());
        runFor(SETTLED);
    }

    private void replaceByReloads() {
        if (plan.tool() == Tool.PVECM && !plan.isMajorityLeft()) {
            giveUp(plan.survivors().size());
        }
        final List<Integer> nodes = new ArrayList<>(plan.survivors());
        reload(nodes);
        runFor(A_WHILE);
        for (final int node : plan.added()) {
            nodes.add(node);
            reload(nodes);
            runFor(Duration.ofMillis(cluster.random().nextInt(500)));
            cluster.start(node);
            awaitService(nodes);
        }
    }

    private void reload(final List<Integer> nodes) {
        distribute(nodes);
        final int first = plan.survivors().get(0);
        ReloadResult result =
                cluster.await(NodeServices.of(cluster.totemic(first)).reload(), LIMIT);
        if (result instanceof ReloadResult.Refused) {
            giveUp(commandIn(result.toString()));
            result = cluster.await(NodeServices.of(cluster.totemic(first)).reload(), LIMIT);
        }
        check(result instanceof ReloadResult.Made, "Command: the reload ends with " + result);
    }

    private void replaceByRestart() {
        plan.survivors().forEach(cluster::crash);
        distribute(plan.after());
        final Optional<String> obstacle = obstacleOn(plan.survivors().get(0));
        final boolean isHeeded = obstacle.isPresent()
                && (obstacle.get().contains("without the replicated state")
                        || obstacle.get().contains("depends on the order")
                        || cluster.random().nextBoolean());
        (isHeeded ? plan.survivors() : plan.after()).forEach(cluster::start);
        if (obstacle.isEmpty()) {
            return;
        }
        runFor(SETTLED);
        final QuorumStatus status = statusOf(plan.survivors().get(0));
        check(!Replacement.fileOf(plan.after()).matches(status.roster()), "Command: needless " + obstacle.get());
        final int votes = commandIn(obstacle.get());
        check(votes == commandIn(status.notices().toString()), "Command: " + status.notices() + " after " + obstacle);
        giveUp(votes);
        runFor(A_WHILE);
        plan.added().forEach(cluster::start);
    }

    private Optional<String> obstacleOn(final int node) {
        final NodeId self = NodeId.of(node);
        final RosterFile.Found found = new RosterFile(cluster.host(node).files(), self).read();
        return StartRehearsal.obstacle(
                NodeSettings.quorumSettings(cluster.host(node).config(), self),
                found.record().orElseThrow().of(found.identity()),
                plan.hasState());
    }

    private int commandIn(final String text) {
        final Matcher command = COMMAND.matcher(text);
        check(command.find(), "Command: none is named in " + text);
        return Integer.parseInt(command.group(1));
    }

    private void giveUp(final int votes) {
        check(!counts.containsKey(COMMANDS), "Command: a second one is needed");
        count(COMMANDS);
        if (!areLostNodesOff) {
            switchOffLostNodes();
            // Their leases end.
            runFor(A_WHILE);
        }
        final VoteChange change =
                cluster.await(cluster.totemic(plan.survivors().get(0)).quorum().setExpectedVotes(votes), LIMIT);
        check(change instanceof VoteChange.Made made && made.verdict().isQuorate(), "Command: it ends with " + change);
    }

    private void switchOffLostNodes() {
        plan.lost().forEach(cluster::kill);
        areLostNodesOff = true;
    }

    /** Gives nodes that are only cut off every chance to be quorate. */
    private void tempt() {
        if (areLostNodesOff) {
            return;
        }
        count("returns of removed nodes");
        healDevice();
        disconnect(plan.after());
        runFor(SETTLED);
        plan.lost().forEach(cluster::restart);
        device.ifPresent(SimulatedQuorumDevice::restart);
        runFor(SETTLED);
        healDevice();
    }

    private void healDevice() {
        device.ifPresent(server -> server.heal().restart());
    }

    private void disconnect(final List<Integer> nodes) {
        device.ifPresent(server -> nodes.forEach(server::disconnect));
    }

    private void awaitService(final List<Integer> nodes) {
        final ClusterFile file = Replacement.fileOf(nodes);
        final Duration began = cluster.now();
        final long grants = tenants.map(Tenants::grants).orElse(0L);
        // A single node with a device has no quorum without its vote.
        final boolean needsDeadDevice =
                nodes.size() == 1 && plan.options() == Options.FFSPLIT && plan.loss() == Loss.DEAD_WITH_DEVICE;
        if (needsDeadDevice) {
            healDevice();
        }
        final BooleanSupplier serves = () -> nodes.stream()
                        .allMatch(node -> cluster.view(node).members().equals(setOf(nodes))
                                && hasLease(node)
                                && file.matches(statusOf(node).roster())
                                && tenants.map(all -> all.hasReadSince(node, began))
                                        .orElse(true))
                && tenants.map(all -> all.grants() > grants).orElse(true);
        while (!serves.getAsBoolean()) {
            if (cluster.now().compareTo(began.plus(LIMIT)) > 0) {
                check(
                        false,
                        "Rest: nodes " + nodes + " do not serve: "
                                + nodes.stream().map(this::complaintsOf).toList());
            }
            runFor(LOOK);
        }
    }

    private String complaintsOf(final int node) {
        return cluster.view(node) + ", " + statusOf(node).explanation().sentence() + ", "
                + tenants.map(all -> all.complaintsOf(node))
                        .orElseGet(() -> statusOf(node).notices().toString());
    }

    private void runFor(final Duration duration) {
        final Duration end = cluster.now().plus(duration);
        while (cluster.now().compareTo(end) < 0) {
            cluster.runFor(LOOK);
            plan.lost().forEach(lost -> plan.after().forEach(other -> checkApart(lost, other)));
        }
    }

    private void checkApart(final int lost, final int other) {
        final NodeView one = cluster.view(lost);
        final NodeView another = cluster.view(other);
        if (!one.isQuorate()
                || !another.isQuorate()
                || !one.members().and(another.members()).isEmpty()) {
            return;
        }
        final boolean isAllowed = plan.options() == Options.TWO_NODE
                || (plan.options() == Options.LMS
                        && plan.isMajorityLeft()
                        && !statusOf(other).roster().nodes().contains(one.node()));
        check(isAllowed, "Quorum: " + one + ", and " + another);
        check(!(hasLease(lost) && hasLease(other)), "Lease: nodes " + lost + " and " + other + " have one");
    }

    private boolean hasLease(final int node) {
        return cluster.view(node).isUp()
                && !cluster.await(cluster.totemic(node).quorum().lease(), LIMIT)
                        .remaining()
                        .isZero();
    }

    private QuorumStatus statusOf(final int node) {
        return cluster.await(cluster.totemic(node).quorum().status(), LIMIT);
    }

    private void distribute(final List<Integer> nodes) {
        final ClusterConfig config = configOf(nodes);
        nodes.forEach(node -> cluster.host(node).edit(config));
    }

    private ClusterConfig configOf(final List<Integer> nodes) {
        return Replacement.fileOf(nodes).config(variation, plan.options().linesFor(nodes.size()));
    }

    private static NodeSet setOf(final List<Integer> nodes) {
        return NodeSet.copyOf(nodes.stream().map(NodeId::of).toList());
    }

    private void check(final boolean holds, final String mistake) {
        if (!holds) {
            throw cluster.failure(mistake + "; in " + plan, null);
        }
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }
}
