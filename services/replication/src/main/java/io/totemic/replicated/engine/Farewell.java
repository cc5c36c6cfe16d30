/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.NodeUsers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContext;

/** Has a node that leaves wait a moment, so that a state can store the ticks that it has put off. Part of the actor. */
final class Farewell {

    private static final Duration WAITED_FOR = Duration.ofSeconds(1);

    private final NodeUsers users;
    private final Scheduler scheduler;
    private final Runnable onLeaving;

    /** Null unless the node would wait. */
    private CompletableFuture<Void> done;

    /** {@code onLeaving} runs on any thread. */
    Farewell(final NodeUsers users, final Scheduler scheduler, final Runnable onLeaving) {
        this.users = users;
        this.scheduler = scheduler;
        this.onLeaving = onLeaving;
    }

    void expect() {
        if (done == null) {
            final CompletableFuture<Void> over = new CompletableFuture<>();
            done = over;
            final Runnable leaving = () -> {
                // The actor may be blocked, so it cannot keep this time itself.
                scheduler.scheduleOnce(WAITED_FOR, () -> over.complete(null), ExecutionContext.parasitic$.MODULE$);
                onLeaving.run();
            };
            final var _ = over.thenRun(users.add(leaving, () -> {})::close);
        }
    }

    void letGo() {
        if (done != null) {
            done.complete(null);
            done = null;
        }
    }
}
