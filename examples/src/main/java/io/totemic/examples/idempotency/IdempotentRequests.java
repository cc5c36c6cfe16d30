/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.idempotency;

import io.totemic.Totemic;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Executes a request at most once for each idempotency key, and gives its first answer to all repetitions. */
public final class IdempotentRequests {

    private static final MapSettings<String, Execution> EXECUTIONS = MapSettings.of(String.class, Execution.class);

    /** What the map has under a key; the answer is null until it is known. */
    public record Execution(String request, String answer) {}

    /** What the client is told. */
    public sealed interface Outcome {}

    /** The request was executed, now or before. */
    public record Answered(String answer) implements Outcome {}

    /** The request is being executed, or its execution has ended without an answer. It is not begun again. */
    public record InDoubt() implements Outcome {}

    /** The key belongs to another request. */
    public record KeyTaken() implements Outcome {}

    private final ReplicatedMap<String, Execution> executions;
    private final Lifetime lifetime;

    /** Create it once on each node. A key is remembered for at least {@code retention}. */
    public IdempotentRequests(final Totemic totemic, final String name, final Duration retention) {
        executions = ReplicatedMap.open(totemic, name, EXECUTIONS);
        lifetime = Lifetime.ttl(retention);
    }

    /** Starts {@code action}, which must not block, unless that was done for this key on any node. */
    public CompletionStage<Outcome> execute(
            final String key, final String request, final Supplier<CompletionStage<String>> action) {
        return executions
                .putIfAbsent(key, new Execution(request, null), lifetime)
                .thenCompose(earlier -> earlier.isPresent()
                        ? CompletableFuture.completedFuture(repeat(earlier.get().value(), request))
                        : action.get().thenCompose(answer -> remember(key, new Execution(request, answer))));
    }

    private CompletionStage<Outcome> remember(final String key, final Execution execution) {
        // The answer is true even if it cannot be stored; then repetitions remain in doubt.
        return executions.put(key, execution, lifetime).handle((version, failure) -> new Answered(execution.answer));
    }

    private static Outcome repeat(final Execution earlier, final String request) {
        if (!earlier.request.equals(request)) {
            return new KeyTaken();
        }
        return earlier.answer == null ? new InDoubt() : new Answered(earlier.answer);
    }
}
