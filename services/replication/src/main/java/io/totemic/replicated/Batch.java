/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.replicated.ReplicatedStateMachine.Answer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/** Commands that came to a replica together. Those that are answered in one step go back together. */
final class Batch<R> {

    /** The answer to the command with this index in its batch. */
    record Answered<R>(int index, Answer<R> answer) {}

    private final Series series;
    private final Consumer<List<Answered<R>>> client;
    private final BitSet open = new BitSet();
    private List<Answered<R>> unsent = new ArrayList<>();

    Batch(final Series series, final int commands, final Consumer<List<Answered<R>>> client) {
        this.series = series;
        this.client = client;
        open.set(0, commands);
        series.onAdded(commands);
    }

    /** For one command that depends on no other. */
    static <R> Batch<R> ofOne(final Consumer<Answer<R>> client) {
        return new Batch<>(new Series(), 1, answers -> client.accept(answers.get(0).answer));
    }

    /** The index of the first command without an answer; -1 if there is none. */
    int firstOpen() {
        return open.nextSetBit(0);
    }

    /** Returns whether this is the first answer that waits for {@link #send}. */
    boolean answer(final int index, final Answer<R> answer) {
        open.clear(index);
        series.onAnswered(answer);
        unsent.add(new Answered<>(index, answer));
        return unsent.size() == 1;
    }

    void send() {
        final List<Answered<R>> answers = unsent;
        unsent = new ArrayList<>();
        client.accept(answers);
    }
}
