/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ProgressTest {

    private static String printed(final boolean isTerminal, final int seconds) {
        final StringWriter text = new StringWriter();
        final AtomicLong nowNs = new AtomicLong();
        try (Progress progress = new Progress(new PrintWriter(text), isTerminal, "Checked", nowNs::get)) {
            progress.expect(700_000_000);
            for (int half = 0; half < 2 * seconds + 1; half++) {
                nowNs.addAndGet(500_000_000);
                progress.add(50_000_000);
            }
        }
        return text.toString();
    }

    @Test
    void shouldPrintALineNowAndThenIntoAFile() {
        assertThat(printed(false, 0)).isEmpty();
        assertThat(printed(false, 6).lines())
                .containsExactly("Checked 100 of 700 MB, 100 MB/s", "Checked 600 of 700 MB, 100 MB/s");
    }

    @Test
    void shouldKeepToOneLineOnATerminal() {
        assertThat(printed(true, 2))
                .startsWith("\rChecked 100 of")
                .contains("\rChecked 250 of")
                .containsOnlyOnce("\n");
    }
}
