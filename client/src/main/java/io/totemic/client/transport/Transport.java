/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** The network, clock and threads of a client. The simulator has its own. Safe from any thread. */
@InternalApi
public interface Transport {
    /** Names the only node that may take a request. */
    String NODE_HEADER = "Totemic-Node";

    /** What became of a batch. */
    sealed interface Response {}

    record Answered(List<Answer> answers) implements Response {}

    record Failed(Failure failure, String explanation) implements Response {}

    enum Failure {
        /** Nothing was done: no connection could be made. */
        UNREACHABLE,
        /** Nothing was done, but another attempt may succeed. */
        BUSY,
        /** Nothing was done, because of a token, a certificate or the size of the request. */
        DENIED,
        /** Nothing was done, because the node cannot read a call. */
        MALFORMED,
        /** The calls may have been made, or may still be. */
        UNKNOWN
    }

    /** The names of the servers, for messages. */
    List<String> servers();

    /** Sends a batch once. The response comes on another thread, or never. Returns what gives up waiting for it. */
    Runnable send(int server, List<Call> calls, Consumer<Response> onResponse);

    /** The way to one node, for one session. */
    interface Line {
        /** See {@link Transport#send}. */
        Runnable send(List<Call> calls, Consumer<Response> onResponse);

        /** Later batches must reach this node, even if a load balancer stands before it. */
        default void pinTo(final long node) {}

        /** Whether the server has accepted a new connection of this line. */
        default boolean hasConnected() {
            return false;
        }

        /** What keeps batches from being sent, if that is not the fault of the server. */
        default Optional<String> hindrance() {
            return Optional.empty();
        }

        /** No more batches follow, except for a last word. */
        default void abandon() {}
    }

    /** All batches on this line reach the same node, even if the name of the server stands for several. */
    default Line lineTo(final int server) {
        return (calls, onResponse) -> send(server, calls, onResponse);
    }

    /** The most nodes that the name of one server is known to stand for. New lines go to each of them in turn. */
    default int nodesOfAServerMax() {
        return 1;
    }

    /** A random time below this one, so that clients do not act in step. */
    default Duration jitter(final Duration bound) {
        return Duration.ofNanos(ThreadLocalRandom.current().nextLong(bound.toNanos()));
    }

    /** A monotonic clock. */
    long nowNs();

    /** Runs a short task later, also after {@link #close}. Returns what cancels it. */
    Runnable schedule(long delayNs, Runnable task);

    /** The threads for code of the application, also after {@link #close}. */
    Executor callbacks();

    /** Runs handlers of jobs, which may block for long. */
    default Executor handlers() {
        return callbacks();
    }

    void close();
}
