/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.live.EventStreams.Latest;
import io.totemic.management.live.RateHistory;
import io.totemic.management.live.ServerSentEvent;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The {@link LiveView} that equal viewers share: a new one each second, and at once when something has happened. While
 * nobody listens there is none. Safe from any thread.
 */
final class LivePictures {

    private static final long MAX_AGE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ViewQuestion question;
    private final NodeParts node;
    private final NodeStatus status;
    private final RateHistory rates;
    private final Viewer viewer;
    private CompletableFuture<Latest> latest = CompletableFuture.completedFuture(null);
    private long latestAtNs = System.nanoTime() - MAX_AGE_NS;
    private long latestEvent;
    private long number;

    LivePictures(
            final ViewQuestion question,
            final NodeParts node,
            final NodeStatus status,
            final RateHistory rates,
            final Viewer viewer) {
        this.viewer = viewer;
        this.question = question;
        this.node = node;
        this.status = status;
        this.rates = rates;
    }

    /** The picture of this moment, as a server-sent event. */
    synchronized CompletionStage<Latest> latest() {
        final long nowNs = System.nanoTime();
        final long event = node.journal().page().last();
        if (event != latestEvent || (latest.isDone() && nowNs - latestAtNs >= MAX_AGE_NS)) {
            latestAtNs = nowNs;
            latestEvent = event;
            final long next = ++number;
            latest = question.ask(
                            this::picture,
                            picture -> ServerSentEvent.of("picture", JsonAnswers.text(picture)),
                            reason -> ServerSentEvent.of("trouble", JsonAnswers.text(Map.of("error", reason))))
                    .thenApply(shown -> new Latest(next, shown))
                    .toCompletableFuture();
        }
        return latest;
    }

    /** As browsers name zones. */
    private static String zone() {
        final ZoneId zone = ZoneId.systemDefault().normalized();
        return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    }

    private CompletionStage<LiveView> picture() {
        final long event = node.journal().page().last();
        return node.snapshot()
                .thenCompose(snapshot -> status.of(snapshot, viewer)
                        .thenApply(shown -> new LiveView(
                                node.journal().page().startedAtMs(),
                                event,
                                zone(),
                                shown.withoutOwnStates(),
                                RingView.of(
                                        snapshot.view(),
                                        node.journal().meter().token(),
                                        rates.latest(),
                                        Optional.empty()),
                                QuorumView.of(snapshot.view().verdict()),
                                LinksView.of(
                                        snapshot.view(), node.journal().host().links()))));
    }
}
