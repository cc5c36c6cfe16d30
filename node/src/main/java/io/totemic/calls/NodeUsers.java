/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** What must hear that its node is about to leave, or has ended. Safe from any thread. */
@InternalApi
public final class NodeUsers {

    private static final Duration WAITED_AT_LEAST = Duration.ofSeconds(2);

    /** How long a node that leaves waits for its users. */
    public static Duration waitedFor(final ActorSystem<?> system) {
        return Collections.max(
                List.of(WAITED_AT_LEAST, system.settings().config().getDuration("totemic.replicas.hand-over")));
    }

    /** One user. Its actions run on any thread, and must only pass the news on. */
    public final class User implements AutoCloseable {
        private final Runnable onLeaving;
        private final Runnable onEnded;
        private final CompletableFuture<Boolean> isIdle = new CompletableFuture<>();

        private User(final Runnable onLeaving, final Runnable onEnded) {
            this.onLeaving = onLeaving;
            this.onEnded = onEnded;
        }

        /** The node need not wait any longer: nothing exclusive is in use, or will be. */
        public void letGo() {
            isIdle.complete(true);
        }

        @Override
        public void close() {
            synchronized (NodeUsers.this) {
                users.remove(this);
            }
            letGo();
        }
    }

    private final Set<User> users = new LinkedHashSet<>();
    private boolean isLeaving;
    private volatile boolean hasEnded;
    private volatile boolean isLeftInUse;

    /** Adds a user for which a leaving node does not wait. */
    public User onEnd(final Runnable onEnded) {
        final User user = add(() -> {}, onEnded);
        user.letGo();
        return user;
    }

    /** Adds a user that answers {@code onLeaving} with {@link User#letGo}. It hears at once what it has missed. */
    public User add(final Runnable onLeaving, final Runnable onEnded) {
        final User user = new User(onLeaving, onEnded);
        final Runnable missed;
        synchronized (this) {
            users.add(user);
            missed = hasEnded ? onEnded : isLeaving ? onLeaving : () -> {};
        }
        missed.run();
        return user;
    }

    /** The node is about to leave. Completes when all users have let it go. */
    public CompletionStage<Void> leave() {
        final List<User> all;
        synchronized (this) {
            isLeaving = true;
            all = List.copyOf(users);
        }
        all.forEach(user -> user.onLeaving.run());
        return CompletableFuture.allOf(all.stream().map(user -> user.isIdle).toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> isLeftInUse = !all.stream().allMatch(user -> user.isIdle.join()));
    }

    /** The node waits no longer for those that have not let it go. */
    public void giveUp() {
        final List<User> all;
        synchronized (this) {
            all = List.copyOf(users);
        }
        all.forEach(user -> user.isIdle.complete(false));
    }

    /** Whether the node leaves although something exclusive may still be in use. */
    public boolean isLeftInUse() {
        return isLeftInUse;
    }

    /** Whether the node has begun to leave. */
    public synchronized boolean isLeaving() {
        return isLeaving;
    }

    /** Whether the node has ended. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** The node has ended, or could not start. */
    public void end() {
        final List<User> all;
        synchronized (this) {
            hasEnded = true;
            all = List.copyOf(users);
            users.clear();
        }
        all.forEach(user -> user.onEnded.run());
        all.forEach(user -> user.letGo());
    }
}
