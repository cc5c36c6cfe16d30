/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Invariants;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.engine.core.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The clients of one replica, and the state that they may see. If the state is durable, that lags behind the state of
 * the replica: neither an answer nor a view shows what a power failure could still undo.
 */
final class Clients<S, R> {

    /** About the memory that a waiting step needs beside its command. */
    private static final int STEP_BYTES = 128;

    /** Beyond so many waiting steps, only one in so many keeps its state: a machine may copy it for each command. */
    private static final int STEPS_WITH_STATE = 256;

    /** A state or null, and the request of this replica that is answered there, or 0. */
    private record Step<S, R>(S state, Version version, long request, R result, int bytes) {}

    private final ClientLine<S, R> line;
    /** The commands that actors have sent straight to the replica. */
    private final Map<Long, Consumer<Answer<R>>> executing = new TreeMap<>();

    private final Map<Long, Consumer<Answer<S>>> reading = new HashMap<>();
    private final ArrayDeque<Step<S, R>> unconfirmed = new ArrayDeque<>();
    private final List<Runnable> replies = new ArrayList<>();
    private long unconfirmedBytes;
    private boolean isDurable;
    private boolean hasShown;
    private S state;
    private Version version;

    Clients(final S state, final Version version, final ClientLine<S, R> line) {
        this.line = line;
        this.state = state;
        this.version = version;
    }

    S state() {
        return state;
    }

    Place place() {
        return version.place();
    }

    Version version() {
        return version;
    }

    /** Whether clients see another step than at the last call. */
    boolean takeChange() {
        final boolean hasChanged = hasShown;
        hasShown = false;
        return hasChanged;
    }

    /** How much waits for the disks. */
    long unconfirmedBytes() {
        return unconfirmedBytes;
    }

    boolean isDurable() {
        return isDurable;
    }

    /** Clients see this in place of a state that is not theirs. */
    void hide(final S initial) {
        state = initial;
        version = Version.UNKNOWN;
    }

    /** From now on, steps wait for {@link #confirm}. */
    void becomeDurable() {
        isDurable = true;
    }

    ClientLine<S, R> line() {
        return line;
    }

    void addCommand(final long request, final Consumer<Answer<R>> client) {
        executing.put(request, client);
    }

    void addRead(final long request, final Consumer<Answer<S>> client) {
        reading.put(request, client);
    }

    /** An entry was applied. {@code request} is to be answered with {@code result}, unless it is 0. */
    void onApplied(final S next, final Version at, final long request, final R result, final int commandBytes) {
        final Step<S, R> step = new Step<>(next, at, request, result, STEP_BYTES + commandBytes);
        if (isDurable) {
            thinOut();
            unconfirmed.addLast(step);
            unconfirmedBytes += step.bytes;
        } else {
            show(step);
        }
    }

    private void thinOut() {
        final Step<S, R> last = unconfirmed.peekLast();
        if (unconfirmed.size() > STEPS_WITH_STATE
                && last.version.index() % STEPS_WITH_STATE != 0
                && !reading.containsKey(last.request)) {
            unconfirmed.removeLast();
            unconfirmed.addLast(new Step<>(null, last.version, last.request, last.result, last.bytes));
        }
    }

    /** A read has its place after the last entry. */
    void onRead(final long request) {
        final Step<S, R> last = unconfirmed.peekLast();
        if (last == null) {
            reply(reading.remove(request), new Done<>(state, place()));
        } else {
            onApplied(last.state, last.version, request, null, 0);
        }
    }

    /** Shows the last state that is kept at or before this index, and answers up to there. */
    void confirm(final long index) {
        int confirmed = 0;
        int shown = 0;
        for (final Step<S, R> step : unconfirmed) {
            if (step.version.index() > index) {
                break;
            }
            confirmed++;
            shown = step.state == null ? shown : confirmed;
        }
        for (; shown > 0; shown--) {
            final Step<S, R> step = unconfirmed.removeFirst();
            unconfirmedBytes -= step.bytes;
            show(step);
        }
    }

    private void show(final Step<S, R> step) {
        state = step.state;
        hasShown = true;
        version = step.version;
        final Place place = place();
        answer(step.request, new Done<>(step.result, place), new Done<>(state, place));
    }

    /** Gives up all steps that wait. */
    void abandon(final Answer<S> toReads) {
        unconfirmed.forEach(step -> answer(step.request, new Unknown<>(), toReads));
        unconfirmed.clear();
        unconfirmedBytes = 0;
    }

    /** The replica has ended. A {@link ReplicaClient} gives up its calls itself when it hears of that. */
    void end(final String reason) {
        executing.values().forEach(client -> reply(client, new Unknown<>(reason)));
        executing.clear();
        new TreeMap<>(reading).values().forEach(client -> reply(client, new ReplicatedStateMachine.Refused<>(reason)));

        reading.clear();
        unconfirmed.clear();
    }

    /** Answers a request according to its kind, unless it is 0. */
    void answer(final long request, final Answer<R> toCommand, final Answer<S> toRead) {
        if (request == 0) {
            return;
        }
        final Consumer<Answer<S>> reader = reading.remove(request);
        if (reader == null) {
            answerCommand(request, toCommand);
        } else {
            reply(reader, toRead);
        }
    }

    void answerCommand(final long request, final Answer<R> answer) {
        if (ClientLine.isOfClient(request)) {
            line.answer(request, answer);
        } else {
            reply(executing.remove(request), answer);
        }
    }

    private <T> void reply(final Consumer<Answer<T>> client, final Answer<T> answer) {
        if (answer instanceof Done<T> done) {
            Invariants.check(
                    done.place().equals(place()),
                    "an answer shows %s, but clients may see only %s",
                    done.place(),
                    version);
        }
        replies.add(() -> client.accept(answer));
    }

    /** Sends the answers. They wait for this call, so that a view that shows a command can go before its answer. */
    void sendReplies() {
        line.flush();
        replies.forEach(Runnable::run);
        replies.clear();
    }
}
