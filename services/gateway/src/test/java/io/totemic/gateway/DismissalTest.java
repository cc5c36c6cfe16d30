/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DismissalTest {
    private static final long TICK_NS = 50_000_000;

    /** The clients that are sent away in each second. */
    private static List<Integer> wavesOf(final int clients) {
        return wavesOf(clients, 0);
    }

    /** The same if no client arrives anywhere in the first so many seconds. */
    private static List<Integer> wavesOf(final int clients, final int stuckSeconds) {
        final Dismissal dismissal = new Dismissal(clients, new CompletableFuture<>(), 0);
        final List<Integer> waves = new ArrayList<>();
        int remaining = clients;
        for (long tick = 0; !dismissal.over.isDone(); tick++) {
            final int moving = tick / 20 < stuckSeconds ? clients - remaining : 0;
            final int taken = (int) dismissal.take(remaining, moving, tick * TICK_NS);
            remaining -= taken;
            if (tick % 20 == 0) {
                waves.add(0);
            }
            waves.set(waves.size() - 1, waves.get(waves.size() - 1) + taken);
        }
        return waves;
    }

    @Test
    void shouldNotDelayANodeWithFewClients() {
        assertThat(wavesOf(Dismissal.AT_ONCE_MAX)).containsExactly(0);
    }

    @Test
    void shouldSpreadTheMovesOfACrowd() {
        assertThat(wavesOf(300)).hasSize(26).allMatch(moves -> moves <= 13);
    }

    @Test
    void shouldEndInTimeWithTheLargestCrowd() {
        assertThat(wavesOf(2_048)).hasSizeBetween(35, 36);
    }

    @Test
    void shouldHoldClientsBackWhileEarlierOnesHaveNotArrived() {
        final List<Integer> waves = wavesOf(500, 10);

        assertThat(sumOf(waves.subList(0, 10))).isEqualTo(Dismissal.MOVING_MAX);
        assertThat(waves).hasSizeBetween(35, 36).allMatch(moves -> moves <= 21);
    }

    @Test
    void shouldAskAllInTimeEvenIfNoneArrives() {
        final List<Integer> waves = wavesOf(500, Integer.MAX_VALUE);

        assertThat(sumOf(waves)).isEqualTo(500);
        assertThat(waves).hasSizeBetween(35, 36).allMatch(moves -> moves <= 63);
    }

    private static int sumOf(final List<Integer> waves) {
        return waves.stream().mapToInt(Integer::intValue).sum();
    }
}
