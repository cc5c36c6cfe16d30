/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private static final byte[] FIRST = {1};
    private static final byte[] SECOND = {2};

    private final Outbox outbox = new Outbox();

    @Test
    void shouldSendWhatGathersWhileABatchIsOnItsWay() {
        outbox.add(FIRST);
        assertThat(outbox.next()).containsExactly(FIRST);
        outbox.add(SECOND);
        assertThat(outbox.next()).isNull();

        outbox.onSent(new SentInOrder(1, null));

        assertThat(outbox.next()).containsExactly(SECOND);
    }

    @Test
    void shouldSendRefusedMessagesAgainWhenThereIsCapacity() {
        outbox.add(FIRST);
        outbox.add(SECOND);
        outbox.next();
        outbox.onSent(new SentInOrder(1, SendResult.TryAgain.INSTANCE));
        assertThat(outbox.next()).isNull();

        outbox.onOpen();

        assertThat(outbox.next()).containsExactly(SECOND);
    }

    @Test
    void shouldForgetWhatIsRefusedForGood() {
        outbox.add(FIRST);
        outbox.add(SECOND);
        outbox.next();

        outbox.onSent(new SentInOrder(0, SendResult.NotMember.INSTANCE));

        assertThat(outbox.next()).containsExactly(SECOND);
    }

    @Test
    void shouldLeaveTheRestWithTheClientWhenMuchWaits() {
        assertThat(outbox.isFull()).isFalse();
        outbox.add(new byte[1024 * 1024]);
        assertThat(outbox.isFull()).isTrue();

        outbox.next();
        outbox.onSent(new SentInOrder(1, null));

        assertThat(outbox.isFull()).isFalse();
        assertThat(outbox.isEmpty()).isTrue();
    }
}
