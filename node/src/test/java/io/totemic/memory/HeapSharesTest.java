/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeapSharesTest {

    /** The manual asks for a heap of 256 MiB at least, of which a collector may keep a thirtieth for itself. */
    @ParameterizedTest
    @ValueSource(longs = {247, 256, 320, 1_024, 65_536})
    void shouldAddUpToLessThanTheHeap(final long mebibytes) {
        final HeapShares shares = HeapShares.of(mebibytes << 20);

        assertThat(shares.total()).isLessThan(shares.heap());
        assertThat(shares.copies()).isGreaterThanOrEqualTo(shares.state());
    }

    @Test
    void shouldNameEachShare() {
        assertThat(HeapShares.of(256 << 20).sentence())
                .isEqualTo("The node may use 248 MiB of a heap of 256 MiB: state 64 MiB, copies of state 64 MiB,"
                        + " clients 64 MiB, pending calls 32 MiB, backlogs 16 MiB, windows 8 MiB");
    }
}
