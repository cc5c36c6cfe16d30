/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.status.Sightings;
import io.totemic.management.status.StatusPicture;
import io.totemic.management.status.StatusSources;
import io.totemic.management.status.StatusView;
import io.totemic.protocol.QuorumStatus;
import io.totemic.spi.NodeResources;
import java.time.Duration;
import java.time.ZoneId;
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

    CompletionStage<StatusView> ask() {
        return node.snapshot().thenCompose(this::of);
    }

    CompletionStage<StatusView> of(final NodeSnapshot snapshot) {
        final QuorumStatus quorum = snapshot.view().quorum();
        return question.offLoop(FailureMargin.of(node.quorum(), quorum)
                        .thenCombine(FailureMargin.withDevice(node.quorum(), quorum), Margins::new))
                .thenApply(margins -> StatusPicture.of(
                        new StatusSources(
                                cluster,
                                snapshot.view(),
                                node.journal().page(),
                                snapshot.groups(),
                                node.replicas().status(),
                                snapshot.lease().remaining(),
                                margins.mayFail(),
                                margins.withDevice(),
                                node.journal().host().links().failed(),
                                snapshot.sickNodes(node.replicas()),
                                node.replicas().budget(),
                                NodeResources.of(node.replicas()).budget().states(),
                                node.journal().host().clients().usage(),
                                node.journal().host().nextStart(),
                                node.journal().host().certificate(),
                                NodeResources.of(node.replicas()).warnings(),
                                note(snapshot)),
                        System.currentTimeMillis(),
                        ZoneId.systemDefault()));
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
