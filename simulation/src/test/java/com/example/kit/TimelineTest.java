/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.replicated.Place;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.topic.From;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The timeline has each write, job, event and term once, and is the same in each run of a seed. */
final class TimelineTest {

    /** The lines without their times, and with V for each version. */
    private static List<String> linesOf(final BlockingCode code) {
        final List<List<String>> runs = new ArrayList<>();
        Seeds.ofNodes(3).count(1).check(cluster -> {
            cluster.keepOn(1, 2, 3).start().awaitOneRing();
            cluster.await(cluster.client(1).startThread("main", code), ofSeconds(30));
            cluster.runFor(ofSeconds(6));
            runs.add(cluster.timeline());
        });
        assertThat(runs).hasSize(2).containsOnly(runs.getFirst());
        return runs.getFirst().stream()
                .map(line -> line.replaceFirst(".*? s +", "")
                        .replaceAll("\\p{XDigit}+/\\d+", "V")
                        .replaceAll(" +", " "))
                .toList();
    }

    @Test
    void shouldShowWritesAndTheirRefusals() {
        assertThat(linesOf(totemic -> {
                    final var sales = totemic.topic("sales", Long.class);
                    final var stock = totemic.map("stock", String.class, Long.class);
                    final Place first =
                            stock.put("tea\n", 10L).toCompletableFuture().join();
                    stock.transactAndWait(tx -> {
                        stock.put(tx, "rum", 3L);
                        sales.publish(tx, "rum", 1L);
                        return 0;
                    });
                    stock.add("tea\n", -1).toCompletableFuture().join();
                    stock.replace("tea\n", first, 7L).toCompletableFuture().join();
                    stock.fencedBy("f", new Place(1, 2))
                            .put("milk", 1L)
                            .toCompletableFuture()
                            .join();
                    stock.fencedBy("f", new Place(1, 1))
                            .put("milk", 2L)
                            .exceptionally(stale -> null)
                            .toCompletableFuture()
                            .join();
                }))
                .containsOnlyOnce(
                        "client-1 map stock: puts \"tea\\n\" = 10 (was absent), version V",
                        "client-1 map stock: puts \"rum\" = 3 (was absent), version V, in a transaction",
                        "client-1 map stock: sends 1 to topic sales, version V, in a transaction",
                        "client-1 map stock: adds -1 to \"tea\\n\" (now 9 of version V), version V",
                        "client-1 map stock: REFUSED: puts \"tea\\n\" = 7 if it has version V,"
                                + " but the entry is 9 of version V",
                        "client-1 map stock: REFUSED: puts \"milk\" = 2, fence \"f\" with token V,"
                                + " but the fence has seen the later token V");
    }

    @Test
    void shouldShowJobsEventsAndTerms() {
        assertThat(linesOf(totemic -> {
                    final var places =
                            totemic.map("places", String.class, Place.class).asMap();
                    totemic.topic("orders", String.class).publishAndWait("ann", "tea");
                    totemic.topic("orders", String.class)
                            .subscribe(From.oldest(), "", (place, key, value) -> places.put("billing", place));
                    totemic.queue("fees", Long.class).putAndWait("fee-1", 5L);
                    totemic.queue("fees", Long.class).consume(1, job -> {
                        if (job.attempt() == 1) {
                            throw new IllegalStateException("no\ndatabase");
                        }
                    });
                    final var election = totemic.election("billing");
                    while (!election.isLeader()) {
                        Thread.sleep(100);
                    }
                    election.close();
                }))
                .containsOnlyOnce(
                        "client-1 topic orders: publishes event V, key \"ann\" = \"tea\"",
                        "client-1 topic orders: subscriber 1 gets event V, key \"ann\"",
                        "client-1 map places: puts \"billing\" = V (was absent), version V",
                        "client-1 topic orders: subscriber 1 has handled event V, key \"ann\"",
                        "client-1 queue fees: puts job fee-1 = 5",
                        "client-1 queue fees: is handed job fee-1 = 5, attempt 1",
                        "client-1 queue fees: the handler of job fee-1 fails with"
                                + " java.lang.IllegalStateException: no\\ndatabase",
                        "cluster queue fees: job fee-1 is back in the queue:"
                                + " java.lang.IllegalStateException: no\\ndatabase",
                        "client-1 queue fees: is handed job fee-1 = 5, attempt 2",
                        "client-1 queue fees: reports job fee-1 as done",
                        "client-1 election billing: begins its term, token V",
                        "client-1 election billing: learns that its term is over, token V");
    }
}
