/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.PayloadCodec;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The application in one client process. */
final class ClientInstance extends Instance {
    private final SimulatedClient client;
    private boolean isAlive = true;

    ClientInstance(final int number, final SimulatedClient client, final Stage stage) {
        super("client " + number, stage, number % 2 == 0);
        this.client = client;
    }

    SimulatedClient client() {
        return client;
    }

    void kill() {
        client.kill();
        isAlive = false;
    }

    @Override
    boolean isAlive() {
        return isAlive;
    }

    @Override
    boolean isRunning() {
        return client.isRunning();
    }

    @Override
    Optional<NodeId> node() {
        return client.node();
    }

    @Override
    CompletionStage<Optional<Grant>> acquire(final String key, final Duration patience) {
        return client.totemic()
                .acquire(spell(key), Mode.EXCLUSIVE, patience)
                .thenApply(attempt -> attempt instanceof Locks.Held held
                        ? Optional.of(new Grant(held.token(), held::isHeld, held.whenLost(), held::close))
                        : Optional.<Grant>empty())
                .exceptionallyCompose(failure -> isRefusedByLoneNode(failure)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    /** The only survivor of a disaster grants no locks to clients unless it has this setting. */
    private static boolean isRefusedByLoneNode(final Throwable failure) {
        return failure.getCause() instanceof IllegalStateException refusal
                && refusal.getMessage().contains("totemic.clients.expected");
    }

    @Override
    Election election(final String name) {
        return client.totemic().election(spell(name));
    }

    @Override
    SharedMap<String, String> map(final String name) {
        return client.totemic().map(spell(name), String.class, String.class);
    }

    @Override
    WorkQueue<String> queue(final String name) {
        return client.totemic().queue(spell(name), String.class);
    }

    @Override
    WorkQueue<String> queue(final String name, final PayloadCodec<String> codec) {
        return client.totemic().queue(spell(name), codec);
    }

    @Override
    Topic<String> topic(final String name) {
        return client.totemic().topic(spell(name), String.class);
    }
}
