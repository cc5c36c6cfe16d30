/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.annotation.InternalApi;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts and times what the clients of a node get: calls, handshakes of TLS, and the syncs that their writes wait for.
 * Callers pass only names from fixed sets, so that no client can make this grow. Safe from any thread.
 */
@InternalApi
public final class ServiceMeter {

    /** What became of a handshake. */
    public enum Handshake {
        ESTABLISHED,
        /** One side has refused the other. */
        FAILED,
        /** The client has left, or has fallen silent. */
        ABANDONED,
        /** It has waited too long for its turn. */
        OVERDUE
    }

    /** The calls of one name that have ended in one way. */
    public record Calls(String name, Outcome outcome) {}

    /**
     * A token for clients.
     *
     * @param position among the tokens of the file, from 1
     * @param lastUseMs since 1970; 0 if this node has not seen it in use
     */
    public record TokenUse(int position, String name, long lastUseMs) {}

    private final Map<Calls, LongAdder> calls = new ConcurrentHashMap<>();
    private final Map<String, Durations> timesByCall = new ConcurrentHashMap<>();
    private final Durations promptCalls = new Durations();
    private final Map<Integer, LongAdder> refusals = new ConcurrentHashMap<>();
    private final Map<Handshake, LongAdder> handshakes = new ConcurrentHashMap<>();
    private final Durations handshakeTimes = new Durations();
    private final Durations syncs = new Durations();
    private final Map<LocalCalls.Kind, Durations> localTimes = new EnumMap<>(LocalCalls.Kind.class);
    private final LocalCalls local =
            new LocalCalls(kind -> localTimes.computeIfAbsent(kind, _ -> new Durations())::recordShared);
    private volatile Supplier<List<TokenUse>> tokens = List::of;

    /** A call was answered. {@code mayWait} says that it is meant to wait for news, as a heartbeat is. */
    public void onCall(final String name, final Outcome outcome, final long tookNs, final boolean mayWait) {
        count(calls, new Calls(name, outcome));
        timesByCall.computeIfAbsent(name, absent -> new Durations()).recordShared(tookNs);
        if (!mayWait) {
            promptCalls.recordShared(tookNs);
        }
    }

    /** A request was refused with this status of HTTP, before any of its calls was made. */
    public void onRefused(final int status) {
        count(refusals, status);
    }

    /** A handshake is over. Only one that was established is timed. */
    public void onHandshake(final Handshake outcome, final long tookNs) {
        count(handshakes, outcome);
        if (outcome == Handshake.ESTABLISHED) {
            handshakeTimes.recordShared(tookNs);
        }
    }

    /** The file of a durable state was synced. */
    public void onSync(final long tookNs) {
        syncs.recordShared(tookNs);
    }

    /** Sets who knows the tokens. */
    public void readTokensFrom(final Supplier<List<TokenUse>> source) {
        tokens = source;
    }

    private static <K> void count(final Map<K, LongAdder> counters, final K key) {
        counters.computeIfAbsent(key, absent -> new LongAdder()).increment();
    }

    private static <K> Map<K, Long> sums(final Map<K, LongAdder> counters) {
        return counters.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().sum()));
    }

    /** The calls of the application on this node itself. */
    public LocalCalls local() {
        return local;
    }

    public Durations.Snapshot localTimes(final LocalCalls.Kind kind) {
        return localTimes.get(kind).snapshot();
    }

    /** The times of all local calls but those for locks, which are meant to wait. */
    public Durations.Snapshot promptLocalCalls() {
        return localTimes.keySet().stream()
                .filter(kind -> kind != LocalCalls.Kind.LOCK_ACQUIRE)
                .map(this::localTimes)
                .reduce(Durations.Snapshot::plus)
                .orElseThrow();
    }

    public Map<Calls, Long> calls() {
        return sums(calls);
    }

    public Map<String, Durations.Snapshot> timesByCall() {
        return timesByCall.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().snapshot()));
    }

    /** The times of all calls that are not meant to wait. */
    public Durations.Snapshot promptCalls() {
        return promptCalls.snapshot();
    }

    /** By their status. */
    public Map<Integer, Long> refusals() {
        return sums(refusals);
    }

    public Map<Handshake, Long> handshakes() {
        return sums(handshakes);
    }

    public Durations.Snapshot handshakeTimes() {
        return handshakeTimes.snapshot();
    }

    public Durations.Snapshot syncs() {
        return syncs.snapshot();
    }

    public List<TokenUse> tokens() {
        return tokens.get();
    }
}
