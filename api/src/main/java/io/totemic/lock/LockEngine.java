/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.LockTable.Mode;
import io.totemic.replicated.StateKind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;

/** Makes the actors of locks, and carries the calls of {@link Locks} to them. */
@InternalApi
public interface LockEngine {

    StateKind TABLES = new StateKind("locks", "lock table", "totemic.locks/");

    /** The table that clients share with each {@code EmbeddedNode}. */
    String DEFAULT_TABLE = "totemic.default";

    /** With which the names of the tables of roles begin. */
    String OF_ROLES = "totemic.roles/";

    /** The explanations of a refusal that {@link Locks.NotHeld#isTakeoverPending} is true of. */
    String TAKEOVER =
            "nobody holds the lock, but an earlier holder may not know that before the takeover delay is over";

    String STARTING = "the lock table has just begun, and grants nothing before the takeover delay is over";

    static LockEngine of(final TotemicNode node) {
        return node.services().engine(LockEngine.class);
    }

    /** The name in the cluster of a table that the application opens. */
    static String resolve(final TotemicNode node, final String table) {
        return table.equals(DEFAULT_TABLE) ? table : node.services().resolve(TABLES::groupOf, table);
    }

    /** All applications share the default table, so its keys have their prefixes. Any other has one in its name. */
    static NamePrefix prefixOfKeys(final TotemicNode node, final String table) {
        return table.equals(DEFAULT_TABLE) ? node.services().prefix() : NamePrefix.NONE;
    }

    /** Whether the keys of this table are also the names of its fences. Otherwise those need the prefix. */
    static boolean namesFencesByKeys(final TotemicNode node, final String table) {
        return table.equals(DEFAULT_TABLE) || !node.services().prefix().contains(table);
    }

    /** What a candidate for the one lock of this table needs. Without a time limit, only an ended table refuses. */
    static Candidate.Host hostOf(final TotemicNode node, final Table table) {
        final Consumer<Consumer<LockGrant>> request = onGranted -> {
            final var _ = table.acquireBlocking(Candidate.KEY, Mode.EXCLUSIVE, null)
                    .thenAccept(attempt -> {
                        if (attempt instanceof Locks.Held held) {
                            onGranted.accept(held.caller());
                        }
                    });
        };
        final TotemicNode.Services services = node.services();
        return new Candidate.Host(request, services.callbacks(), services.handlers(), services::after);
    }

    /** The calls to one table. {@link Locks} explains them. Safe from any thread. */
    interface Table {
        /** With {@code isPunctual}, the request ends with its timeout even if the table is starting. */
        CompletionStage<Locks.Attempt> acquire(String key, Mode mode, Duration timeout, boolean isPunctual);

        /** For a caller that waits or only passes the answer on, on the table's thread. Its term is not shared. */
        CompletableFuture<Locks.Attempt> acquireBlocking(String key, Mode mode, Duration timeout);

        CompletionStage<LockTable.State> state(String key);

        /** Only for the table of an election. */
        CompletionStage<Optional<Leader>> leader();

        /** Whether no lock will ever be granted here again. */
        boolean hasEnded();

        boolean isClosed();

        void close();

        CompletionStage<Done> whenStopped();
    }

    /** What {@link Locks.Held} tells of a grant. */
    interface News {
        CompletableFuture<Void> lost();

        CompletableFuture<Void> suspended();

        CompletableFuture<Void> released();

        CompletableFuture<Mode> wanted();
    }

    /** Without a delay, the actor uses the takeover delay of the node. */
    Behavior<LockTable.Command> table(TotemicNode node, String name, Optional<Duration> delay);

    Table open(TotemicNode node, String name);
}
