/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Lets the connections of one port begin their TLS handshakes in turn. Handshakes run on the same threads as requests,
 * and after the failure of a keeper they would hold up the heartbeats of all clients until their leases are over. Safe
 * from any thread.
 */
final class HandshakeTurns {

    /** A client that sends only a part of its greeting must not stop the others. */
    private static final Duration TURN_MAX = Duration.ofMillis(200);

    /** After that a handshake begins out of turn, so that not even many such clients stop the others. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(2);

    private final ActorSystem<?> system;
    private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
    private int free;

    HandshakeTurns(final ActorSystem<?> system, final int atOnce) {
        this.system = system;
        free = atOnce;
    }

    /**
     * For one connection, between its socket and TLS. A turn lasts from the first bytes of the client to the first of
     * the server, so a distant client takes no longer than a near one.
     */
    BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> layer() {
        final CompletableFuture<Void> answered = new CompletableFuture<>();
        final AtomicBoolean hasBegun = new AtomicBoolean();
        return BidiFlow.fromFlows(
                Flow.<ByteString>create().map(bytes -> {
                    if (!bytes.isEmpty()) {
                        answered.complete(null);
                    }
                    return bytes;
                }),
                Flow.<ByteString>create()
                        .mapAsync(
                                1,
                                bytes -> hasBegun.getAndSet(true)
                                        ? CompletableFuture.completedFuture(bytes)
                                        : awaitTurn(answered).thenApply(turn -> bytes))
                        .watchTermination((none, ended) -> {
                            ended.whenComplete((done, failure) -> answered.complete(null));
                            return none;
                        }));
    }

    /** The turn ends when {@code answered} completes, which happens by itself after a while. */
    private CompletionStage<Void> awaitTurn(final CompletableFuture<Void> answered) {
        final CompletableFuture<Boolean> hasTurn = take();
        final Cancellable patience = after(WAIT_MAX, () -> hasTurn.complete(false));
        return hasTurn.thenAccept(isGiven -> {
            patience.cancel();
            if (isGiven) {
                final Cancellable limit = after(TURN_MAX, () -> answered.complete(null));
                final var unused = answered.thenRunAsync(
                        () -> {
                            limit.cancel();
                            passOn();
                        },
                        system.executionContext());
            }
        });
    }

    private Cancellable after(final Duration time, final Runnable task) {
        return system.scheduler().scheduleOnce(time, task, system.executionContext());
    }

    private synchronized CompletableFuture<Boolean> take() {
        final CompletableFuture<Boolean> turn = new CompletableFuture<>();
        if (free > 0) {
            free--;
            turn.complete(true);
        } else {
            waiting.add(turn);
        }
        return turn;
    }

    /** Those that have stopped waiting are passed over. */
    private void passOn() {
        Optional<CompletableFuture<Boolean>> turn = next();
        while (turn.isPresent() && !turn.get().complete(true)) {
            turn = next();
        }
    }

    private synchronized Optional<CompletableFuture<Boolean>> next() {
        free += waiting.isEmpty() ? 1 : 0;
        return Optional.ofNullable(waiting.poll());
    }
}
