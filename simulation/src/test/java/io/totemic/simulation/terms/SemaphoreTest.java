/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static io.totemic.simulation.terms.Party.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.totemic.lock.FencedSemaphore;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SemaphoreTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldUseAllPermitsAndNoMoreAndServeEveryCaller(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final AtomicInteger inside = new AtomicInteger();
            final AtomicInteger most = new AtomicInteger();
            final List<CompletionStage<?>> threads = new ArrayList<>();
            for (final int node : List.of(1, 2, 3)) {
                final Party party = kind.on(cluster, node);
                for (int thread = 0; thread < 3; thread++) {
                    threads.add(party.thread(totemic -> {
                        for (int round = 0; round < 5; round++) {
                            final Locks.Held permit =
                                    totemic.semaphore("exports", 4).acquire();
                            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                            Thread.sleep(100);
                            inside.decrementAndGet();
                            permit.close();
                        }
                    }));
                }
            }

            threads.forEach(thread -> cluster.await(thread, MINUTE));

            assertThat(most).hasValue(4);
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldFindEachFreePermitAndKeepNoneForACallerThatHasGivenUp(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final Party holder = kind.on(cluster, 1);
            final FencedSemaphore first = holder.coordinator().semaphore("exports", 3);
            final FencedSemaphore second = kind.on(cluster, 2).coordinator().semaphore("exports", 3);
            final List<Locks.Attempt> held =
                    Stream.generate(() -> first.acquireAsync(Duration.ZERO)).limit(3).toList().stream()
                            .map(attempt -> cluster.await(attempt, MINUTE))
                            .toList();
            assertThat(held).hasOnlyElementsOfType(Locks.Held.class);

            for (final Duration timeout : List.of(Duration.ZERO, SECOND)) {
                assertThat(cluster.await(second.acquireAsync(timeout), SECOND.multipliedBy(2)))
                        .isEqualTo(new Locks.NotHeld(LockTable.Reason.BUSY, ""));
            }
            final CompletableFuture<?> cancelled = second.acquireAsync(null).toCompletableFuture();
            cluster.runFor(SECOND);
            cancelled.cancel(false);
            ((Locks.Held) held.get(1)).close();
            cluster.runFor(SECOND);
            assertThat(cluster.await(first.acquireAsync(Duration.ZERO), SECOND)).isInstanceOf(Locks.Held.class);

            final List<CompletionStage<Locks.Attempt>> waiting =
                    Stream.generate(() -> second.acquireAsync(null)).limit(3).toList();
            cluster.runFor(SECOND);
            holder.kill();
            waiting.forEach(
                    attempt -> assertThat(cluster.await(attempt, MINUTE)).isInstanceOf(Locks.Held.class));
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhatItCanNeverGrant(final Party.Kind kind) {
        Party.THREE_NODES.check(cluster -> {
            kind.start(cluster);
            final Party party = kind.on(cluster, 1);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> party.coordinator().semaphore("exports", 0))
                    .withMessageContaining("1 to 256");
            cluster.await(
                    kind.on(cluster, 2).coordinator().semaphore("exports", 1).acquireAsync(null), MINUTE);
            final CompletionStage<Locks.Attempt> waiting =
                    party.coordinator().semaphore("exports", 1).acquireAsync(null);
            cluster.runFor(SECOND);

            party.thread(totemic -> totemic.close());

            assertThat(cluster.await(waiting, MINUTE)).isEqualTo(new Locks.NotHeld(LockTable.Reason.NOT_SERVING, ""));
        });
    }
}
