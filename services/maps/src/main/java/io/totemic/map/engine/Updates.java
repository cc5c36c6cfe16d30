/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.LockScope;
import io.totemic.calls.SchedulerClock;
import io.totemic.calls.ServiceEnd;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.Snapshot;
import io.totemic.map.core.Claim;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.engine.MapSignal.Decided;
import io.totemic.map.engine.MapSignal.UpdateDue;
import io.totemic.protocol.Capability;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.Patience;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The {@link Update}s of this node. Each reads its entry, runs its function, and writes on the condition that the entry
 * is still the same. Those for one key take turns on this node. One that keeps losing against other writers claims the
 * key, and they give way. Source: {@code docs/decisions/0095-functions-take-turns.md}.
 */
final class Updates<K, V> {
    /** A claim delays other writers, so one conflict is not enough for it. */
    private static final int CONFLICTS_UNTIL_CLAIM = 2;

    /** A turn has room for the writes that were under way, and for an attempt after them. */
    private static final int ATTEMPTS_OF_TURN = 3;

    private static final Duration SHORTEST_TURN = Duration.ofSeconds(1);

    /** What the actor lends to this class. */
    record Parts<K, V>(
            ActorRef<Command<K, V>> self,
            SchedulerClock clock,
            Executor callbacks,
            SharedReads<K, V> reads,
            Sender sender,
            Turns<K, V> turns) {}

    /** {@code nested} is 0 for the lanes that calls share. */
    private record Lane(Bytes key, Update.Kind kind, long nested) {}

    private final class Open {
        private final long number = ++lastNumber;
        private final EncodedKey key;
        private final LockScope scope;
        private final Update<?> update;
        private final Lane lane;
        private final Runnable onAnswered;
        private int conflicts;
        private boolean hasClaimed;
        private boolean isClaimUnused;
        private long attemptBeganNs;
        private long attemptNs;

        /** Ends the patience of the attempt that is under way; null if there is none. */
        private Runnable attempt;

        private Open(final EncodedKey key, final LockScope scope, final Update<?> update, final Runnable onAnswered) {
            this.key = key;
            this.scope = scope;
            this.update = update;
            this.onAnswered = onAnswered;
            lane = new Lane(key.bytes(), update.kind(), update.kind() == Update.Kind.NESTED ? number : 0);
        }

        private boolean isOver() {
            return !open.containsKey(number);
        }
    }

    private final Parts<K, V> parts;
    private final TreeMap<Long, Open> open = new TreeMap<>();
    private final Map<Lane, TreeMap<Long, Open>> lanes = new HashMap<>();
    private final TreeMap<Long, Open> awaitingTurn = new TreeMap<>();
    private final Patience<Command<K, V>> patience;
    private Observation<MapState> latest;
    private long lastNumber;

    /** The calls up to this one need no read: a later request has been answered, so the view is recent enough. */
    private long freshUpTo;

    private Optional<ServiceEnd> ended = Optional.empty();

    Updates(final TimerScheduler<Command<K, V>> timers, final Duration timeout, final Parts<K, V> parts) {
        this.parts = parts;
        patience = new Patience<>(timers, timeout, UpdateDue::new, open.navigableKeySet());
    }

    /** Returns what ends the patience of the call. */
    Runnable add(final EncodedKey key, final LockScope scope, final Update<?> update, final Runnable onAnswered) {
        final Open call = new Open(key, scope, update, onAnswered);
        final TreeMap<Long, Open> lane = lanes.computeIfAbsent(call.lane, same -> new TreeMap<>());
        open.put(call.number, call);
        lane.put(call.number, call);
        patience.onCall();
        if (ended.isPresent()) {
            fail(call, new NotDone<>(Reason.REFUSED, ended.orElseThrow().explanation()));
        } else if (lane.size() == 1) {
            advance(call);
        }
        return () -> expire(call);
    }

    private void advance(final Open call) {
        if (call.number <= freshUpTo && latest.view().isServing()) {
            proceed(call, latest.view().state());
            return;
        }
        final long asked = lastNumber;
        parts.reads.add(true, reply -> {
            if (reply instanceof Snapshot<K, V> map) {
                freshUpTo = Math.max(freshUpTo, asked);
                proceed(call, map.state());
            } else {
                fail(call, (NotDone<K, V>) reply);
            }
        });
    }

    private void proceed(final Open call, final MapContent state) {
        if (call.isOver()) {
            return;
        }
        final List<Claim> line = parts.turns.at(call.key.bytes());
        final int position = positionOf(call, line);
        if (position > 0) {
            awaitingTurn.put(call.number, call);
        } else if (position < 0 && needsClaim(call, line)) {
            claim(call);
        } else {
            call.isClaimUnused = false;
            call.attemptBeganNs = parts.clock.nowNs();
            final ActorRef<Command<K, V>> self = parts.self;
            call.update.decide(
                    call.key.in(state).orElse(null),
                    parts.callbacks,
                    change -> self.tell(new Decided<>(call.update, call.number, change)));
        }
    }

    private int positionOf(final Open call, final List<Claim> line) {
        for (int i = 0; i < line.size(); i++) {
            if (line.get(i).isOf(latest.view().self(), call.number)) {
                return i;
            }
        }
        return -1;
    }

    /** Beside an older build a claim would only delay the writers that respect it. */
    private boolean needsClaim(final Open call, final List<Claim> line) {
        return !call.isClaimUnused
                && (call.conflicts >= CONFLICTS_UNTIL_CLAIM || !line.isEmpty())
                && latest.capabilities().has(Capability.TURNS_AT_KEYS);
    }

    private void claim(final Open call) {
        final long neededMs = TimeUnit.NANOSECONDS.toMillis(ATTEMPTS_OF_TURN * call.attemptNs);
        final long lengthMs = Math.min(SHORTEST_TURN.toMillis() + neededMs, Turns.LONGEST.toMillis());
        call.hasClaimed = true;
        call.isClaimUnused = true;
        final long asked = lastNumber;
        parts.sender.send(nothingAt(call), new Hints.Turn(call.number, (int) lengthMs), true, outcome -> {
            if (outcome.refusal() == null) {
                freshUpTo = Math.max(freshUpTo, asked);
            }
            // Without its claim the call goes on too, and ends by its own patience.
            if (!call.isOver()) {
                advance(call);
            }
        });
    }

    private static EncodedWrites nothingAt(final Updates<?, ?>.Open call) {
        final Bytes key = call.key.bytes();
        return EncodedWrites.of(EncodedKey.exactly(key), Change.of(key, Condition.ANY, Change.Action.CHECK, null));
    }

    void onDecided(final Decided<K, V> decided) {
        final Open call = open.get(decided.number());
        // After a restart by a supervisor the number may be that of another call.
        if (call == null || !call.update.equals(decided.update())) {
            decided.update().onNotDone(new NotDone<>(Reason.NOT_READY, MapCalls.STOPPED.explanation()));
        } else if (decided.change() == null) {
            remove(call);
        } else {
            attempt(call, decided.change());
        }
    }

    private void attempt(final Open call, final Change change) {
        final long asked = lastNumber;
        final Hints.Turn turn = call.hasClaimed ? Hints.Turn.end(call.number) : null;
        call.attempt = parts.sender.send(
                EncodedWrites.of(call.key, change).under(call.scope), turn, call.update.isBlocking(), outcome -> {
                    call.attempt = null;
                    if (outcome.refusal() != null) {
                        fail(call, outcome.refusal());
                        return;
                    }
                    freshUpTo = Math.max(freshUpTo, asked);
                    if (outcome.result() instanceof MapResult.Written written) {
                        call.hasClaimed = false;
                        call.update.onWritten(written.version());
                        remove(call);
                    } else {
                        call.conflicts++;
                        call.attemptNs = parts.clock.nowNs() - call.attemptBeganNs;
                        advance(call);
                    }
                });
    }

    private void fail(final Open call, final NotDone<?, ?> refusal) {
        call.update.onNotDone(refusal);
        remove(call);
    }

    private void remove(final Open call) {
        if (open.remove(call.number) == null) {
            return;
        }
        call.onAnswered.run();
        awaitingTurn.remove(call.number);
        if (call.hasClaimed) {
            parts.sender.send(nothingAt(call), Hints.Turn.end(call.number), true, outcome -> {});
        }
        final TreeMap<Long, Open> lane = lanes.get(call.lane);
        final boolean wasFirst = lane.firstKey() == call.number;
        lane.remove(call.number);
        if (lane.isEmpty()) {
            lanes.remove(call.lane);
        } else if (wasFirst && ended.isEmpty()) {
            advance(lane.firstEntry().getValue());
        }
    }

    private void expire(final Open call) {
        if (call.isOver()) {
            return;
        }
        if (call.attempt != null) {
            call.attempt.run();
        } else if (latest != null && latest.view().isServing()) {
            fail(call, new NotDone<>(Reason.NOT_READY, whyLate(call)));
        } else {
            fail(call, parts.sender.obstacle());
        }
    }

    private String whyLate(final Open call) {
        if (lanes.get(call.lane).firstKey() != call.number) {
            return "the earlier functions on this key have not ended within the timeout";
        }
        return call.conflicts == 0
                ? "the entry was not read, or the function has not returned, within the timeout"
                : "others have changed the entry during each of " + call.conflicts + " attempts until the timeout";
    }

    void onObserved(final Observation<MapState> observation) {
        latest = observation;
        patience.inVain(observation.isLost());
    }

    void onTurnsChanged() {
        final List<Open> waiting = List.copyOf(awaitingTurn.values());
        awaitingTurn.clear();
        waiting.forEach(this::advance);
    }

    /** The latest first, so that none starts its function only to be ended. */
    void onDue(final Patience.Due due) {
        final List<Open> over = patience.onDue(due).stream().map(open::get).toList();
        for (int i = over.size() - 1; i >= 0; i--) {
            expire(over.get(i));
        }
    }

    /** Refuses all calls, except those whose attempt is under way: the replica answers for them. */
    void end(final ServiceEnd reason) {
        ended = Optional.of(reason);
        List.copyOf(open.values()).stream()
                .filter(call -> call.attempt == null)
                .forEach(call -> fail(call, new NotDone<>(Reason.REFUSED, reason.explanation())));
    }

    boolean isIdle() {
        return open.isEmpty();
    }
}
