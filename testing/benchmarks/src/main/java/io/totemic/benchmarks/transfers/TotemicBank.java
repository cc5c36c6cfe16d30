/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.async.Deadline;
import io.totemic.client.Coordinator;
import io.totemic.map.SharedMap;
import io.totemic.map.SharedStore;
import io.totemic.map.Transaction;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** The transactions of a node or a client, with a consumer of the jobs and a subscriber to its own events. */
final class TotemicBank implements Bank {
    private static final int SLOTS = 32;
    private static final Duration ARRIVAL_LIMIT = Duration.ofSeconds(60);
    private static final List<Integer> ALL =
            IntStream.range(0, ACCOUNTS).boxed().toList();

    private final SharedStore store;
    private final SharedMap<Integer, Long> balances;
    private final WorkQueue<Long> receipts;
    private final Topic<Long> transfers;
    private final String eventKey;
    private final AtomicLong numbers = new AtomicLong();
    private final LongAdder handledJobs = new LongAdder();
    private final Map<Long, Long> confirmedNs = new ConcurrentHashMap<>();
    private final Map<Long, Long> arrivedNs = new ConcurrentHashMap<>();

    TotemicBank(final Coordinator coordinator, final int node) {
        store = coordinator.store("bank");
        balances = store.map("balances", Integer.class, Long.class);
        receipts = coordinator.queue("receipts", Long.class);
        transfers = coordinator.topic("transfers", Long.class);
        eventKey = "node-" + node;
        receipts.consume(SLOTS, _ -> handledJobs.increment());
        transfers.subscribe(
                From.after(transfers.lastPlace().toCompletableFuture().join()),
                eventKey,
                (_, _, number) -> arrivedNs.put(number, System.nanoTime()));
    }

    @Override
    public void open() {
        store.transactAndWait(tx -> {
            ALL.forEach(account -> balances.put(tx, account, OPENING_BALANCE));
            return ACCOUNTS;
        });
    }

    @Override
    public void transfer(final int from, final int to, final Tactic tactic) {
        store.transactAndWait(tx -> move(tx, from, to));
    }

    /** The same transaction also puts a job and publishes an event. */
    void transferWithMessages(final int from, final int to) {
        final long number = numbers.incrementAndGet();
        store.transactAndWait(tx -> {
            receipts.put(tx, number);
            transfers.publish(tx, eventKey, number);
            return move(tx, from, to);
        });
        confirmedNs.put(number, System.nanoTime());
    }

    private long move(final Transaction tx, final int from, final int to) {
        final Map<Integer, Long> both = balances.getAll(tx, List.of(from, to));
        final long left = both.get(from) - 1;
        balances.put(tx, from, left);
        balances.put(tx, to, both.get(to) + 1);
        return left;
    }

    /** Waits for the events of all confirmed transfers, and records how long after its confirmation each has come. */
    void awaitEvents(final Histogram delays) throws InterruptedException {
        final Deadline limit = Deadline.after(ARRIVAL_LIMIT);
        for (final Map.Entry<Long, Long> confirmed : confirmedNs.entrySet()) {
            while (!arrivedNs.containsKey(confirmed.getKey())) {
                ScenarioFailure.unless(!limit.isOver(), "the event of a confirmed transfer has not arrived");
                TimeUnit.MILLISECONDS.sleep(1);
            }
            Histograms.record(delays, arrivedNs.remove(confirmed.getKey()) - confirmed.getValue());
        }
        confirmedNs.clear();
    }

    long handledJobs() {
        return handledJobs.sum();
    }

    @Override
    public List<Long> balances() {
        final Map<Integer, Long> all = store.transactAndWait(tx -> balances.getAll(tx, ALL));
        return ALL.stream().map(all::get).toList();
    }
}
