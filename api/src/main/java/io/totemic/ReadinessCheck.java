/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * A readiness check for Pekko Management: the application's node lacks nothing on its host, is on a synchronised ring,
 * and all replicas on it serve. These are the conditions of Totemic's own {@code /ready}.
 *
 * <pre>{@code
 * pekko.management.health-checks.readiness-checks.totemic = "io.totemic.ReadinessCheck"
 * }</pre>
 *
 * <p>A rolling restart that waits for this check loses no state and causes only short interruptions.
 */
public final class ReadinessCheck implements Supplier<CompletionStage<Boolean>> {

    private final Totemic totemic;

    /**
     * Checks the node in this actor system. Created by Pekko Management, or by an application that runs the check
     * itself.
     */
    public ReadinessCheck(final ActorSystem system) {
        totemic = Totemic.get(Adapter.toTyped(system));
    }

    @Override
    public CompletionStage<Boolean> get() {
        if (!totemic.isStarted()) {
            return CompletableFuture.completedFuture(false);
        }
        return totemic.view()
                .thenApply(view -> view.isSynchronised()
                        && totemic.services().hostProblem().isEmpty()
                        && totemic.replicas().areServing());
    }
}
