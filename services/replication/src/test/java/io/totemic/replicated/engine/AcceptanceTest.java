/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AcceptanceTest {
    private static final SentInOrder ACCEPTED = new SentInOrder(1, null);

    private final List<SendResult> told = new ArrayList<>();
    private final Acceptance acceptance = new Acceptance(told::add);

    @BeforeEach
    void handOver() {
        acceptance.onHandedOver();
    }

    @Test
    void shouldNotWakeAReplicaThatHasNothingMoreToSend() {
        assertThat(acceptance.take()).isFalse();

        acceptance.onSent(ACCEPTED);

        assertThat(told).isEmpty();
        assertThat(acceptance.take()).isTrue();
        assertThat(acceptance.take()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellAReplicaThatHasMoreToSendOnce(final boolean isAcceptedFirst) {
        if (!isAcceptedFirst) {
            acceptance.await();
        }
        acceptance.onSent(ACCEPTED);
        acceptance.await();
        acceptance.await();

        assertThat(told).containsExactly(SendResult.Accepted.INSTANCE);
        assertThat(acceptance.take()).isFalse();
    }

    @Test
    void shouldTellOfARefusalAtOnce() {
        acceptance.onSent(new SentInOrder(0, SendResult.TryAgain.INSTANCE));

        assertThat(told).containsExactly(SendResult.TryAgain.INSTANCE);
        assertThat(acceptance.take()).isFalse();
    }
}
