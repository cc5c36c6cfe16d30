/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.examination.Finding.Weight;
import io.totemic.daemon.examination.HostMemory.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryExaminationTest {

    private static Finding findingOf(final MemoryExamination examination) {
        final List<Finding> found = new ArrayList<>();
        examination.examine(found::add);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    # limit | of host | service | buffers | heap | origin | heap then | weight | words
                    256   | false | false | 31  | 256  | DEFAULT | 128  | REFUSAL | 256 MiB, but the node needs 384
                    384   | false | false | 31  | 320  | DEFAULT | 128  | NOTE    | smaller than its default
                    513   | false | false | 57  | 320  | DEFAULT | 256  | NOTE    | 256 for its heap
                    512   | false | false | 31  | 256  | FITTED  | 256  | NOTE    | 256 for its heap
                    512   | false | false | 114 | 320  | DEFAULT | 192  | NOTE    | 128 for network buffers
                    512   | false | true  | 31  | 320  | DEFAULT | 128  | NOTE    | 320 for the JVM of a service
                    512   | true  | false | 31  | 320  | DEFAULT | 192  | NOTE    | This host has 512 MiB
                    576   | false | false | 31  | 320  | DEFAULT | 320  | FINE    | needs 576 MiB
                    64000 | true  | true  | 31  | 320  | DEFAULT | 320  | FINE    | needs 768 MiB
                    1280  | false | false | 31  | 1024 | GIVEN   | 1024 | FINE    | needs 1280 MiB
                    1024  | false | false | 31  | 1024 | GIVEN   | 1024 | REFUSAL | or a heap of at most -Xmx768m
                    1024  | false | false | 31  | 64   | GIVEN   | 64   | REFUSAL | needs 128 MiB or more
                    """)
    void shouldFitTheDefaultHeapOrSayWhatItNeeds(
            final long limit,
            final boolean isOfHost,
            final boolean isService,
            final long buffers,
            final long heap,
            final Origin origin,
            final long heapThen,
            final Weight weight,
            final String words) {
        final MemoryExamination examination = new MemoryExamination(
                new HostMemory(limit, isOfHost, OptionalLong.empty(), heap, origin), buffers, isService);

        assertThat(examination.heapMib()).isEqualTo(heapThen);
        assertThat(findingOf(examination).weight()).isEqualTo(weight);
        assertThat(findingOf(examination).sentence()).contains(words);
    }

    @Test
    void shouldWarnIfOtherProgramsHaveTheMemory() {
        final HostMemory memory = new HostMemory(8192, true, OptionalLong.of(300), 320, Origin.DEFAULT);

        assertThat(findingOf(new MemoryExamination(memory, 31, false)).weight()).isEqualTo(Weight.WARNING);
    }
}
