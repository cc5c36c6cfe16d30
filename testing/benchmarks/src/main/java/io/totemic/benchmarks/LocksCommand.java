/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.engine.LockType;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a lock table in which many locks are held. */
@Command(
        name = "locks",
        description = "Three nodes in one JVM share a lock table: memory for each lock, and time for each operation.")
final class LocksCommand extends LargeStateScenario {

    @Option(names = "--locks", defaultValue = "10000", description = "Locks; by default ${DEFAULT-VALUE}.")
    private int locks;

    private final Queue<Held> held = new ConcurrentLinkedQueue<>();

    @Override
    protected String title() {
        return "Locks: " + locks + " locks that are held, on 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return locks * 5_000L;
    }

    @Override
    void measure() throws InterruptedException {
        final Locks first = open(1);
        final Locks second = open(2);
        open(NODES);
        callAll(WARM_UP_CALLS / 2, i -> use(first, "free-" + i));
        fill("locks", locks, i -> acquire(first, "lock-" + i).thenAccept(held::add));
        measureCalls("grant and release", i -> use(second, "free-" + i));
        final Attempt refused = measureChanges(() -> use(first, "free"), () -> {
            final Locks joined = open(NODES);
            return use(joined, "joined")
                    .thenCompose(used -> joined.acquire("lock-0", Mode.EXCLUSIVE, Duration.ZERO))
                    .toCompletableFuture()
                    .join();
        });
        report().claim(!(refused instanceof Held), "it is refused a lock that is held: %s", refused);
        report().claim(
                        held.stream()
                                .noneMatch(lock ->
                                        lock.whenLost().toCompletableFuture().isDone()),
                        "none of %d locks is lost",
                        held.size());
        releaseAll();
    }

    private Locks open(final int node) {
        final ActorSystem<Void> system = start(node);
        return LockType.handleOf(
                system.systemActorOf(LockTable.create(Totemic.get(system), "measured"), "locks", Props.empty()));
    }

    private static CompletionStage<Held> acquire(final Locks from, final String key) {
        return from.acquire(key, Mode.EXCLUSIVE, null).thenApply(Held.class::cast);
    }

    private static CompletionStage<?> use(final Locks from, final String key) {
        return acquire(from, key).thenCompose(Held::release);
    }

    private void releaseAll() {
        final long beganNs = System.nanoTime();
        held.stream()
                .map(Held::release)
                .toList()
                .forEach(released -> released.toCompletableFuture().join());
        report().row("    %,.0f releases a second, all at once", locks * 1e9 / (System.nanoTime() - beganNs));
    }
}
