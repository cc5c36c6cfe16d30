/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.budget.BudgetUse;
import io.totemic.calls.Outcome;
import io.totemic.journal.JournalProbe;
import io.totemic.journal.NodeJournal;
import io.totemic.journal.ServiceMeter;
import io.totemic.management.PlayedNode;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateUse;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Reservation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules, the dashboard and the page about metrics use the metrics that a node has. */
final class DeployedMetricsTest {

    private static final Path PROJECT = Path.of("").toAbsolutePath().getParent();
    private static final Path RULES = PROJECT.resolve("packaging/prometheus");
    private static final Path DASHBOARD = PROJECT.resolve("packaging/grafana/totemic.json");
    private static final Pattern NAME = Pattern.compile("\\btotemic_[a-z_]+");

    @Test
    void shouldDescribeAllMetricsAndNoOthers() throws IOException {
        final String page = Files.readString(PROJECT.resolve("docs/reference/metrics.md"));

        assertThat(namesIn(page)).isEqualTo(names());
    }

    /** The page chooses the section of each metric and names its labels. Type and meaning come from the code. */
    @Test
    void shouldGenerateTheRowOfEachMetric() throws IOException {
        final Path file = PROJECT.resolve("docs/reference/metrics.md");
        String page = Files.readString(file);
        for (final MetricSnapshot metric : metrics()) {
            final String type =
                    metric.getClass().getSimpleName().replace("Snapshot", "").toLowerCase(Locale.ROOT);
            final String name = "`" + metric.getMetadata().getName() + "(?:_total|_info)?`";
            final Matcher row = Pattern.compile("(?m)^\\| (" + name + ") \\|.*?\\|(.*?)\\|.*$")
                    .matcher(page);
            assertThat(row.find()).as("a row for %s", name).isTrue();
            metric.getDataPoints()
                    .forEach(point -> assertThat(point.getLabels().stream())
                            .allMatch(label -> row.group(2).contains(label.getName())));
            page = row.replaceFirst(
                    "| $1 | " + type + " |$2| " + metric.getMetadata().getHelp() + " |");
        }
        if (Boolean.getBoolean("totemic.writePages")) {
            Files.writeString(file, page);
        }
        assertThat(file).as("regenerate with -Dtotemic.writePages=true").hasContent(page);
    }

    @Test
    void shouldNameTheSequencer() throws Exception {
        final NodeJournal journal = new NodeJournal();
        final NodeId one = NodeId.of(1);
        new JournalProbe(journal, one)
                .tokenAccepted(OrfToken.draft(one, new RingId(one, 4))
                        .reservation(new Reservation(3, 1, 1_000))
                        .build());

        try (MetricsText text = new MetricsText()) {
            assertThat(text.write(metrics(), true, MetricsText.Format.PLAIN).bytes())
                    .asString(StandardCharsets.UTF_8)
                    .contains("totemic_ring_sequencer 0.0");
            assertThat(text.write(metrics(journal), true, MetricsText.Format.PLAIN)
                            .bytes())
                    .asString(StandardCharsets.UTF_8)
                    .contains("totemic_ring_sequencer 3.0");
        }
    }

    @Test
    void shouldUseOnlyMetricsThatExist() throws IOException {
        final TreeSet<String> known = new TreeSet<>(names());
        for (final String name : names()) {
            known.add(name + "_bucket");
        }

        assertThat(known).containsAll(namesIn(Files.readString(RULES.resolve("totemic.rules.yml"))));
        assertThat(known).containsAll(namesIn(String.join("\n", queries())));
    }

    @Test
    @Tag("full")
    void shouldBeAcceptedByPromtool(@TempDir final Path folder) throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/promtool")),
                "promtool is not installed (Debian package prometheus)");
        assertThat(promtool(null, "test", "rules", RULES + "/totemic.rules.test.yml"))
                .contains("SUCCESS");
        assertThat(promtool(null, "check", "config", RULES + "/prometheus.yml")).contains("35 rules found");

        final StringBuilder rules = new StringBuilder("groups:\n- name: dashboard\n  rules:\n");
        for (final String query : queries()) {
            final String expression = query.replace("$__rate_interval", "1m").replace("$job", "totemic");
            rules.append("  - {record: \"a:b:")
                    .append(rules.length())
                    .append("\", expr: ")
                    .append(new ObjectMapper().writeValueAsString(expression))
                    .append("}\n");
        }
        final Path file = Files.writeString(folder.resolve("dashboard.yml"), rules);
        assertThat(promtool(null, "check", "rules", file.toString())).contains("SUCCESS");

        try (MetricsText text = new MetricsText()) {
            final Path page = Files.write(
                    folder.resolve("metrics"),
                    text.write(metrics(), true, MetricsText.Format.PLAIN).bytes());
            assertThat(promtool(page, "check", "metrics")).isEmpty();
        }
    }

    private static String promtool(final Path input, final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of("/usr/bin/promtool"));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        if (input != null) {
            builder.redirectInput(input.toFile());
        }
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }

    private static List<String> queries() throws IOException {
        final JsonNode panels = new ObjectMapper().readTree(DASHBOARD.toFile()).get("panels");
        return panels.findValuesAsText("expr");
    }

    private static Set<String> namesIn(final String text) {
        final TreeSet<String> names = new TreeSet<>();
        final Matcher name = NAME.matcher(text);
        while (name.find()) {
            names.add(name.group());
        }
        return names;
    }

    private static Set<String> names() {
        final TreeSet<String> names = new TreeSet<>();
        for (final MetricSnapshot metric : metrics()) {
            final String name = metric.getMetadata().getName();
            names.add(
                    metric instanceof CounterSnapshot
                            ? name + "_total"
                            : metric instanceof InfoSnapshot ? name + "_info" : name);
            assertThat(metric.getMetadata().getHelp()).endsWith(".");
            assertThat(name.endsWith("_seconds"))
                    .as(name)
                    .isEqualTo(metric instanceof HistogramSnapshot
                            || name.contains("paused")
                            || name.contains("lease")
                            || name.contains("oldest")
                            || name.contains("timestamp")
                            || name.contains("latency"));
        }
        return names;
    }

    private static List<MetricSnapshot> metrics() {
        return metrics(new NodeJournal());
    }

    private static List<MetricSnapshot> metrics(final NodeJournal journal) {
        final ClusterView view = PlayedNode.view();
        final ServiceMeter service = journal.host().service();
        service.onCall("get", Outcome.DONE, 1_000, false);
        service.local().onLeasedRead();
        service.readTokensFrom(() -> List.of(new ServiceMeter.TokenUse(1, "billing", 1_000)));
        return NodeMetrics.of(
                new MetricSources(
                        "house",
                        view,
                        new TreeMap<>(),
                        new CpgCounters(0, 0, 0, false, 0, 0, 0, 0),
                        Duration.ofSeconds(1),
                        List.of(new Replicas.Status("orders", true, "")),
                        journal.page(),
                        journal.meter(),
                        journal.host(),
                        List.of(new SickNode(NodeId.of(3), Symptom.DATA_LOST)),
                        new BudgetUse(0, 1 << 20, Optional.empty(), 0, 0, List.of()),
                        List.of(new StateUse("orders", "the map orders", Footprint.NONE, 0)),
                        Map.of("totemic.queue/mails", Map.of("dead", 1L, "consumers", 2L)),
                        List.of(new ClientUse(
                                "0a",
                                "web-3/4711",
                                1,
                                ClientUse.ATTACHED,
                                10_000,
                                List.of(),
                                1,
                                1,
                                List.of("scheduler"),
                                1,
                                "127.0.0.1",
                                1L,
                                1L))),
                (label, value) -> value);
    }
}
