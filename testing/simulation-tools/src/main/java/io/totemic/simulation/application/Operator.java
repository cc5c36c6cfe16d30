/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.SickNode;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps of which the procedures of the manual consist. */
final class Operator {
    private static final Duration STORING = Duration.ofMillis(200);

    private final Stage stage;
    private final Hosts hosts;

    Operator(final Stage stage) {
        this.stage = stage;
        hosts = stage.hosts();
    }

    /** Starts all nodes of the file, and waits until they are one ring, are ready, and call no node sick. */
    void awaitReady() {
        stage.await("Return", TimeLimits.RETURN, () -> complaintOfAny(this::complaintOf));
    }

    /** Starts all nodes of the file, and waits until they are one ring with quorum, which counts votes by that file. */
    void awaitRing() {
        stage.await("Return", TimeLimits.RETURN, () -> complaintOfAny(this::complaintAboutRing));
    }

    private Optional<String> complaintOfAny(final Function<NodeId, Optional<String>> complaintOf) {
        // Like systemd, the operator starts each node again that has ended.
        hosts.start(hosts.nodes().minus(stage.cluster().up()));
        for (final NodeId node : hosts.nodes()) {
            final Optional<String> complaint = complaintOf.apply(node);
            if (complaint.isPresent()) {
                return complaint;
            }
        }
        return Optional.empty();
    }

    private Optional<String> complaintAboutRing(final NodeId node) {
        final NodeView view = stage.cluster().view(node.value());
        if (!view.isUp()) {
            return Optional.of(view + " " + stage.cluster().host(node.value()).refusal());
        }
        if (!view.isQuorate()
                || !view.members().equals(hosts.nodes())
                || NodeServices.of(stage.totemic(node)).users().isLeaving()) {
            return Optional.of(view.toString());
        }
        final QuorumStatus status = stage.resultOf(stage.totemic(node).quorum().status());
        return status.roster().nodes().equals(hosts.nodes())
                ? Optional.empty()
                : Optional.of("node " + node + " counts by " + status.roster() + ": " + status.notices());
    }

    private Optional<String> complaintOf(final NodeId node) {
        return complaintAboutRing(node)
                .or(() -> refusalsOn(node).stream()
                        .map(status -> status.group() + " does not serve on node " + node + ": " + status.reason())
                        .findFirst())
                .or(() -> sickNodesOf(node).stream()
                        .map(sick -> "node " + node + " says that " + sick.sentence())
                        .findFirst());
    }

    private List<Replicas.Status> refusalsOn(final NodeId node) {
        return stage.totemic(node).replicas().status().stream()
                .filter(status -> !status.isServing())
                .toList();
    }

    /** What {@code totemic status} shows on this node. */
    List<SickNode> sickNodesOf(final NodeId node) {
        final TotemicNode totemic = stage.totemic(node);
        return Stream.concat(
                        stage.resultOf(totemic.view()).membership().sickNodes().stream(),
                        NodeServices.of(totemic).registry().sickNodes().stream())
                .toList();
    }

    /** Stops these nodes in an orderly way, and waits until they have ended. */
    void stop(final NodeSet nodes) {
        nodes.forEach(node -> stage.cluster().leave(node.value()));
        stage.await(
                "Stop",
                TimeLimits.STOP,
                () -> Optional.of(nodes.and(stage.cluster().up()))
                        .filter(up -> !up.isEmpty())
                        .map(up -> "nodes " + up + " still run"));
        // A node that has announced its leave runs for a moment longer.
        stage.runFor(stage.limits().exclusion());
    }

    /** Writes a file with these nodes, and reloads it on one that runs. A disk may hang just then. */
    void reload(final NodeSet listed) {
        stage.findings().tell("reload with nodes " + listed);
        hosts.distribute(listed);
        final NodeId node = stage.anyOf(listed.and(stage.cluster().up()));
        final NodeId slow = stage.anyOf(listed);
        final Duration hang = stage.isDrawn(4) ? stage.limits().exclusion().plusSeconds(1) : Duration.ZERO;
        if (!hang.isZero()) {
            stage.findings().tell("the disk of node " + slow + " hangs for a while");
            stage.cluster().act(new Action.SlowDisk(slow, hang.toNanos()));
        }
        reloadOn(node);
        // The nodes store the change a moment after they have applied their files.
        stage.cluster().runFor(STORING).act(new Action.SlowDisk(slow, 0));
        hosts.awaitWritesAtNextRepair(hang);
    }

    /** Reloads the files as they are. */
    void reloadOn(final NodeId node) {
        final ReloadResult result =
                repeat(() -> NodeServices.of(stage.totemic(node)).reload(), ReloadResult.TryAgain.class::isInstance);
        stage.findings().check(result instanceof ReloadResult.Made, () -> "Procedure: a reload ends with " + result);
    }

    /** Gives a command again for as long as its answer asks for that. */
    <T> T repeat(final Supplier<CompletionStage<T>> command, final Predicate<T> isToBeRepeated) {
        final List<T> answers = new ArrayList<>();
        stage.await("Procedure", TimeLimits.RETURN, () -> {
            answers.add(0, stage.resultOf(command.get()));
            return Optional.of(answers.get(0)).filter(isToBeRepeated).map(last -> "a command still ends with " + last);
        });
        return answers.get(0);
    }

    /** Makes a host like a new one, with the key of the cluster and an empty state directory. */
    void reinstall(final NodeId host) {
        stage.cluster().host(host.value()).putDirectory(new TreeMap<>());
        copyKeyTo(host);
    }

    private void copyKeyTo(final NodeId host) {
        stage.cluster()
                .copyKeys(stage.anyOf(hosts.nodes().and(stage.cluster().up())).value(), host.value());
    }

    /** Adds a spare host to the cluster. It is new, or what it has stored is set aside. */
    void add(final NodeId host) {
        if (stage.isDrawn(2)) {
            reinstall(host);
        } else {
            StateCommands.setAside(stage.cluster().host(host.value()), host);
            copyKeyTo(host);
        }
        reload(hosts.nodes().plus(host));
        stage.runFor(stage.upTo(Duration.ofSeconds(1)));
        hosts.start(NodeSet.of(host));
        awaitReady();
    }

    /** Adds nodes until the cluster can bear the loss of one. */
    void addMissingNodes() {
        while (hosts.nodes().size() < Setup.NODES_MIN) {
            add(stage.anyOf(hosts.spares()));
        }
    }

    /** Forces the recovery of each map, queue and topic that refuses calls, until all serve. */
    void forceRecoveries() {
        final NodeId node = stage.anyOf(hosts.nodes());
        stage.await("Procedure", TimeLimits.RETURN, () -> {
            stage.runFor(stage.upTo(Duration.ofSeconds(1)));
            forceRecoveriesOn(node);
            return complaintOfAny(this::complaintOf);
        });
    }

    /** Forces the recovery of each map, queue and topic that refuses calls on this node, once. */
    void forceRecoveriesOn(final NodeId node) {
        for (final Replicas.Status status : refusalsOn(node)) {
            if (StateCommands.isDurable(status.group())
                    && stage.resultOf(stage.totemic(node).replicas().forceRecovery(status.group()))) {
                stage.findings().count("forced recoveries");
                stage.findings().tell("forced recovery of " + status.group());
            }
        }
    }
}
