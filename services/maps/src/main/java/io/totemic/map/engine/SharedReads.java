/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.PendingCalls;
import io.totemic.map.EntryCodec;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.Snapshot;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.data.MapResult;
import io.totemic.map.engine.MapSignal.ReadAgain;
import io.totemic.map.engine.MapSignal.ReadAnswered;
import io.totemic.map.engine.MapSignal.ReadDue;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.Patience;
import io.totemic.replicated.engine.ReplicaClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The linearizable reads of this node. Reads that arrive together share a request, and so do those that arrive while
 * too many are in flight, because a request serves all reads that were called before it was sent. A read changes
 * nothing, so it can be repeated until it succeeds.
 */
final class SharedReads<K, V> {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final int DOUBLED_MAX = 6;

    /** With one, a read that has just missed it would take twice as long. */
    private static final int IN_FLIGHT_MAX = 4;

    private final TimerScheduler<Command<K, V>> timers;
    private final Patience<Command<K, V>> patience;
    private final ReplicaClient<MapState, MapCommand, MapResult> replica;
    private final ActorRef<Command<K, V>> self;
    private final TreeMap<Long, Consumer<ReadReply<K, V>>> readers = new TreeMap<>();

    private long lastNumber;
    private long lastOrdered;
    private long askedUpTo;
    private int inFlight;
    private boolean isAskDue;
    private int failed;

    SharedReads(
            final TimerScheduler<Command<K, V>> timers,
            final Duration patience,
            final ReplicaClient<MapState, MapCommand, MapResult> replica,
            final ActorRef<Command<K, V>> self) {
        this.timers = timers;
        this.patience = new Patience<>(timers, patience, ReadDue::new, readers.navigableKeySet());
        this.replica = replica;
        this.self = self;
    }

    /** Whether as many reads wait as a caller may have pending. */
    boolean isFull() {
        return readers.size() >= PendingCalls.CALLS_MAX;
    }

    /** Returns the number of the read. */
    long add(final boolean isOrdered, final Consumer<ReadReply<K, V>> reader) {
        readers.put(++lastNumber, reader);
        lastOrdered = isOrdered ? lastNumber : lastOrdered;
        patience.onCall();
        askSoon();
        return lastNumber;
    }

    /** After the reads that are in the mailbox now. */
    private void askSoon() {
        if (!isAskDue && inFlight < IN_FLIGHT_MAX && askedUpTo < lastNumber) {
            isAskDue = true;
            self.tell(new ReadAgain<>());
        }
    }

    /** Requests the state for all reads that wait. */
    void ask() {
        isAskDue = false;
        if (!readers.isEmpty()) {
            final long lastAsked = lastNumber;
            askedUpTo = lastAsked;
            inFlight++;
            replica.read(
                    readers.firstKey() <= lastOrdered,
                    (answer, isLatest) -> self.tell(new ReadAnswered<>(lastAsked, answer, isLatest)));
        }
    }

    /** The answer to the request for the reads up to {@code lastAsked}. */
    void onAnswer(final long lastAsked, final Answer<MapState> answer, final Role role, final EntryCodec<K, V> codec) {
        inFlight--;
        if (answer instanceof Done<MapState> done) {
            failed = 0;
            // A state that was read in the order was in force there.
            final Snapshot<K, V> map = new Snapshot<>(done.result(), done.place(), Role.SERVING, codec);
            replyUpTo(lastAsked, map);
        } else if (answer instanceof Refused<MapState>) {
            replyUpTo(lastAsked, Refusals.of(answer, role));
        } else {
            if (!isAskDue) {
                isAskDue = true;
                final int doubled = Math.min(failed++, DOUBLED_MAX);
                timers.startSingleTimer("read again", new ReadAgain<>(), FIRST_PAUSE.multipliedBy(1L << doubled));
            }
        }
    }

    private void replyUpTo(final long lastAsked, final ReadReply<K, V> reply) {
        while (!readers.isEmpty() && readers.firstKey() <= lastAsked) {
            readers.pollFirstEntry().getValue().accept(reply);
        }
        askSoon();
    }

    /** Answers all clients when the map stops. */
    void giveUp(final String reason) {
        while (!readers.isEmpty()) {
            readers.pollFirstEntry().getValue().accept(new NotDone<>(Reason.NOT_READY, reason));
        }
    }

    void onDue(final Patience.Due due, final Role role) {
        expire(patience.onDue(due), role);
    }

    /** The patience for these reads is over, unless they are answered. */
    void expire(final List<Long> over, final Role role) {
        if (over.stream().anyMatch(readers::containsKey)) {
            final NotDone<K, V> reply = Refusals.of(replica.obstacle(), role);
            over.stream().map(readers::remove).filter(Objects::nonNull).forEach(reader -> reader.accept(reply));
        }
    }

    void onObserved(final Observation<MapState> observation) {
        patience.inVain(observation.isLost());
        if (failed > 0 && observation.view().isServing() && timers.isTimerActive("read again")) {
            timers.cancel("read again");
            ask();
        }
    }

    boolean isIdle() {
        return readers.isEmpty();
    }
}
