/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import org.junit.jupiter.api.Test;

class ShutdownVoteTest {

    private static final long ASKER = 1;
    private static final long FIRST = 2;
    private static final long SECOND = 3;
    private static final ShutdownEffect ENDS = new ShutdownEffect.Answer(ASKER, ShutdownAnswer.SHUTTING_DOWN);
    private static final ShutdownEffect REFUSED = new ShutdownEffect.Answer(ASKER, ShutdownAnswer.REFUSED);

    private final ShutdownVote vote = new ShutdownVote();
    private final Effects<ShutdownEffect> effects = new Effects<>();

    @Test
    void shouldEndTheNodeWhenThereIsNobodyToAsk() {
        vote.onVoter(ASKER, effects);
        vote.onRequest(ASKER, ShutdownKind.REQUEST, effects);

        assertThat(effects.asList()).containsExactly(ENDS, new ShutdownEffect.ShutDown());
        assertThat(vote.isOpen()).isFalse();
    }

    @Test
    void shouldAskTheOthersAndEndWhenNobodyIsAgainstIt() {
        ask(ShutdownKind.REQUEST);
        assertThat(vote.onOpinion(FIRST, true, effects)).isTrue();
        assertThat(effects.isEmpty()).isTrue();

        assertThat(vote.onOpinion(SECOND, true, effects)).isTrue();

        assertThat(effects.asList()).containsExactly(ENDS, new ShutdownEffect.ShutDown());
    }

    @Test
    void shouldNotEndWhenOneIsAgainstIt() {
        ask(ShutdownKind.REQUEST);
        vote.onOpinion(FIRST, false, effects);
        vote.onOpinion(SECOND, true, effects);

        assertThat(effects.asList()).containsExactly(REFUSED);
    }

    @Test
    void shouldEndRegardlessWhenAllHaveAnswered() {
        ask(ShutdownKind.REGARDLESS);
        vote.onOpinion(FIRST, false, effects);
        assertThat(effects.isEmpty()).isTrue();
        vote.onOpinion(SECOND, false, effects);

        assertThat(effects.asList()).containsExactly(ENDS, new ShutdownEffect.ShutDown());
    }

    @Test
    void shouldTakeSilenceForANoAndAGoodbyeForAYes() {
        ask(ShutdownKind.REQUEST);
        vote.onGone(FIRST, effects);
        assertThat(effects.isEmpty()).isTrue();

        vote.onTimeout(effects);

        assertThat(effects.asList())
                .containsExactly(new ShutdownEffect.Ask(SECOND, ShutdownKind.REQUEST, true), REFUSED);
    }

    @Test
    void shouldAskWhoComesMeanwhile() {
        ask(ShutdownKind.REQUEST);
        vote.onVoter(4, effects);

        assertThat(effects.asList()).containsExactly(new ShutdownEffect.Ask(4, ShutdownKind.REQUEST, false));
    }

    @Test
    void shouldForgetTheRequestOfAReplicaThatHasGone() {
        ask(ShutdownKind.REQUEST);
        vote.onGone(ASKER, effects);

        assertThat(vote.isOpen()).isFalse();
        assertThat(vote.onOpinion(FIRST, true, effects))
                .as("nobody asks any more")
                .isFalse();
        vote.onTimeout(effects);
        assertThat(effects.isEmpty()).isTrue();
    }

    @Test
    void shouldAskForOneAtATimeUnlessItIsImmediate() {
        ask(ShutdownKind.REQUEST);
        vote.onRequest(FIRST, ShutdownKind.REGARDLESS, effects);
        assertThat(effects.asList()).containsExactly(new ShutdownEffect.Answer(FIRST, ShutdownAnswer.ASKED_BEFORE));
        effects.clear();

        vote.onRequest(ASKER, ShutdownKind.IMMEDIATE, effects);

        assertThat(effects.asList()).containsExactly(ENDS, new ShutdownEffect.ShutDown());
    }

    private void ask(final ShutdownKind kind) {
        vote.onVoter(FIRST, effects);
        vote.onVoter(SECOND, effects);
        vote.onRequest(ASKER, kind, effects);
        assertThat(effects.asList())
                .containsExactly(
                        new ShutdownEffect.Ask(FIRST, kind, false), new ShutdownEffect.Ask(SECOND, kind, false));
        effects.clear();
    }
}
