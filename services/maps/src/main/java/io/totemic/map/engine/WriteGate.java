/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EncodedWrites;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.core.Claim;
import io.totemic.map.engine.MapSignal.GateDue;
import io.totemic.replicated.engine.Patience;
import io.totemic.replicated.engine.ReplicaClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Holds a write of this node back while a function has claimed one of its keys, or until this node has seen the entries
 * that it replaces. Calls that must not overtake that write wait behind it. Usually nothing waits here.
 */
final class WriteGate<K, V> {
    /** A call that goes through the gate. */
    interface Passage {
        /** Sends the call, which runs {@code onAnswered} at its end. Returns what ends its patience. */
        Runnable start(Runnable onAnswered);
    }

    private final class Held {
        private final long number = ++lastNumber;
        private final Passage passage;
        private final boolean isBlocking;
        private final long bytes;

        /** Later claims do not count, so writes cannot starve either. */
        private final List<Claim> ahead = new ArrayList<>(0);

        private boolean lacksView;

        /** The session of the client that writes; 0 for other calls. */
        private long session;

        /** Null until the call is sent. */
        private Runnable expiry;

        private Held(final Passage passage, final boolean isBlocking, final long bytes) {
            this.passage = passage;
            this.isBlocking = isBlocking;
            this.bytes = bytes;
        }

        private boolean givesWay() {
            ahead.removeIf(claim -> !turns.isInLine(claim));
            return !ahead.isEmpty();
        }

        private void start() {
            if (expiry == null) {
                expiry = () -> {};
                queue.remove(number);
                aside.remove(number);
                giving.remove(number);
                heldBytes -= bytes;
                heldOfSessions.computeIfPresent(session, (same, count) -> count == 1 ? null : count - 1);
                expiry = passage.start(() -> unanswered.remove(number));
            }
        }

        /** A call that ends as soon as it has begun is never sent. */
        private void expire() {
            start();
            expiry.run();
        }
    }

    private final Turns<K, V> turns;
    private final SharedReads<K, V> reads;
    private final TreeMap<Long, Held> queue = new TreeMap<>();

    /** Blocking calls that give way. Their threads make no later calls, so no call needs to wait behind them. */
    private final TreeMap<Long, Held> aside = new TreeMap<>();

    private final TreeMap<Long, Held> giving = new TreeMap<>();
    private final TreeMap<Long, Held> unanswered = new TreeMap<>();
    private final Map<Long, Integer> heldOfSessions = new HashMap<>();
    private final Patience<Command<K, V>> patience;

    /** A call gives way for half of its time at most. */
    private final Patience<Command<K, V>> courtesy;

    private long lastNumber;
    private long heldBytes;

    WriteGate(
            final TimerScheduler<Command<K, V>> timers,
            final Duration timeout,
            final Turns<K, V> turns,
            final SharedReads<K, V> reads) {
        this.turns = turns;
        this.reads = reads;
        patience = new Patience<>(timers, timeout, due -> new GateDue<>(due, true), unanswered.navigableKeySet());
        courtesy = new Patience<>(
                timers, timeout.dividedBy(2), due -> new GateDue<>(due, false), giving.navigableKeySet());
    }

    /** Starts a call after the writes that came before it. Returns what ends its patience. */
    Runnable follow(final Passage passage) {
        return queue.isEmpty() ? passage.start(() -> {}) : hold(new Held(passage, false, 0));
    }

    /** The same for a call that only needs to follow the writes of this session. */
    Runnable followWritesOf(final long session, final Passage passage) {
        return holdsWriteOf(session) ? follow(passage) : passage.start(() -> {});
    }

    boolean holdsWriteOf(final long session) {
        return heldOfSessions.containsKey(session);
    }

    /**
     * Like {@link #follow}, for a write.
     *
     * @param onView empty unless it must see all writes that were answered before, to find the unknown fields of
     *     its entries
     */
    Runnable pass(
            final EncodedWrites writes,
            final boolean isBlocking,
            final Optional<Consumer<ReadReply<K, V>>> onView,
            final Passage passage) {
        if (queue.isEmpty() && turns.isEmpty() && onView.isEmpty()) {
            return passage.start(() -> {});
        }
        final Held held = new Held(passage, isBlocking, writes.bytes());
        held.session = writes.session();
        if (held.session != 0) {
            heldOfSessions.merge(held.session, 1, Integer::sum);
        }
        held.ahead.addAll(turns.at(writes::changed));
        if (!held.ahead.isEmpty()) {
            giving.put(held.number, held);
            courtesy.onCall();
        }
        if (onView.isPresent()) {
            held.lacksView = true;
            reads.add(true, reply -> {
                onView.get().accept(reply);
                held.lacksView = false;
                advance();
            });
        }
        return hold(held);
    }

    private Runnable hold(final Held held) {
        queue.put(held.number, held);
        unanswered.put(held.number, held);
        heldBytes += held.bytes;
        patience.onCall();
        advance();
        return () -> {
            held.expire();
            advance();
        };
    }

    /** Whether the writes that wait here and for the replica are as many as a caller may have pending. */
    boolean isFullWith(final ReplicaClient<?, ?, ?> replica) {
        return replica.isFullWith(queue.size() + aside.size(), heldBytes);
    }

    private void advance() {
        while (!queue.isEmpty()) {
            final Held first = queue.firstEntry().getValue();
            final boolean givesWay = first.givesWay();
            if (first.lacksView || (givesWay && !first.isBlocking)) {
                return;
            }
            if (givesWay) {
                aside.put(first.number, queue.remove(first.number));
            } else {
                first.start();
            }
        }
    }

    void onTurnsChanged() {
        List.copyOf(aside.values()).stream().filter(held -> !held.givesWay()).forEach(Held::start);
        advance();
    }

    void onDue(final GateDue<K, V> due) {
        if (due.isFinal()) {
            patience.onDue(due.due()).stream().map(unanswered::get).toList().forEach(Held::expire);
            advance();
        } else {
            courtesy.onDue(due.due())
                    .forEach(number -> giving.remove(number).ahead.clear());
            onTurnsChanged();
        }
    }

    /** See {@link Patience#inVain}. */
    void inVain(final boolean isInVain) {
        patience.inVain(isInVain);
    }

    /** Holds nothing back any longer, because the map refuses all calls. */
    void end() {
        List.copyOf(unanswered.values()).forEach(Held::start);
    }

    boolean isIdle() {
        return unanswered.isEmpty();
    }
}
