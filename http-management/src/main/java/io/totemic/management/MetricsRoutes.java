/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.totemic.management.metrics.MetricSources;
import io.totemic.management.metrics.MetricsText;
import io.totemic.management.metrics.NodeMetrics;
import io.totemic.spi.NodeResources;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /metrics}: the counters of the node for Prometheus. What it needs is loaded with the first request, which
 * a node without Prometheus never receives.
 */
final class MetricsRoutes extends AllDirectives implements AutoCloseable {

    private final ViewQuestion question;
    private final NodeParts node;
    private final String cluster;
    private MetricsText text;

    MetricsRoutes(final ViewQuestion question, final NodeParts node, final String cluster) {
        this.question = question;
        this.node = node;
        this.cluster = cluster;
    }

    Route routes() {
        return path(
                "metrics",
                () -> get(() -> extractRequest(request -> Viewer.extract(viewer -> completeWithFuture(question.ask(
                        node::snapshot,
                        snapshot ->
                                answer(metrics(node, cluster, snapshot, viewer), viewer, Accepted.by(request))))))));
    }

    static List<MetricSnapshot> metrics(
            final NodeParts node, final String cluster, final NodeSnapshot snapshot, final Viewer viewer) {
        return NodeMetrics.of(
                new MetricSources(
                        cluster,
                        snapshot.view(),
                        snapshot.groups(),
                        snapshot.groupCounters(),
                        snapshot.lease().remaining(),
                        node.replicas().status(),
                        node.journal().page(),
                        node.journal().meter(),
                        node.journal().host(),
                        snapshot.sickNodes(node.replicas()),
                        node.replicas().budget(),
                        NodeResources.of(node.replicas()).budget().states(),
                        countsOf(NodeResources.of(node.replicas())),
                        new ClientLists(NodeResources.of(node.replicas())).all()),
                new Aliases(viewer, snapshot.view())::ofLabel);
    }

    private static Map<String, Map<String, Long>> countsOf(final NodeResources resources) {
        return resources.registry().inspect().stream()
                .collect(Collectors.toMap(
                        replica -> replica.status().group(),
                        replica -> resources.contentOf(replica).counts()));
    }

    private HttpResponse answer(final List<MetricSnapshot> metrics, final Viewer viewer, final Accepted accepted) {
        if (getClass().getResource("/io/micrometer/prometheusmetrics/PrometheusMeterRegistry.class") == null) {
            return JsonAnswers.error(StatusCodes.NOT_FOUND, "this route needs micrometer-registry-prometheus");
        }
        final MetricsText.Format format = accepted.prefers("application/openmetrics-text", "text/plain")
                ? MetricsText.Format.OPEN_METRICS
                : MetricsText.Format.PLAIN;
        final MetricsText.Page page = text().write(metrics, viewer.seesHost(), format);
        return HttpResponse.create().withEntity(ContentTypes.parse(page.contentType()), page.bytes());
    }

    private synchronized MetricsText text() {
        if (text == null) {
            text = new MetricsText();
        }
        return text;
    }

    @Override
    public synchronized void close() {
        if (text != null) {
            text.close();
            text = null;
        }
    }
}
