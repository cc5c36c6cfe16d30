/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.daemon.frozen.Stored.Card;
import io.totemic.daemon.frozen.Stored.Order;
import io.totemic.daemon.frozen.Stored.OrderId;
import io.totemic.daemon.frozen.Stored.Payment;
import io.totemic.daemon.frozen.Stored.Team;
import io.totemic.daemon.frozen.Stored.Voucher;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.map.StaleTokenException;
import io.totemic.map.Subscription;
import io.totemic.queue.DeadJob;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.JobSchedule;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asserts that a node has what {@code testing/frozen/Writer.java} has written into maps, queues and topics. */
record Contents(EmbeddedNode node, Notes notes) {

    static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** What both applications and clients have written. Changes nothing. */
    void assertCommon() {
        assertTextValues();
        for (final String half : notes.halvesSince(2)) {
            assertThat(join(map("texts").get(half + "/plain")).map(Entry::version))
                    .contains(notes.place(half + ".revision"));
        }
        if (!notes.halvesSince(4).isEmpty()) {
            assertMails();
            assertAlerts();
        }
    }

    /** What only applications have written. Changes nothing. */
    void assertOfApplication() {
        assertKeys("orders", OrderId.class, Order.class, 2, half -> Map.entry(new OrderId(half, "de", 17), Order.TEA));
        assertKeys("teams", Team.class, Long.class, 2, half -> Map.entry(teamOf(half), 3L));
        assertKeys("payments", Payment.class, Payment.class, 3, half -> Map.entry(new Card(half), voucherOf(half)));
        if (!notes.halvesSince(4).isEmpty()) {
            assertOtherJobs();
            final List<String> all = eventsOf(notes.halvesSince(4));
            assertEvents("latest", From.oldest(), all.subList(all.size() - 3, all.size()));
        }
        if (!notes.halvesSince(5).isEmpty()) {
            assertFence();
        }
        notes.halvesSince(6).forEach(this::assertSweptFence);
        notes.last("sum")
                .ifPresent(sum -> assertThat(valuesOf(node.map("counts", String.class, Long.class)))
                        .isEqualTo(Map.of("sum", Long.valueOf(sum))));
        assertTransactions();
    }

    private void assertTransactions() {
        final List<String> halves = notes.all("transaction");
        if (!halves.isEmpty()) {
            assertThat(valuesOf(node.store("bank").map("balances", String.class, Long.class)))
                    .isEqualTo(halves.stream().collect(Collectors.toMap(half -> half, half -> 70L)));
            assertThat(join(queue("receipts").counts()).ready()).isZero();
            assertEvents("transfers", From.oldest(), halves);
        }
    }

    /** Makes room for the jobs of transactions, which have waited in their store. */
    void assertReceiptsFollow() {
        final List<String> halves = notes.all("transaction");
        if (!halves.isEmpty()) {
            join(queue("receipts").setLimitBytes(100_000));
            assertThat(run("receipts", halves.size()))
                    .extracting(job -> job.value().strip())
                    .isEqualTo(halves);
        }
    }

    private static Team teamOf(final String half) {
        return new Team(half, Set.of("anna", "ben", "cleo"));
    }

    private static Payment voucherOf(final String half) {
        return new Voucher(half, 500);
    }

    SharedMap<String, String> map(final String name) {
        return node.map(name, String.class, String.class);
    }

    private WorkQueue<String> queue(final String name) {
        return node.queue(name, String.class);
    }

    private static <K, V> Map<K, V> valuesOf(final SharedMap<K, V> map) {
        return join(map.read()).toMap().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().value()));
    }

    void assertTextValues() {
        final SharedMap<String, String> texts = map("texts");
        final Map<String, String> expected = new HashMap<>();
        for (final String half : notes.halvesSince(2)) {
            expected.put(half + "/plain", "grüß dich");
            expected.put(half + "/replaced", "new");
            expected.put(half + "/updated", "once");
            expected.put(half + "/atomic", "together");
            expected.put(half + "/lasting", "for long");
        }
        // Those of a client stay until its session has ended.
        awaitUntil(() -> valuesOf(texts).keySet().stream().noneMatch(key -> key.endsWith("/ephemeral")));
        assertThat(valuesOf(texts)).isEqualTo(expected);
    }

    /** Each entry is both listed and found by its key, whose bytes differ between the releases. */
    private <K, V> void assertKeys(
            final String name,
            final Class<K> keys,
            final Class<V> values,
            final int since,
            final Function<String, Map.Entry<K, V>> entryOfHalf) {
        final Map<K, V> expected = notes.halvesSince(since).stream()
                .map(entryOfHalf)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (!expected.isEmpty()) {
            final SharedMap<K, V> map = node.map(name, keys, values);
            assertThat(valuesOf(map)).isEqualTo(expected);
            expected.forEach((key, value) -> assertThat(join(map.get(key)).map(Entry::value))
                    .as("%s in %s", key, name)
                    .contains(value));
        }
    }

    private void assertFence() {
        final SharedMap<String, String> guarded = map("guarded");
        final Map<String, String> expected = new HashMap<>(Map.of("large", "x".repeat(900_000)));
        notes.halvesSince(5).forEach(half -> expected.put(half, "fenced"));
        final Place token = notes.place("lock");

        assertRefused(guarded, "fence", new Place(token.life(), token.index() - 1));
        assertThatThrownBy(() -> join(guarded.put("beyond", "x".repeat(1_200_000))))
                .hasMessageContaining("limit");
        assertThat(valuesOf(guarded)).isEqualTo(expected);
    }

    /** The fence itself would admit its own token, and so would a map that has forgotten the sweep. */
    private void assertSweptFence(final String half) {
        assertRefused(map("swept"), half + "/0", notes.place(half + ".swept"));
        assertThat(valuesOf(map("swept"))).containsEntry(half, "order 19").containsOnlyKeys(notes.halvesSince(6));
    }

    private static void assertRefused(final SharedMap<String, String> map, final String fence, final Place token) {
        assertThatThrownBy(() -> join(map.fencedBy(fence, token).put("stale", "stale")))
                .hasCauseInstanceOf(StaleTokenException.class);
    }

    private void assertMails() {
        final int each = 2 * notes.halvesSince(4).size();
        assertThat(join(queue("mails").counts()))
                .extracting(JobCounts::waiting, JobCounts::ready, JobCounts::claimed, JobCounts::dead)
                .containsExactly(each, each, 0, 0);
        if (!notes.halvesSince(5).isEmpty()) {
            assertThatThrownBy(() -> join(queue("mails").put("x".repeat(100_000))))
                    .hasMessageContaining("limit");
        }
    }

    private void assertOtherJobs() {
        final List<String> halves = notes.halvesSince(4);
        assertThat(join(queue("timers").schedules()))
                .extracting(JobSchedule::id)
                .containsExactlyInAnyOrderElementsOf(expand(halves, "/every", "/cron"));
        assertThat(join(queue("dead").dead()))
                .allSatisfy(job -> assertThat(job.error()).contains("no luck"))
                .allSatisfy(job -> assertThat(job.attempts()).isOne())
                .allSatisfy(job -> assertThat(job.value())
                        .isEqualTo(notes.last(job.id() + ".replaced").orElse("first")))
                .extracting(DeadJob::id)
                .containsExactlyInAnyOrderElementsOf(halves);
        assertThat(join(queue("failed").counts()))
                .extracting(JobCounts::waiting, JobCounts::ready, JobCounts::claimed, JobCounts::dead)
                .containsExactly(halves.size(), 0, 0, 0);
        assertAlive("outage", 12 * halves.size());
        assertAlive("claimed", halves.size());
    }

    private void assertAlive(final String name, final int jobs) {
        final JobCounts counts = join(queue(name).counts());
        assertThat(counts.waiting() + counts.ready() + counts.claimed())
                .as(name)
                .isEqualTo(jobs);
        assertThat(counts.dead()).as(name).isZero();
    }

    private void assertAlerts() {
        final List<String> halves = notes.halvesSince(4);
        final List<String> all = eventsOf(halves);
        assertEvents("alerts", From.oldest(), all);
        // A reader has stored this cursor.
        assertEvents("alerts", From.after(notes.place(halves.get(0) + ".event")), all.subList(1, all.size()));
    }

    private static List<String> eventsOf(final List<String> halves) {
        return expand(halves, "/1", "/2");
    }

    private static List<String> expand(final List<String> halves, final String... endings) {
        return halves.stream()
                .flatMap(half -> Stream.of(endings).map(ending -> half + ending))
                .toList();
    }

    private void assertEvents(final String name, final From from, final List<String> expected) {
        final Topic<String> topic = node.topic(name, String.class);
        final List<String> told = new CopyOnWriteArrayList<>();
        final Subscription reader = topic.subscribe(from, "", new TopicListener<String>() {
            @Override
            public void onEvent(final Place place, final String key, final String value) {
                told.add(value);
            }

            @Override
            public void onMissed(final Place after, final Place before) {
                // A restore declares a gap after the last event. Any other shows as an event that is missing.
            }
        });
        awaitUntil(() -> told.size() >= expected.size());
        reader.close();
        assertThat(told).as(name).isEqualTo(expected);
    }

    /** Runs the mails that are due, which must come in the order of their puts, and cancels the others by their ids. */
    void assertMailsRun() {
        final List<String> halves = notes.halvesSince(4);
        assertThat(run("mails", 2 * halves.size()))
                .extracting(Job::value)
                .isEqualTo(expand(halves, " named", " unnamed"));
        assertThat(expand(halves, "/delayed", "/dated"))
                .allMatch(id -> join(queue("mails").cancel(id)));
    }

    /** Runs the jobs whose consumer was lost. */
    List<Job<String>> runClaimedJobs() {
        return run("claimed", notes.halvesSince(4).size());
    }

    private List<Job<String>> run(final String name, final int count) {
        final List<Job<String>> jobs = new CopyOnWriteArrayList<>();
        queue(name).consume(1, jobs::add);
        awaitUntil(() -> jobs.size() >= count);
        return jobs;
    }
}
