/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When the longest promise is written. */
final class LongestPromiseTest {

    @Test
    void shouldWriteALongerTimeBeforeItIsPromised() {
        final LongestPromise longest = new LongestPromise(10, 50, 100);

        assertThat(longest.writeAtNs()).isEqualTo(100);
        assertThat(longest.beginWrite()).isEqualTo(50);
        assertThat(longest.isStored()).isFalse();
        longest.onWritten();
        assertThat(longest.isStored()).isTrue();
    }

    @Test
    void shouldKeepALongerTimeUntilItsPromisesHaveEnded() {
        final LongestPromise longest = new LongestPromise(50, 10, 100);

        assertThat(longest.isStored()).isTrue();
        assertThat(longest.writeAtNs()).isEqualTo(150);
    }

    @Test
    void shouldNotRelyOnATimeThatIsBeingOverwritten() {
        final LongestPromise longest = new LongestPromise(50, 10, 100);
        longest.beginWrite();
        longest.onConsensus(50, 160);

        assertThat(longest.isStored()).isFalse();
        longest.onWritten();
        assertThat(longest.writeAtNs()).isEqualTo(160);
    }
}
