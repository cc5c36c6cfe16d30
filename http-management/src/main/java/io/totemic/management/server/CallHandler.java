/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.ClientBudget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;

/** Answers the calls of clients, which do not pass through Pekko's routing. Safe from any thread. */
@InternalApi
public interface CallHandler {
    /** The time for the body of a request. */
    Duration BODY_WITHIN = Duration.ofSeconds(10);

    /** A connection is closed if its client takes no byte of a response for so long. */
    Duration READS_WITHIN = Duration.ofSeconds(10);

    /** A body that is refused is still read up to this length. */
    long DROPPED_BYTES_MAX = 16L * 1024 * 1024;

    /** A response with a strict body, and the room that it takes until it is sent. */
    record Reply(HttpResponse response, ClientBudget.Account account) {}

    /** A request whose head has come. For one thread at a time. */
    interface Arrival {
        /** Whether the call is refused, whatever its body is. */
        boolean isRefused();

        /** Takes the next bytes of the body. */
        void add(ByteString bytes);

        /**
         * Makes the call, or refuses it.
         *
         * @param failure null if the body is whole
         * @param forShort writes a short answer
         */
        CompletionStage<Reply> answer(Throwable failure, Executor forShort);
    }

    /** Whether this request, which has no headers yet, is for this handler. */
    boolean serves(HttpRequest request);

    /** The headers that it looks at, in lower case. Its requests have no others. */
    List<String> headers();

    /**
     * Begins a request that is on its way. Whoever reads its body must end with {@link Arrival#answer}.
     *
     * @param announcedBytes negative for a body in chunks
     */
    Arrival onHead(HttpRequest request, long announcedBytes, ConnectionRoom room);
}
