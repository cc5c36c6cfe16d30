/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.Place;
import java.util.Collections;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/**
 * The answers that clients may not have received yet. A command that is repeated is answered from here instead of being
 * executed again.
 *
 * <p>Immutable. If there are too many clients, those that were heard from least recently are forgotten.
 *
 * @param sessions by the place at which a client registered, which is unique
 * @param commands number of registrations and executed commands so far
 * @param <R> type of the answers
 */
record Sessions<R>(TreePMap<Place, Session<R>> sessions, long commands) {

    /** Maximum number of clients that are remembered. */
    static final int CLIENTS_MAX = 1_000;

    /**
     * The answers to one client.
     *
     * @param heardAt value of {@code commands} when the client was last heard from
     * @param answers by the numbers of its commands, without those that the client has received
     */
    record Session<R>(long heardAt, Answers<R> answers) {}

    /** Without clients. */
    static <R> Sessions<R> none() {
        return new Sessions<>(TreePMap.empty(), 0);
    }

    /** A copy with one more client. */
    Sessions<R> begin(final Place client) {
        return with(client, Answers.of(TreePMap.empty()));
    }

    /** A copy in which each answer is replaced. */
    Sessions<R> withEach(final UnaryOperator<R> change) {
        final TreeMap<Place, Session<R>> changed = new TreeMap<>();
        sessions.forEach((client, session) -> {
            final TreeMap<Long, R> answers = new TreeMap<>(session.answers().toMap());
            answers.replaceAll((number, answer) -> change.apply(answer));
            changed.put(client, new Session<>(session.heardAt(), Answers.of(TreePMap.from(answers))));
        });
        return new Sessions<>(TreePMap.from(changed), commands);
    }

    /** Whether the client is remembered. */
    boolean hasClient(final Place client) {
        return sessions.containsKey(client);
    }

    /** The answer to this command of the client; null if it was not executed, or if that has been forgotten. */
    R answerTo(final Place client, final long number) {
        final Session<R> session = sessions.get(client);
        return session == null ? null : session.answers().get(number);
    }

    /**
     * A copy with one more answer.
     *
     * @param heardBelow the client has received the answers to its commands with smaller numbers
     */
    Sessions<R> with(final Place client, final long number, final long heardBelow, final R answer) {
        final Session<R> before = sessions.get(client);
        final Answers<R> answers = before == null ? Answers.of(TreePMap.empty()) : before.answers();
        return with(client, answers.with(number, heardBelow, answer));
    }

    private Sessions<R> with(final Place client, final Answers<R> answers) {
        TreePMap<Place, Session<R>> all = sessions.plus(client, new Session<>(commands + 1, answers));
        if (all.size() > CLIENTS_MAX) {
            all = all.minus(Collections.min(
                            all.entrySet(),
                            Comparator.comparingLong(entry -> entry.getValue().heardAt()))
                    .getKey());
        }
        return new Sessions<>(all, commands + 1);
    }
}
