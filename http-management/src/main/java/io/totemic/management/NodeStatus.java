/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.budget.BudgetUse;
import io.totemic.management.status.Sightings;
import io.totemic.management.status.StatusPicture;
import io.totemic.management.status.StatusSources;
import io.totemic.management.status.StatusView;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.QuorumStatus;
import io.totemic.spi.NodeResources;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks a node for its {@link StatusView}. */
final class NodeStatus {
    private static final Duration WATCHED_EVERY = Duration.ofSeconds(10);

    private record Margins(OptionalInt mayFail, OptionalInt withDevice) {}

    private final ViewQuestion question;
    private final NodeParts node;
    private final String cluster;
    private final Sightings sightings = new Sightings();

    /** For a node of that cluster. */
    NodeStatus(final ViewQuestion question, final NodeParts node, final String cluster) {
        this.question = question;
        this.node = node;
        this.cluster = cluster;
    }

    CompletionStage<StatusView> ask(final Viewer viewer) {
        return node.snapshot().thenCompose(snapshot -> of(snapshot, viewer));
    }

    CompletionStage<StatusView> of(final NodeSnapshot snapshot, final Viewer viewer) {
        final QuorumStatus quorum = snapshot.view().quorum();
        return question.offLoop(FailureMargin.of(node.quorum(), quorum)
                        .thenCombine(FailureMargin.withDevice(node.quorum(), quorum), Margins::new))
                .thenApply(margins -> {
                    final StatusView whole = picture(snapshot, margins, Viewer.OPERATOR);
                    return viewer.seesAll()
                            ? whole
                            : withLevelOf(
                                    whole,
                                    picture(snapshot, margins, viewer),
                                    snapshot.view().quorum().roster().cluster());
                });
    }

    /** Monitoring gets the same level with and without a token, and learns where the rest of the reason is. */
    private static StatusView withLevelOf(final StatusView whole, final StatusView shown, final ClusterId identity) {
        final List<String> warnings = new ArrayList<>(shown.warnings());
        // A notice about clusters that have met names it, and it is the key of the aliases.
        warnings.replaceAll(warning ->
                identity.equals(ClusterId.NONE) ? warning : warning.replace(identity.toString(), "this cluster"));
        if (!shown.level().equals(whole.level())
                || warnings.size() < whole.warnings().size()) {
            warnings.add("a state that you may not see needs attention; ask on the host of the node, or with the"
                    + " token of operators");
        }
        return new StatusView(
                shown.verdict(),
                whole.level(),
                shown.atMs(),
                shown.node(),
                shown.ring(),
                shown.quorum(),
                shown.nodes(),
                shown.links(),
                shown.groups(),
                shown.changes(),
                warnings,
                shown.budgets());
    }

    private StatusView picture(final NodeSnapshot snapshot, final Margins margins, final Viewer viewer) {
        final NodeResources resources = NodeResources.of(node.replicas());
        final BudgetUse budget = node.replicas().budget();
        return StatusPicture.of(
                new StatusSources(
                        cluster,
                        snapshot.view(),
                        node.journal().page(),
                        viewer.visibleOf(snapshot.groups()),
                        node.replicas().status().stream()
                                .filter(replica -> viewer.sees(replica.group()))
                                .toList(),
                        snapshot.lease().remaining(),
                        margins.mayFail(),
                        margins.withDevice(),
                        node.journal().host().links().failed(),
                        snapshot.sickNodes(node.replicas()),
                        viewer.seesAll() ? budget : withoutNames(budget),
                        resources.budget().states().stream()
                                .filter(state -> viewer.sees(state.group()))
                                .toList(),
                        node.journal().host().clients().usage(),
                        node.journal().host().nextStart(),
                        node.journal().host().certificate(),
                        resources.warnings(viewer::sees),
                        note(snapshot)),
                System.currentTimeMillis(),
                ZoneId.systemDefault());
    }

    private static BudgetUse withoutNames(final BudgetUse budget) {
        return new BudgetUse(
                budget.usedBytes(),
                budget.limitBytes(),
                budget.smallestNode(),
                budget.logTailBytes(),
                budget.refusals(),
                List.of());
    }

    /** Looks at the node now and then, because an operator often asks only after a keeper has gone. */
    Cancellable watch(final ActorSystem<?> system) {
        // A node that does not answer is asked again the next time.
        final Runnable look = () -> question.ask(node::snapshot, this::note, reason -> null);
        return system.scheduler().scheduleWithFixedDelay(WATCHED_EVERY, WATCHED_EVERY, look, system.executionContext());
    }

    private Sightings.Seen note(final NodeSnapshot snapshot) {
        return sightings.note(snapshot.view(), snapshot.groups(), System.currentTimeMillis());
    }
}
