/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** One server in virtual time, whose answers a test decides. Calls and answers pass through JSON. */
final class PlayedNode implements Transport {

    private static final WireJson CALLS = new WireJson(List.of());

    private record Timer(long dueNs, long number, Runnable task) {}

    /** All calls but heartbeats, as they have arrived. */
    final List<Call> received = new ArrayList<>();

    /** Gives null for a call whose connection breaks. */
    Function<Call, Answer> answers = call -> new Answer.Done();

    /** The lines that have been made, and those of them that are not abandoned. */
    int lines;

    int openLines;

    /** The last heartbeat, and the consumers that the answers to heartbeats list. */
    SessionCall.Heartbeat heartbeat;

    List<Long> due;

    /** What else the answers to heartbeats say. */
    List<Answer.Lock> leases = List.of();

    Boolean overloaded;
    boolean isServing = true;

    /** The calls that the node takes, and never answers. */
    Predicate<Call> isStuck = call -> false;

    /** Null for a node whose ring has no sessions that outlive their node. */
    Boolean resumable = true;

    /** Whether {@link #answers} decides about sessions too. */
    boolean isFull;

    int version;

    /** Whether the next heartbeat finds that the node does not have the session. */
    boolean lacksSession;

    private final TreeSet<Timer> timers =
            new TreeSet<>(Comparator.comparingLong(Timer::dueNs).thenComparingLong(Timer::number));
    private long nowNs;
    private long lastTimer;
    private long lastStatus;

    PlayedNode(final int version) {
        this.version = version;
    }

    void runFor(final Duration time) {
        final long endNs = nowNs + time.toNanos();
        while (!timers.isEmpty() && timers.first().dueNs <= endNs) {
            final Timer next = timers.pollFirst();
            nowNs = next.dueNs;
            next.task.run();
        }
        nowNs = endNs;
    }

    <T> List<T> received(final Class<T> type) {
        return received.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Response> onResponse) {
        if (calls.stream().anyMatch(isStuck)) {
            received.addAll(calls);
            return () -> {};
        }
        final long delayMs = calls.get(0) instanceof SessionCall.Heartbeat ? 500 : 10;
        return schedule(TimeUnit.MILLISECONDS.toNanos(delayMs), () -> onResponse.accept(respond(calls)));
    }

    @Override
    public Line lineTo(final int server) {
        lines++;
        openLines++;
        return new Line() {
            @Override
            public Runnable send(final List<Call> calls, final Consumer<Response> onResponse) {
                return PlayedNode.this.send(server, calls, onResponse);
            }

            @Override
            public void abandon() {
                openLines--;
            }
        };
    }

    private Response respond(final List<Call> calls) {
        if (version == 1 && calls.get(0) instanceof SessionCall.OpenSession) {
            return new Failed(Failure.MALFORMED, "HTTP 400: /0/version: this field is unknown");
        }
        try {
            final List<Answer> all = CALLS.decodeCalls(WireJson.encodeCalls(calls)).stream()
                    .map(this::answer)
                    .toList();
            return all.contains(null)
                    ? new Failed(Failure.UNKNOWN, "broken")
                    : new Answered(WireJson.decodeAnswers(WireJson.encodeAnswers(all, Forms.RAW), calls.size()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Answer answer(final Call call) {
        if (call instanceof SessionCall.Heartbeat && lacksSession) {
            lacksSession = false;
            return Answer.SessionEnded.HERE;
        }
        if (call instanceof SessionCall.Heartbeat beat) {
            heartbeat = beat;
            return new Answer.Status(
                    ++lastStatus, isServing, false, leases, List.of(), List.of(), null, null, due, overloaded, null);
        }
        received.add(call);
        return call instanceof SessionCall.OpenSession && !isFull
                ? new Answer.SessionOpened("s", 1, 10_000, version, resumable, null)
                : answers.apply(call);
    }

    @Override
    public List<String> servers() {
        return List.of("played");
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public Runnable schedule(final long delayNs, final Runnable task) {
        final Timer timer = new Timer(nowNs + delayNs, ++lastTimer, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public Executor callbacks() {
        return task -> schedule(0, task);
    }

    @Override
    public void close() {}
}
