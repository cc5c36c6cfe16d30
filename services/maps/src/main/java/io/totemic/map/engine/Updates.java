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
import io.totemic.map.ForeignKeys;
import io.totemic.map.FunctionLine;
import io.totemic.map.KeyFunction;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.Snapshot;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.map.engine.MapSignal.UpdateDue;
import io.totemic.map.engine.MapSignal.UpdateStep;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.Patience;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The functions of this node, in a {@link FunctionLine} for each key. A line that keeps losing against other writers
 * claims its key, and they give way. Source: {@code docs/decisions/0095-functions-take-turns.md}.
 */
final class Updates<K, V> {

    /** What the actor lends to this class. */
    record Parts<K, V>(
            ActorRef<Command<K, V>> self,
            SchedulerClock clock,
            Executor callbacks,
            SharedReads<K, V> reads,
            Sender sender,
            Turns<K, V> turns) {}

    /** {@code nested} is 0 for the lines that calls share. */
    private record LineName(Bytes key, KeyFunction.Kind kind, long nested) {}

    private record Open(
            long number, KeyFunction<?> function, FunctionLine line, LockScope scope, Runnable onAnswered) {}

    /** Connects one line with the replica. */
    private final class Port implements FunctionLine.Port {
        private final FunctionLine line = new FunctionLine(this, true);
        private final long ticket = parts.turns.newTicket();
        private final LineName name;
        private final EncodedKey key;
        private boolean hasClaimed;
        private boolean isClaimUnused;
        private boolean isClosed;

        private Port(final LineName name, final EncodedKey key) {
            this.name = name;
            this.key = key;
        }

        @Override
        public void obtain(final KeyFunction<?> first, final boolean needsRead) {
            obtain(needsRead);
        }

        private void obtain(final boolean needsRead) {
            if (isClosed) {
                return;
            }
            if (isServing() && needsClaim()) {
                claim(needsRead);
            } else if (isServing() && !needsRead) {
                proceed(latest.view().state());
            } else {
                parts.reads.add(true, reply -> {
                    if (reply instanceof Snapshot<K, V> map) {
                        proceed(map.state());
                    } else if (reply instanceof NotDone<K, V> refusal) {
                        line.onNoEntry(refusal.reason(), refusal.explanation());
                    }
                });
            }
        }

        private void proceed(final MapContent state) {
            if (isClosed) {
                return;
            }
            if (position() > 0) {
                awaitingTurn.add(this);
            } else if (needsClaim()) {
                claim(false);
            } else {
                isClaimUnused = false;
                final Optional<Stored> found = key.in(state);
                final Optional<String> refusal =
                        found.isPresent() ? Optional.empty() : ForeignKeys.refusalOf(key, state, stored -> true);
                refusal.ifPresentOrElse(
                        why -> line.onNoEntry(Reason.REFUSED, why), () -> line.onEntry(found.orElse(null)));
            }
        }

        private int position() {
            return parts.turns.positionOf(key.bytes(), latest.view().self(), ticket);
        }

        private boolean needsClaim() {
            return !isClaimUnused
                    && (line.wantsTurn() || !parts.turns.at(key.bytes()).isEmpty())
                    && position() < 0;
        }

        /** The answer to a claim is as good as a read. Without its claim, the line goes on too. */
        private void claim(final boolean needsRead) {
            hasClaimed = true;
            isClaimUnused = true;
            parts.sender.sendTurn(
                    key.bytes(),
                    Condition.ANY,
                    new Hints.Turn(ticket, line.turnMs()),
                    outcome -> obtain(needsRead && outcome.refusal() != null));
        }

        @Override
        public FunctionLine.Attempt write(
                final Change change, final List<KeyFunction<?>> writers, final int spareRevisions) {
            final LockScope scope = LockScope.ofAll(writers.stream().map(each -> ofFunctions.get(each).scope));
            final Sender.Sent sent = parts.sender.send(
                    EncodedWrites.of(key, change).under(scope).sparing(spareRevisions),
                    hasClaimed ? Hints.Turn.end(ticket) : null,
                    writers.get(0).isBlocking(),
                    this::onOutcome);
            return new FunctionLine.Attempt() {
                @Override
                public boolean mayBeMade() {
                    return sent.mayBeMade();
                }

                @Override
                public void end() {
                    sent.run();
                }

                @Override
                public void outliveCaller() {
                    outliving.add(Port.this);
                }
            };
        }

        private void onOutcome(final WriteOutcome outcome) {
            outliving.remove(this);
            if (outcome.refusal() != null) {
                line.onNotDone(outcome.refusal().reason(), outcome.refusal().explanation());
            } else if (outcome.result() instanceof MapResult.Written written) {
                hasClaimed = false;
                line.onWritten(written.version());
            } else {
                line.onUnmet();
            }
        }

        @Override
        public void onAnswered(final KeyFunction<?> function) {
            final Open call = ofFunctions.remove(function);
            open.remove(call.number);
            call.onAnswered.run();
        }

        @Override
        public void close() {
            isClosed = true;
            ports.remove(name);
            awaitingTurn.remove(this);
            if (hasClaimed) {
                parts.sender.sendTurn(key.bytes(), Condition.ANY, Hints.Turn.end(ticket), outcome -> {});
            }
        }

        @Override
        public Executor callbacks() {
            return parts.callbacks;
        }

        @Override
        public void soon(final Runnable step) {
            parts.self.tell(new UpdateStep<>(step));
        }

        @Override
        public Runnable after(final Duration delay, final Runnable step) {
            timers.startSingleTimer(this, new UpdateStep<>(step), delay);
            return () -> timers.cancel(this);
        }

        @Override
        public long nowNs() {
            return parts.clock.nowNs();
        }
    }

    private final TimerScheduler<Command<K, V>> timers;
    private final Parts<K, V> parts;
    private final TreeMap<Long, Open> open = new TreeMap<>();
    private final Map<KeyFunction<?>, Open> ofFunctions = new HashMap<>();
    private final Map<LineName, Port> ports = new LinkedHashMap<>();
    private final Set<Port> awaitingTurn = new LinkedHashSet<>();
    private final Set<Port> outliving = new HashSet<>();
    private final Patience<Command<K, V>> patience;
    private Observation<MapState> latest;
    private long lastNumber;
    private Optional<ServiceEnd> ended = Optional.empty();

    Updates(final TimerScheduler<Command<K, V>> timers, final Duration timeout, final Parts<K, V> parts) {
        this.timers = timers;
        this.parts = parts;
        patience = new Patience<>(timers, timeout, UpdateDue::new, open.navigableKeySet());
    }

    /** Returns what ends the patience of the call. */
    Runnable add(
            final EncodedKey key, final LockScope scope, final KeyFunction<?> function, final Runnable onAnswered) {
        if (ended.isPresent()) {
            function.fail(Reason.REFUSED, ended.orElseThrow().explanation());
            onAnswered.run();
            return () -> {};
        }
        final long number = ++lastNumber;
        final FunctionLine line = ports.computeIfAbsent(
                        new LineName(
                                key.bytes(), function.kind(), function.kind() == KeyFunction.Kind.NESTED ? number : 0),
                        name -> new Port(name, key))
                .line;
        final Open call = new Open(number, function, line, scope, onAnswered);
        open.put(number, call);
        ofFunctions.put(function, call);
        patience.onCall();
        line.add(function);
        return () -> expire(call);
    }

    private boolean isServing() {
        return latest != null && latest.view().isServing();
    }

    private void expire(final Open call) {
        if (!open.containsKey(call.number)) {
            return;
        }
        final NotDone<?, ?> refusal = isServing()
                ? new NotDone<>(Reason.NOT_READY, call.line.whyLate(call.function))
                : parts.sender.obstacle();
        call.line.expire(call.function, refusal.reason(), refusal.explanation());
    }

    /** Whether a write may still be repeated although one of its callers has been told that it is unknown. */
    boolean isWriteAstray() {
        return !outliving.isEmpty();
    }

    void onObserved(final Observation<MapState> observation) {
        latest = observation;
        patience.inVain(observation.isLost());
    }

    void onTurnsChanged() {
        final List<Port> waiting = List.copyOf(awaitingTurn);
        awaitingTurn.clear();
        waiting.forEach(port -> port.obtain(false));
    }

    /** The latest first, so that none starts its function only to be ended. */
    void onDue(final Patience.Due due) {
        final List<Open> over = patience.onDue(due).stream().map(open::get).toList();
        for (int i = over.size() - 1; i >= 0; i--) {
            expire(over.get(i));
        }
    }

    /** Refuses all calls, except those whose write is under way: the replica answers for them. */
    void end(final ServiceEnd reason) {
        ended = Optional.of(reason);
        List.copyOf(ports.values()).forEach(port -> port.line.end(reason.explanation()));
    }

    boolean isIdle() {
        return ports.isEmpty();
    }
}
