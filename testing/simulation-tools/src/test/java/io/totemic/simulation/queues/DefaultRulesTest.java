/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.queues;

import static io.totemic.simulation.queues.Workshop.MINUTE;
import static io.totemic.simulation.queues.Workshop.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Subscription;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Schedule;
import io.totemic.queue.Submission;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Consumers that name no rules, on a node and on a client. */
@Tag("full")
@Tag("virtual")
final class DefaultRulesTest {

    private Workshop shop;

    private WorkQueue<String> open(final SimulatedCluster cluster) {
        close();
        shop = new Workshop(cluster);
        cluster.wallClocks().set(Instant.parse("2030-06-01T01:59:50Z"));
        return cluster.seed() % 2 == 0 ? shop.on(1) : cluster.client().totemic().queue("jobs", String.class);
    }

    @AfterEach
    void close() {
        Optional.ofNullable(shop).ifPresent(Workshop::close);
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldRunASlowJobOnceAndNameIt(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster);
        final AtomicInteger runs = new AtomicInteger();
        for (int consumer = 0; consumer < 2; consumer++) {
            queue.consumeAsync(1, job -> {
                runs.incrementAndGet();
                return shop.work(MINUTE.multipliedBy(6));
            });
        }
        queue.put("report", "");

        shop.run(Duration.ofSeconds(340));
        assertThat(shop.log()).containsOnlyOnce("job report has been running for 5 minutes");
        assertThat(NodeServices.of(cluster.totemic(1)).resources().warnings())
                .map(StateType.Warning::sentence)
                .containsExactly("queue jobs has 1 job running for more than 5 minutes; see totemic data jobs jobs");

        shop.run(Duration.ofSeconds(25));
        assertThat(runs).hasValue(1);
        assertThat(shop.isEmpty()).isTrue();
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldMakeARunThatMeetsAnOutage(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster);
        final Duration mended = cluster.now().plusSeconds(70);
        final List<Instant> done = new ArrayList<>();
        queue.consume(1, job -> {
            if (cluster.now().compareTo(mended) < 0) {
                throw new IOException("the database restarts");
            }
            done.add(job.due());
        });
        queue.repeat("settle", "", Schedule.cron("0 2 * * *", ZoneOffset.UTC));

        shop.run(Duration.ofSeconds(150));

        assertThat(done).hasToString("[2030-06-01T02:00:00Z]");
        assertThat(shop.dead()).isEmpty();
    }

    private void bury(final WorkQueue<String> queue, final String id, final String value) {
        final Subscription consumer = queue.consume(1, job -> {
            throw new DoNotRetryException("no such address");
        });
        shop.await(queue.put(id, value));
        shop.run(SECOND);
        consumer.close();
        shop.run(SECOND);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldLetOnlyOneOfTwoPutsTakeTheIdOfADeadJob(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster);
        bury(queue, "mail", "wrong");

        final List<CompletionStage<Boolean>> puts = List.of(queue.put("mail", "0"), queue.put("mail", "1"));

        assertThat(puts).map(shop::await).containsExactly(true, false);
        cluster.kill(1, 2, 3).restart(1, 2, 3).awaitOneRing();
        final List<String> values = new ArrayList<>();
        shop.on(2).consume(1, job -> values.add(job.value()));
        assertThat(shop.dead()).isEmpty();
        shop.run(SECOND.multipliedBy(5));
        assertThat(values).containsExactly("0");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldKeepADeadJobBesideANodeThatCannotReplaceIt(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster.act(new Action.Build(NodeId.of(3), Level.V0_6)));
        bury(queue, "mail", "wrong");

        assertThat(shop.await(queue.submit("mail", "right"))).isEqualTo(Submission.DEAD);
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldGiveDeadJobsRoomOfTheirOwn(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster);
        final String large = "x".repeat(40_000);
        shop.await(queue.setLimitBytes(100_000));
        bury(queue, "a", large);
        bury(queue, "b", large);

        shop.await(queue.put(large));
        shop.await(queue.put(large));

        final String refusal = shop.await(queue.put(large).handle((place, failure) -> String.valueOf(failure)));
        assertThat(refusal).contains("FULL", "its limit is 100000");
        assertThat(shop.dead()).hasSize(2);
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldSayForWhichRunsADeadOneStands(final SimulatedCluster cluster) {
        final WorkQueue<String> queue = open(cluster);
        queue.consume(1, job -> {
            throw new DoNotRetryException("x".repeat(300));
        });
        queue.repeat("settle", "", Schedule.cron("0,5,10 0 2 * * *", ZoneOffset.UTC));

        shop.run(SECOND.multipliedBy(25));

        assertThat(shop.dead())
                .singleElement()
                .satisfies(dead -> assertThat(dead.error())
                        .endsWith(
                                "xx (stands for 3 dead runs, due from 2030-06-01T02:00:00Z to 2030-06-01T02:00:10Z)"));
    }
}
