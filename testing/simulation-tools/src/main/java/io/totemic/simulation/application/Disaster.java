/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.VoteChange;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Half of the hosts or more are lost for good, perhaps after they have gone on without the survivors. The operator
 * continues with the survivors. What they have missed is lost, but no token, revision, id or place may go back.
 */
final class Disaster implements Episode {
    private static final Duration APART_MAX = Duration.ofSeconds(3);

    private static final Duration HESITATION = Duration.ofSeconds(6);

    /** The ways in which the manual continues. */
    private enum Way {
        EXPECTED_VOTES,
        VOTES,
        ADOPTION,
        EMPTY_DISKS
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final NodeSet survivors = stage.someOf(nodes, 1 + stage.random().nextInt(nodes.size() / 2));
        final NodeSet lost = nodes.minus(survivors);
        if (!stage.isDrawn(4)) {
            goOnWithout(stage, survivors, lost);
        }
        stage.findings().tell("hosts " + lost + " are lost");
        stage.hosts().crash(lost);
        stage.hosts().heal();
        // No operator is faster than the leases of the lost nodes and their clients.
        stage.runFor(stage.limits().exclusion().plus(stage.limits().takeover()).plus(stage.upTo(APART_MAX)));
        cast.application().mayHaveLost(cast.checkpoint().last());

        final Way way = stage.anyOf(List.of(Way.values()));
        final String name = way.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        stage.findings().tell("recovery by " + name);
        stage.findings().count("procedures: recovery by " + name);
        final NodeId first = stage.anyOf(survivors);
        switch (way) {
            case EXPECTED_VOTES ->
                giveUp(cast, survivors, () -> stage.totemic(first).quorum().setExpectedVotes(survivors.size()));
            case VOTES ->
                giveUp(cast, survivors, () -> stage.totemic(first).quorum().setVotes(first, nodes.size()));
            case ADOPTION -> adopt(cast, survivors);
            case EMPTY_DISKS -> reinstall(cast, lost);
        }
        cast.operator().awaitReady();
        if (cast.application().clients().stream()
                .anyMatch(client -> client.node().isEmpty())) {
            // That client has given its session up, whose timeout runs only while the cluster serves.
            stage.hosts().onClientFault();
        }
        stage.runFor(stage.upTo(APART_MAX));
        cast.operator().addMissingNodes();
    }

    private static void goOnWithout(final Stage stage, final NodeSet survivors, final NodeSet lost) {
        stage.findings().tell("nodes " + survivors + " are cut off");
        stage.cluster().partition(survivors, lost);
        stage.runFor(stage.limits().exclusion().plus(stage.upTo(APART_MAX)));
        if (stage.isDrawn(2)) {
            final NodeSet restarted = stage.someOf(lost, 1 + stage.random().nextInt(lost.size()));
            stage.findings().tell("nodes " + restarted + " restart");
            restarted.forEach(node -> stage.cluster().kill(node.value()).start(node.value()));
            stage.runFor(stage.limits().takeover().plus(stage.upTo(APART_MAX)));
        }
    }

    private static void giveUp(
            final Cast cast, final NodeSet survivors, final Supplier<CompletionStage<VoteChange>> command) {
        final Stage stage = cast.stage();
        final VoteChange change = cast.operator().repeat(command, VoteChange.TryAgain.class::isInstance);
        stage.findings()
                .check(
                        change instanceof VoteChange.Made made && made.verdict().isQuorate(),
                        () -> "Procedure: giving up the lost hosts ends with " + change);
        stage.runFor(stage.upTo(APART_MAX));
        if (stage.isDrawn(2)) {
            // An operator who is in no hurry, and changes the file last.
            stage.runFor(HESITATION);
            cast.operator().forceRecoveriesOn(stage.anyOf(survivors));
        }
        cast.operator().reload(survivors);
        cast.operator().awaitRing();
        cast.operator().forceRecoveries();
    }

    private static void adopt(final Cast cast, final NodeSet survivors) {
        final Stage stage = cast.stage();
        cast.operator().stop(survivors);
        survivors.forEach(node -> StateCommands.adopt(stage.cluster().host(node.value()), node));
        stage.hosts().distribute(survivors);
    }

    /** The new hosts start one at a time, so that they cannot form a cluster of their own. */
    private static void reinstall(final Cast cast, final NodeSet lost) {
        final Stage stage = cast.stage();
        for (final NodeId node : lost) {
            cast.operator().reinstall(node);
            stage.cluster().start(node.value()).awaitOneRing(TimeLimits.RETURN);
        }
        cast.operator().awaitRing();
        cast.operator().forceRecoveries();
    }
}
