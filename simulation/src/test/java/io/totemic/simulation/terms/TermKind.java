/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import io.totemic.client.Coordinator;
import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockLostException;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.topic.From;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Each way to work in a term, in the form that the manual shows. */
enum TermKind {
    LOCK {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final FencedLock lock = totemic.lock(name);
            lock.lock();
            step.accept(lock.token());
            try {
                lock.unlock();
            } catch (final LockLostException expected) {
                // The step has noted what became of its write.
            }
            return null;
        }
    },
    HELD {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final var attempt = totemic.acquire(name, LockTable.Mode.EXCLUSIVE, null);
            try (Locks.Held held = (Locks.Held) attempt.toCompletableFuture().join()) {
                if (held.isHeld()) {
                    step.accept(held.token());
                }
            }
            return null;
        }
    },
    PERMIT {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step)
                throws InterruptedException {
            try (Locks.Held permit = totemic.semaphore(name, 1).acquire()) {
                step.accept(permit.token());
            }
            return null;
        }
    },
    LEADER_THAT_RUNS {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final Election election = totemic.election(name);
            election.run(term -> {
                step.accept(term.token());
                Thread.sleep(Long.MAX_VALUE);
            });
            return election::close;
        }
    },
    LEADER_THAT_ASKS {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final Election election = totemic.election(name);
            stepOnce(election::token, step);
            return election::close;
        }
    },
    ROLE {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final Roles roles =
                    Roles.open(party.totemic(), name, List.of("eu"), Redundancy.of(1, 1), new Roles.Listener() {});
            stepOnce(() -> roles.token("eu"), step);
            return roles::close;
        }
    },
    /** The step is a callback of a future that the instance has called, and so outlives the instance. */
    SINGLETON {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final var starts = totemic.map("starts", String.class, String.class);
            return ClusterSingleton.<String, String, String>start(
                    party.totemic(), name, String.class, String.class, (message, replyTo) -> message, token -> {
                        starts.put(name, "").thenRun(() -> step.accept(token));
                        return Behaviors.ignore();
                    })::close;
        }
    },
    JOB {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final WorkQueue<String> queue = totemic.queue(name, String.class);
            queue.consume(1, job -> step.accept(job.token()));
            return null;
        }
    },
    EVENT {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            totemic.topic(name, String.class).subscribe(From.oldest(), "", (place, key, value) -> step.accept(place));
            return null;
        }
    },
    /** No term: the thread that works has neither asked nor been started by Totemic. The contract must notice that. */
    HEARSAY {
        @Override
        Runnable enter(final Party party, final Coordinator totemic, final String name, final Consumer<Place> step) {
            final CompletableFuture<Place> heard = new CompletableFuture<>();
            final Election election = totemic.election(name, new LeaderElection.Listener() {
                @Override
                public void onElected(final Place token) {
                    heard.complete(token);
                }
            });
            new Thread(() -> step.accept(heard.join())).start();
            return election::close;
        }
    };

    /**
     * Has the step run in a term of this name. Called by a thread of the party.
     *
     * @return what ends the term in order; null if only closing the party does that
     */
    abstract Runnable enter(Party party, Coordinator totemic, String name, Consumer<Place> step)
            throws InterruptedException;

    boolean needsNode() {
        return this == ROLE || this == SINGLETON;
    }

    private static void stepOnce(final Supplier<Optional<Place>> token, final Consumer<Place> step) {
        new Thread(() -> {
                    Optional<Place> seen = token.get();
                    while (seen.isEmpty()) {
                        LockSupport.parkNanos(100_000_000);
                        seen = token.get();
                    }
                    step.accept(seen.get());
                })
                .start();
    }
}
