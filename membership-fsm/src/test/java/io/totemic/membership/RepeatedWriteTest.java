/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

final class RepeatedWriteTest {
    private final Queue<Runnable> now = new ArrayDeque<>();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final RepeatedWrite writes =
            new RepeatedWrite("file", new WriteExecutors(now::add, later::add), NOPLogger.NOP_LOGGER);
    private final List<Integer> written = new ArrayList<>();
    private boolean isFull;

    private void submit(final int content) {
        writes.submit(() -> {
            if (isFull) {
                throw new IOException("No space left on device");
            }
            written.add(content);
        });
    }

    @Test
    void shouldRepeatAFailedWriteUntilItWorks() {
        isFull = true;
        submit(1);
        now.remove().run();
        later.remove().run();

        isFull = false;
        later.remove().run();

        assertThat(written).containsExactly(1);
        assertThat(later).isEmpty();
    }

    @Test
    void shouldNotRepeatAWriteThatALaterOneHasReplaced() {
        isFull = true;
        submit(1);
        now.remove().run();

        isFull = false;
        submit(2);
        now.remove().run();
        later.remove().run();

        assertThat(written).containsExactly(2);
    }

    @Test
    void shouldTakeOneThreadWhileAWriteHangs() {
        writes.submit(() -> {
            submit(2);
            submit(3);
            assertThat(now).isEmpty();
        });

        now.remove().run();
        now.remove().run();

        assertThat(written).containsExactly(3);
        assertThat(now).isEmpty();
    }
}
