/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.lock.Candidate;
import io.totemic.lock.Election;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.ThreadLocks;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The candidacy of a client. It stands again whenever it has lost the lead or its session. */
final class ClientElection implements Election {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final Loop loop;
    private final ClientLocks locks;
    private final String name;
    private final Candidate candidate;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile boolean isClosed;

    /** Used only by the loop. */
    private LeasedLock current;

    ClientElection(
            final Loop loop, final ClientLocks locks, final String name, final LeaderElection.Listener listener) {
        this.loop = loop;
        this.locks = locks;
        this.name = name;
        final Transport threads = loop.transport;
        final var host = new Candidate.Host(
                onGranted -> loop.run(() -> request(onGranted)), threads.callbacks(), threads.handlers(), loop::after);
        candidate = new Candidate("election " + name, host, listener);
        candidate.stand();
    }

    private void request(final Consumer<LockGrant> onGranted) {
        if (isClosed) {
            over.complete(null);
            return;
        }
        current = locks.request(new LeasedLock.Wish(null, name, Mode.EXCLUSIVE, null));
        final var _ = current.outcome.thenAccept(outcome -> {
            if (outcome instanceof ThreadLocks.Granted granted) {
                onGranted.accept(granted.grant());
            } else if (outcome instanceof ThreadLocks.Refused refused && !isClosed) {
                Loop.LOG.warn("This client cannot stand in the election {}: {}", name, refused.explanation());
                loop.after(RETRY_AFTER, () -> request(onGranted));
            }
        });
    }

    @Override
    public void run(final Work work) {
        candidate.run(work);
    }

    @Override
    public boolean isLeader() {
        return token().isPresent();
    }

    @Override
    public Optional<Place> token() {
        return candidate.token();
    }

    @Override
    public void resign() {
        candidate.resign();
    }

    @Override
    public void publish(final String value) {
        candidate.publish(value);
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        candidate.forgetAnswer();
        // The candidate releases a lost lock when its listener has returned.
        loop.run(() -> {
            if (current.wasGranted()) {
                current.retire("the election is closed");
            } else {
                current.release();
                over.complete(null);
            }
        });
    }

    /** Completes when the listener has returned from its last call. */
    CompletionStage<Void> closeAsync() {
        close();
        return over.thenRunAsync(() -> {}, loop.transport.callbacks());
    }

    boolean isOver() {
        return over.isDone();
    }
}
