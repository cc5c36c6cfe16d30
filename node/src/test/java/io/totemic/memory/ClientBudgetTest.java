/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.memory.ClientBudget.Use;
import org.junit.jupiter.api.Test;

final class ClientBudgetTest {

    private static final long MIB = 1 << 20;

    private final ClientBudget budget = new ClientBudget(32 * MIB);

    @Test
    void shouldTakeAQuarterOfTheHeapByDefault() {
        assertThat(new ClientBudget(0).usage().limitBytes())
                .isEqualTo(Runtime.getRuntime().maxMemory() / 4);
    }

    @Test
    void shouldKeepRoomForSmallRequestsWhateverOthersHold() {
        assertThat(budget.open(Use.MESSAGES).tryTake(28 * MIB)).isTrue();
        budget.open(Use.EVENTS).take(10 * MIB);
        final ClientBudget.Account modest = budget.open(Use.HTTP);

        assertThat(budget.isExceeded()).isTrue();
        assertThat(budget.usage().isNearlyFull()).isTrue();
        assertThat(modest.tryTake(1)).isFalse();
        assertThat(modest.tryTake(2 * MIB, true)).isTrue();
        assertThat(modest.tryTake(1, true)).isFalse();
    }

    @Test
    void shouldStopMessagesEarlyWhileEventsWait() {
        budget.open(Use.EVENTS).take(14 * MIB);

        assertThat(budget.open(Use.MESSAGES).tryTake(4 * MIB)).isFalse();
        assertThat(budget.open(Use.HTTP).tryTake(9 * MIB)).isTrue();
    }

    @Test
    void shouldGiveWhatStaysOnlyAShare() {
        final ClientBudget.Account keys = budget.open(Use.KEYS);

        assertThat(keys.tryTake(MIB)).isTrue();
        assertThat(keys.tryTake(1)).isFalse();
        assertThat(keys.tryTake(1, true)).isTrue();
    }

    @Test
    void shouldCountOnlyWhatExceedsThePrepaidBytes() {
        budget.open(Use.MESSAGES).tryTake(28 * MIB);
        final ClientBudget.Account account = budget.open(Use.MESSAGES, 100);

        assertThat(account.tryTake(100)).isTrue();
        assertThat(account.tryTake(1)).isFalse();
        account.take(50);
        assertThat(budget.usage().usedBytes()).isEqualTo(28 * MIB + 50);
        account.release(120);
        assertThat(budget.usage().usedBytes()).isEqualTo(28 * MIB);
    }

    @Test
    void shouldReturnEverythingOnceWhenAnAccountIsClosed() {
        final ClientBudget.Account account = budget.open(Use.HTTP);
        account.take(MIB);

        account.close();
        account.release(MIB);
        account.close();

        assertThat(account.tryTake(1)).isFalse();
        assertThat(budget.usage().usedBytes()).isZero();
    }
}
