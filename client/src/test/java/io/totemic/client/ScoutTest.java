/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScoutTest {
    private static final StateName MAP = StateName.parse("map/stock");

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final Loop loop = new Loop(node);
    private final Session session = new Session(
            loop,
            0,
            node.lineTo(0),
            new Answer.SessionOpened("s", 1, 10_000, Call.VERSION, true, null),
            Optional::empty);
    private final List<String> moves = new ArrayList<>();
    private final Scout scout = new Scout(loop, session, (found, why) -> moves.add(why));

    private long looksFor(final StateName state) {
        return node.received(SessionCall.CheckStates.class).stream()
                .filter(call -> call.states().contains(state))
                .count();
    }

    /** Heartbeats name the states twice a second. All nodes lack them, so the scout finds no better one. */
    private void hinder(final Duration time, final StateName... states) {
        node.answers = call -> new Answer.Checked(1, List.of(), List.of(states), null);
        for (long ms = 0; ms < time.toMillis(); ms += 500) {
            scout.onHindered(List.of(states));
            node.runFor(Duration.ofMillis(500));
        }
    }

    @Test
    void shouldLookForATableInTimeWhileItLooksSeldomForAMap() {
        hinder(Duration.ofMinutes(1), MAP);
        // Each look asks the own node, and then the address three times.
        assertThat(looksFor(MAP) / 4).isBetween(12L, 16L);

        hinder(Duration.ofMillis(1_500), MAP, StateName.LOCKS);

        assertThat(looksFor(StateName.LOCKS)).isPositive();
    }

    @Test
    void shouldBeginAfreshOnAnotherNode() {
        hinder(Duration.ofMinutes(1), StateName.LOCKS);
        final long before = looksFor(StateName.LOCKS);

        scout.onPlaced();
        hinder(Duration.ofMillis(1_500), StateName.LOCKS);

        assertThat(looksFor(StateName.LOCKS)).isGreaterThan(before);
    }

    @Test
    void shouldNotLookForAStateThatItsNodeServesAgain() {
        scout.onHindered(List.of(StateName.LOCKS));
        node.runFor(Duration.ofMillis(500));
        scout.onHindered(List.of());
        node.runFor(Duration.ofSeconds(5));

        assertThat(node.received(SessionCall.CheckStates.class)).isEmpty();
    }

    @Test
    void shouldGoHomeOnlyWhenTheRingHasBeenCalmForAWhile() {
        node.answers = call -> new Answer.Checked(1, List.of(), List.of(), null);
        session.onPlaced(0, session.line, new Answer.SessionOpened("s", 2, 10_000, Call.VERSION, true, null));
        scout.onPlaced();
        for (int change = 0; change < 20; change++) {
            scout.pause();
            node.runFor(Duration.ofSeconds(5));
        }
        assertThat(node.received(SessionCall.CheckStates.class)).isEmpty();

        node.runFor(Duration.ofSeconds(70));
        assertThat(node.received(SessionCall.CheckStates.class)).isNotEmpty();
    }

    /** The own node lacks the map, and another serves it. Then the own node is asked again. */
    private void lookOnce(final Answer secondAnswer) {
        final Iterator<Answer> answers = Arrays.asList(
                        new Answer.Checked(1, List.of(), List.of(MAP), null),
                        new Answer.Checked(2, List.of(), List.of(), null),
                        secondAnswer)
                .iterator();
        node.answers = call -> answers.next();
        scout.onHindered(List.of(MAP));
        node.runFor(Duration.ofSeconds(5));
        assertThat(answers).isExhausted();
    }

    @Test
    void shouldMoveOnlyIfItsNodeSaysAgainThatItLacksTheState() {
        lookOnce(null);
        assertThat(moves).isEmpty();

        lookOnce(new Answer.Checked(1, List.of(), List.of(MAP), null));
        assertThat(moves).containsExactly("it does not serve map stock");
    }
}
