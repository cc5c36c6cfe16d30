/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.member.CountHistory.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CountHistoryTest {

    private final List<Entry> entries = new ArrayList<>();

    private void done(final long number, final long askedNs, final long answeredNs) {
        entries.add(new Entry("Done", number, askedNs, answeredNs));
    }

    private CountHistory history() {
        return new CountHistory(entries.stream());
    }

    @Test
    void shouldAcceptNumbersOfCommandsThatOverlapInAnyOrder() {
        done(1, 10, 40);
        done(3, 15, 30);
        done(2, 20, 50);
        done(4, 51, 60);

        assertThat(history().mistakes()).isEmpty();
        assertThat(history().greatest()).isEqualTo(4);
    }

    @Test
    void shouldFindANumberThatWasCountedTwice() {
        done(7, 10, 20);
        done(7, 12, 18);

        assertThat(history().mistakes()).containsExactly("7 was counted twice");
    }

    @Test
    void shouldFindACounterThatWentBackBetweenTwoProcesses() {
        done(7, 10, 20);
        done(8, 11, 40);
        done(6, 21, 30);

        assertThat(history().mistakes()).containsExactly("6 was counted after 7");
    }

    @Test
    void shouldCountOnlyWhatIsDone() {
        done(1, 10, 20);
        entries.add(new Entry("Unknown", 0, 21, 30));

        assertThat(history().doneCount()).isEqualTo(1);
        assertThat(history().kinds()).containsEntry("Unknown", 1L);
        assertThat(history().mistakes()).isEmpty();
    }

    @Test
    void shouldFindTimesInWhichNobodyWasServed() {
        done(1, 10, 20);
        done(3, 30, 130);
        done(2, 25, 30);

        assertThat(history().silencesLongerThan(50)).isEqualTo(List.of(new CountHistory.Silence(30, 130)));
    }

    @Test
    void shouldReadWhatWasWritten(@TempDir final Path directory) throws IOException {
        final Path file =
                Files.writeString(directory.resolve("answers"), new Entry("Done", 12, 345, 678).line() + "\n");

        assertThat(CountHistory.read(List.of(file)).greatest()).isEqualTo(12);
    }
}
