/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.ByteSource;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class HeadroomTest {

    private static final long MEBIBYTE = 1 << 20;

    private final Headroom headroom = new Headroom(320 * MEBIBYTE);
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();

    private HeavyWork.Permit permit() {
        return headroom.work.permit(timers::add);
    }

    private FrozenState frozen(final long heapBytes) {
        return new FrozenState(
                () -> ByteSource.of(new byte[1 << 20]), permit(), headroom.copies, true, 0, heapBytes, 0);
    }

    @Test
    void shouldLeaveRoomBesideBacklogsThatAreStuck() {
        final long[] lengths = new long[4];
        for (int i = 0; i < lengths.length; i++) {
            final Shares.Share backlog = headroom.backlogs.open();
            while (!backlog.isTooLarge()) {
                lengths[i] += 1024;
                backlog.set(lengths[i]);
            }
        }

        assertThat(lengths[0]).isBetween(13 * MEBIBYTE, 14 * MEBIBYTE);
        assertThat(lengths[3]).isGreaterThan(lengths[0] / 32);
        assertThat(headroom.backlogs.totalBytes()).isLessThan(20 * MEBIBYTE);
    }

    @Test
    void shouldRunLargeTasksInTurnAndSmallOnesAtOnce() {
        final HeavyWork.Permit first = permit();
        assertThat(first.ask(100 * MEBIBYTE)).isDone();
        final CompletableFuture<Void> second = permit().ask(7 * MEBIBYTE);
        final CompletableFuture<Void> third = permit().ask(7 * MEBIBYTE);
        final CompletableFuture<Void> fourth = permit().ask(7 * MEBIBYTE);
        assertThat(permit().ask(1000)).isDone();
        assertThat(second).isNotDone();

        first.close();

        assertThat(second).isDone();
        assertThat(third).isDone();
        assertThat(fourth).isNotDone();
    }

    @Test
    void shouldWaitForASlowTaskButNotForOneThatHangs() {
        final HeavyWork.Permit first = permit();
        assertThat(first.ask(100 * MEBIBYTE)).isDone();
        final CompletableFuture<Void> second = permit().ask(100 * MEBIBYTE);
        for (int i = 0; i < 10; i++) {
            first.onProgress();
            timers.removeFirst().run();
        }
        assertThat(second).isNotDone();

        timers.removeFirst().run();

        assertThat(second).isDone();
        assertThat(timers).isEmpty();
    }

    @Test
    void shouldCountOnlyWhatAFrozenStateNoLongerShares() {
        try (FrozenState state = frozen(70 * MEBIBYTE)) {
            state.onChanged(70 * MEBIBYTE, 0);
            assertThat(headroom.copies.totalBytes()).isZero();
            state.onChanged(70 * MEBIBYTE, 5 * MEBIBYTE);
            assertThat(headroom.copies.totalBytes()).isEqualTo(5 * MEBIBYTE);
            state.onChanged(10 * MEBIBYTE, 5 * MEBIBYTE);
            assertThat(headroom.copies.totalBytes()).isEqualTo(65 * MEBIBYTE);
            assertThat(state.onChanged(70 * MEBIBYTE, 900 * MEBIBYTE)).isTrue();
        }
        assertThat(headroom.copies.totalBytes()).isZero();
    }

    @Test
    void shouldGiveUpTheLargestCopyWhenThereAreTooMany() {
        final FrozenState large = frozen(60 * MEBIBYTE);
        final FrozenState small = frozen(30 * MEBIBYTE);
        final ByteSource ofLarge = large.encode();
        large.onChanged(0, 0);
        small.onChanged(0, 0);

        assertThatThrownBy(ofLarge::takeRest).isInstanceOf(FrozenState.GivenUp.class);
        assertThat(small.encode().takeRest()).hasSize(1 << 20);
        assertThat(headroom.copies.totalBytes()).isEqualTo(30 * MEBIBYTE);
    }
}
