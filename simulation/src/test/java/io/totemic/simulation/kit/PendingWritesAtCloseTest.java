/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A close that returns has dropped no write. */
final class PendingWritesAtCloseTest {

    private static final int JOBS = 3_000;

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldWaitForWritesThatMakeProgress(final Subject kind) {
        kind.check((cluster, subject) -> {
            final WorkQueue<String> mails = subject.queue("mails", String.class);
            cluster.await(mails.counts(), Subject.MINUTE);
            Subject.slowDisks(cluster, Duration.ofMillis(600));
            final Duration began = cluster.now();
            IntStream.range(0, JOBS).forEach(job -> mails.put("x".repeat(1_000)));

            subject.close();

            assertThat(cluster.now().minus(began)).as("the time of the close").isGreaterThan(Duration.ofSeconds(1));
            assertThat(cluster.await(
                                    kind.other(cluster)
                                            .queue("mails", String.class)
                                            .counts(),
                                    Subject.MINUTE)
                            .ready())
                    .isEqualTo(JOBS);
        });
    }

    private static SharedMap<String, String> mapWithoutQuorum(
            final SimulatedCluster cluster, final Coordinator subject) {
        final SharedMap<String, String> map = subject.map("paid", String.class, String.class);
        cluster.await(map.put("first", ""), Subject.MINUTE);
        cluster.kill(2).kill(3);
        return map;
    }

    @ParameterizedTest
    @EnumSource
    void shouldThrowOnceIfItGivesUpAWriteThatNobodyReads(final Subject kind) {
        kind.check((cluster, subject) -> {
            final SharedMap<String, String> map = mapWithoutQuorum(cluster, subject);
            map.put("dropped", "");
            map.put("dropped too", "");
            map.put("read", "").exceptionally(failure -> null);

            assertThatThrownBy(subject::close)
                    .isInstanceOf(NotDoneException.class)
                    .hasMessageContaining("2 of the writes");
            subject.close();
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldThrowForAWriteThatHasFailedUnreadBefore(final Subject kind) {
        kind.check((cluster, subject) -> {
            cluster.tolerate(NotDoneException.class);
            final SharedMap<String, String> map = subject.map("paid", String.class, String.class);
            cluster.await(map.setLimitBytes(2_000), Subject.MINUTE);
            map.put("too large", "x".repeat(5_000));
            cluster.runFor(Duration.ofSeconds(1));

            assertThatThrownBy(subject::close).hasMessageContainingAll("1 of the writes", "FULL");
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldLeaveAWriteThatItGivesUpToItsReader(final Subject kind) {
        kind.check((cluster, subject) -> {
            final CompletableFuture<Place> write =
                    mapWithoutQuorum(cluster, subject).put("read", "").toCompletableFuture();

            subject.close();

            cluster.runUntil(write::isCompletedExceptionally, Duration.ofSeconds(1));
        });
    }
}
