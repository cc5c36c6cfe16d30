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
import io.totemic.map.FunctionCall;
import io.totemic.map.FunctionLine;
import io.totemic.map.FunctionLines;
import io.totemic.map.Moment;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.Snapshot;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapState;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.map.engine.MapSignal.UpdateDue;
import io.totemic.map.engine.MapSignal.UpdateStep;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.Patience;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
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
 * The functions of this node, in their {@link FunctionLines}. A line that keeps losing against other writers
 * claims its keys, and they give way. Source: {@code docs/decisions/0095-functions-take-turns.md}.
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

    private record Open(long number, FunctionCall<?> function, LockScope scope, Runnable onAnswered) {}

    /** Connects one line with the replica. */
    private final class Port implements FunctionLine.Port {
        private final FunctionLine line;
        private final long ticket = parts.turns.newTicket();

        /** Null unless the replicas may have a claim of this line. */
        private Reach claimed;

        private boolean isClaimUnused;

        /** Whether a round was lost that needed more keys than the claim has. */
        private boolean isClaimTooNarrow;

        private boolean isClosed;

        private Port(final FunctionLine line) {
            this.line = line;
        }

        @Override
        public void obtain(final FunctionCall<?> first, final boolean needsRead) {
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
                        line.onNoEntries(refusal.reason(), refusal.explanation());
                    }
                });
            }
        }

        private void proceed(final MapContent state) {
            if (isClosed) {
                return;
            }
            if (position() == Turns.Position.WAITING) {
                awaitingTurn.add(this);
            } else if (needsClaim()) {
                claim(false);
            } else {
                isClaimUnused = false;
                line.onEntries(Moment.of(state));
            }
        }

        private Turns.Position position() {
            return parts.turns.positionOf(latest.view().self(), ticket);
        }

        private boolean needsClaim() {
            return !isClaimUnused
                    && (line.wantsTurn()
                            || !parts.turns.at(() -> line.reach().written()).isEmpty())
                    && (isClaimTooNarrow || position() == Turns.Position.NOT_IN_LINE);
        }

        /** The answer to a claim is as good as a read. Without its claim, the line goes on too. */
        private void claim(final boolean needsRead) {
            claimed = line.reach().claimable();
            isClaimUnused = true;
            isClaimTooNarrow = false;
            parts.sender.claim(
                    claimed, ticket, line.turnMs(), outcome -> obtain(needsRead && outcome.refusal() != null));
        }

        @Override
        public boolean isClaimed(final EncodedWrites writes) {
            return !parts.turns.at(writes::changed).isEmpty();
        }

        @Override
        public FunctionLine.Attempt write(final EncodedWrites writes, final List<FunctionCall<?>> writers) {
            final LockScope scope = LockScope.ofAll(writers.stream().map(each -> ofFunctions.get(each).scope));
            final Sender.Sent sent = parts.sender.send(
                    writes.under(scope),
                    claimed == null ? null : Hints.Turn.end(ticket),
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
                claimed = null;
                line.onWritten(written.version());
            } else {
                isClaimTooNarrow = claimed != null && !claimed.covers(line.reach());
                line.onUnmet();
            }
        }

        @Override
        public void onAnswered(final FunctionCall<?> function) {
            final Open call = ofFunctions.remove(function);
            open.remove(call.number);
            call.onAnswered.run();
        }

        @Override
        public void close() {
            isClosed = true;
            awaitingTurn.remove(this);
            if (claimed != null) {
                parts.sender.endTurn(ticket);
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
    private final Map<FunctionCall<?>, Open> ofFunctions = new HashMap<>();
    private final FunctionLines lines = new FunctionLines(Port::new);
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
            final Optional<EncodedKey> key,
            final LockScope scope,
            final FunctionCall<?> function,
            final Runnable onAnswered) {
        if (ended.isPresent()) {
            function.fail(Reason.REFUSED, ended.orElseThrow().explanation());
            onAnswered.run();
            return () -> {};
        }
        final long number = ++lastNumber;
        final Open call = new Open(number, function, scope, onAnswered);
        open.put(number, call);
        ofFunctions.put(function, call);
        patience.onCall();
        lines.add(function, key);
        return () -> expire(call);
    }

    private boolean isServing() {
        return latest != null && latest.view().isServing();
    }

    private void expire(final Open call) {
        lines.lineOf(call.function).ifPresent(line -> {
            final NotDone<?, ?> refusal = isServing()
                    ? new NotDone<>(Reason.NOT_READY, line.whyLate(call.function))
                    : parts.sender.obstacle();
            line.expire(call.function, refusal.reason(), refusal.explanation());
        });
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
        lines.end(reason.explanation());
    }

    boolean isIdle() {
        return lines.isIdle();
    }
}
