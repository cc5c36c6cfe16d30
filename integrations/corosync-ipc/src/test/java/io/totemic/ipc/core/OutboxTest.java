/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final byte[] FIRST = {1};
    private static final byte[] SECOND = {2};

    private final Outbox outbox = new Outbox();

    @Test
    void shouldSendBatchesWithoutWaitingOrAskingForReceipts() {
        outbox.add(FIRST);
        assertThat(outbox.next(false)).isEqualTo(new Outbox.Batch(List.of(FIRST), 0));
        outbox.add(SECOND);
        assertThat(outbox.next(false)).isEqualTo(new Outbox.Batch(List.of(SECOND), 0));
        assertThat(outbox.next(false)).isNull();
    }

    @Test
    void shouldAskOnceForAReceiptBeforeTheClientLeaves() {
        outbox.add(FIRST);
        outbox.next(false);

        final Outbox.Batch last = outbox.next(true);

        assertThat(outbox.next(true)).isNull();
        assertThat(outbox.isEmpty()).isFalse();
        outbox.onReceipt(last.receiptBytes());
        assertThat(outbox.isEmpty()).isTrue();
    }

    @Test
    void shouldBoundEvenEmptyMessages() {
        for (int i = 0; i < Outbox.CREDIT_BYTES / Outbox.MESSAGE_BYTES; i++) {
            assertThat(outbox.isFull()).isFalse();
            outbox.add(new byte[0]);
        }
        assertThat(outbox.isFull()).isTrue();

        outbox.onReceipt(outbox.next(false).receiptBytes());

        assertThat(outbox.isEmpty()).isTrue();
    }

    @Test
    void shouldCountAReceiptThatComesAfterAnEviction() {
        outbox.add(FIRST);
        final Outbox.Batch batch = outbox.next(true);
        outbox.add(SECOND);

        outbox.clear();
        outbox.onReceipt(batch.receiptBytes());

        assertThat(outbox.next(true)).isNull();
        assertThat(outbox.isEmpty()).isTrue();
    }
}
