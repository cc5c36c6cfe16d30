/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PoolTest {
    @Test
    void shouldLetAUserHoldItsWeightTimesWhatIsFree() {
        final Pool pool = new Pool(90);

        assertThat(pool.shareOf(Weight.BACKLOG, 0)).isEqualTo(60);
        assertThat(pool.shareOf(Weight.BACKLOG, 60)).isEqualTo(20);
        assertThat(pool.admits(Weight.BACKLOG, 79, 19, 1)).isTrue();
        assertThat(pool.admits(Weight.BACKLOG, 80, 20, 1)).isFalse();
        assertThat(pool.shareOf(Weight.BACKLOG, 100)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveALoneUserExactlyTheStatedLimit(final Weight weight) {
        for (final long most : new long[] {1, 7, 2_048, 16_384, 1L << 40}) {
            assertThat(Pool.giving(weight, most).shareOf(weight, 0)).isEqualTo(most);
        }
    }

    @Test
    void shouldLeaveRoomForAnotherTenantBesideOneThatHasTakenAll() {
        final Pool locks = Pool.giving(Weight.TENANT, 16_384);

        assertThat(locks.admits(Weight.TENANT, 16_384, 16_384, 1)).isFalse();
        assertThat(locks.shareOf(Weight.TENANT, 16_384)).isEqualTo(1_820);
    }

    @Test
    void shouldNeverRunOutInWhateverOrderUsersTakeAndGiveBack() {
        final SplittableRandom random = new SplittableRandom(1);
        final Pool pool = new Pool(10_000);
        final Weight[] weights = Weight.values();
        final long[] held = new long[weights.length];
        long least = pool.size();
        for (int step = 0; step < 20_000; step++) {
            final int user = random.nextInt(held.length);
            final long more = random.nextInt(1, 200);
            if (random.nextInt(100) == 0) {
                held[user] = 0;
            } else if (pool.admits(weights[user], Arrays.stream(held).sum(), held[user], more)) {
                held[user] += more;
            }
            least = Math.min(least, pool.size() - Arrays.stream(held).sum());
        }

        assertThat(least).isBetween(1L, pool.size() / 10);
    }
}
