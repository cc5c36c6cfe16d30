/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CreditsTest {
    private static final long WINDOW = 100_000;

    private final Credits<String> credits = new Credits<>();

    private long takeAll(final String sender, final long each) {
        long taken = 0;
        while (credits.take(sender, each, WINDOW)) {
            taken += each;
        }
        return taken;
    }

    @Test
    void shouldLeaveHalfToTheOthers() {
        assertThat(takeAll("hangs", 1_000)).isEqualTo(50_000);
        assertThat(takeAll("second", 1_000)).isEqualTo(25_000);

        credits.remove("hangs");
        credits.giveBack("second", 25_000);
        assertThat(takeAll("second", 1_000)).isEqualTo(50_000);
    }

    @Test
    void shouldLetASmallCommandPassAWindowThatIsUsedUp() {
        assertThat(takeAll("large", 2 * WINDOW)).isEqualTo(2 * WINDOW);

        assertThat(takeAll("small", Credits.SMALL_BYTES)).isEqualTo(Credits.SMALL_BYTES);
    }

    @Test
    void shouldNotKeepOthersWaitingForASenderThatIsStuck() {
        credits.take("stuck", 2 * WINDOW, WINDOW);
        assertThat(credits.take("other", WINDOW / 2, WINDOW)).isFalse();

        credits.onStuck("stuck");

        assertThat(credits.take("stuck", 1, WINDOW)).isFalse();
        assertThat(credits.grant(WINDOW)).containsExactly("other");
        credits.remove("other");
        credits.giveBack("stuck", 2 * WINDOW);
        assertThat(takeAll("other", 1_000)).isEqualTo(50_000);
    }

    @Test
    void shouldServeLargeCommandsInTurn() {
        credits.take("first", WINDOW, WINDOW);
        assertThat(credits.take("second", WINDOW, WINDOW)).isFalse();
        assertThat(credits.take("third", WINDOW, WINDOW)).isFalse();

        credits.giveBack("first", WINDOW);
        assertThat(credits.grant(WINDOW)).containsExactly("second");
        assertThat(credits.take("first", WINDOW, WINDOW)).isFalse();

        credits.withdraw("second");
        assertThat(credits.grant(WINDOW)).containsExactly("third");
        assertThat(credits.take("third", WINDOW, WINDOW)).isTrue();
        credits.giveBack("third", WINDOW);
        assertThat(credits.grant(WINDOW)).containsExactly("first");
    }
}
