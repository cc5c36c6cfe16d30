/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.protocol.NodeId;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The locks that are in use. {@code from} gives those at or after a key. {@code state} is a key for caches. */
public record LockQueues(Object state, Integer size, Function<String, Stream<QueuedLock>> from) implements Content {

    /**
     * A lock, with the node of each request.
     *
     * @param clients for each holder and then each waiter, its session if it is a client that has one in the table
     * @param value what the holder has published
     * @param sinceMs when this replica applied the grant; empty if the grant came with the state
     */
    public record QueuedLock(
            String key,
            boolean isShared,
            String token,
            List<NodeId> holders,
            List<NodeId> waiters,
            List<Optional<GuestView>> clients,
            Optional<String> value,
            Optional<Long> sinceMs) {}
}
