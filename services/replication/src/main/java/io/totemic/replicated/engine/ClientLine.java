/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A replica's end of the line to its {@link ReplicaClient}. Commands come in series, of which none may be executed
 * after an earlier one has failed. All that one step of the replica has to tell goes back in one message.
 */
final class ClientLine<S, R> {
    /** Keeps these requests apart from those that the replica numbers itself. */
    private static final long FIRST_REQUEST = 1L << 62;

    /** The answer to the call with this number. */
    record Answered<R>(long call, Answer<R> answer) {}

    record News<S, R>(Optional<Observation<S>> observation, List<Answered<R>> answers) {}

    private static final class Series {
        private long firstFailed = Long.MAX_VALUE;
    }

    private final Consumer<News<S, R>> client;
    private final OpenScopes scopes = new OpenScopes();
    private Optional<Observation<S>> observation = Optional.empty();
    private List<Answered<R>> answers = new ArrayList<>();
    private long series = -1;
    private long nextRequest = FIRST_REQUEST;
    private long requestOfCallZero;
    private int unanswered;
    private Series current = new Series();

    ClientLine(final Consumer<News<S, R>> client) {
        this.client = client;
    }

    /**
     * Returns the number of the request for this call. A repeated call gets a new number, because replicas tell their
     * histories apart by these numbers. A series begins only when all calls of the last one are answered.
     */
    long add(final long ofSeries, final long call) {
        if (series != ofSeries) {
            series = ofSeries;
            requestOfCallZero = nextRequest - call;
            current = new Series();
        }
        unanswered++;
        nextRequest = requestOfCallZero + call + 1;
        return requestOfCallZero + call;
    }

    static boolean isOfClient(final long request) {
        return request >= FIRST_REQUEST;
    }

    OpenScopes scopes() {
        return scopes;
    }

    boolean isBroken() {
        return current.firstFailed != Long.MAX_VALUE;
    }

    /** Tells at any later time whether one of the commands so far in this series has failed, and may be sent again. */
    BooleanSupplier watchSeries() {
        final Series watched = current;
        final long end = nextRequest;
        return () -> watched.firstFailed < end;
    }

    boolean hasUnanswered() {
        return unanswered > 0;
    }

    void answer(final long request, final Answer<R> answer) {
        unanswered--;
        scopes.remove(request);
        if (!isFinal(answer)) {
            current.firstFailed = Math.min(current.firstFailed, request);
        }
        answers.add(new Answered<>(request - requestOfCallZero, answer));
    }

    /** Whether it is useless to repeat a command with this answer. */
    static boolean isFinal(final Answer<?> answer) {
        return answer instanceof Done<?> || answer instanceof Refused<?>;
    }

    void show(final Observation<S> next) {
        if (observation.isPresent()) {
            flush();
        }
        observation = Optional.of(next);
    }

    void flush() {
        if (observation.isPresent() || !answers.isEmpty()) {
            client.accept(new News<>(observation, answers));
            observation = Optional.empty();
            answers = new ArrayList<>();
        }
    }
}
