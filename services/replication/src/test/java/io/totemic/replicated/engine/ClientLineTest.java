/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClientLineTest {
    private final List<ClientLine.News<String, String>> told = new ArrayList<>();
    private final ClientLine<String, String> line = new ClientLine<>(told::add);

    @Test
    void shouldTellAViewAndItsAnswersInOneMessage() {
        final var view = new ReplicatedStateMachine.View<>("ab", Place.NONE, Role.SERVING, null, null);
        line.answer(line.add(0, 7), new Done<>("a", Place.NONE));
        line.answer(line.add(0, 9), new Done<>("b", Place.NONE));
        line.show(new Observation<>(view, false, false, Optional.empty(), Level.CURRENT, 0, 0, 0, 0, Place.NONE));
        line.flush();
        line.flush();

        assertThat(told).hasSize(1);
        assertThat(told.get(0).observation().orElseThrow().view()).isEqualTo(view);
        assertThat(told.get(0).answers()).extracting(ClientLine.Answered::call).containsExactly(7L, 9L);
    }

    @Test
    void shouldBreakASeriesAtItsFirstFailureAndNumberARepetitionAnew() {
        final long first = line.add(0, 1);
        final long second = line.add(0, 2);
        line.answer(first, new TryAgain<>());
        assertThat(line.isBroken()).isTrue();
        assertThat(line.hasUnanswered()).isTrue();
        line.answer(second, new TryAgain<>());
        assertThat(line.hasUnanswered()).isFalse();

        assertThat(line.add(1, 1)).isGreaterThan(second);
        assertThat(line.isBroken()).isFalse();
    }
}
