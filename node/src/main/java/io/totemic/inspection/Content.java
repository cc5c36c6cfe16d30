/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.inspection;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An immutable state as operators see it. Its streams are lazy, and ordered by position or key. */
@InternalApi
public sealed interface Content {

    /** Only the application knows what it means. */
    record Opaque() implements Content {}

    /** A map. {@code from} gives the entries at or after a position. */
    record Entries(int size, long bytes, Function<String, Stream<MapEntry>> from) implements Content {}

    /** A topic. {@code from} gives the events at or after a position; {@code removed} counts those that are gone. */
    record Events(int size, long bytes, long removed, Function<String, Stream<RetainedEvent>> from)
            implements Content {}

    /** An event. Its position is its place as a sortable string. The value calls a codec, which may throw. */
    record RetainedEvent(String position, String key, Supplier<?> value, int valueBytes) {}

    /** A work queue. {@code from} gives the jobs at or after an id, and {@code deadFrom} only the dead ones. */
    record Jobs(
            int waiting,
            int ready,
            int claimed,
            int dead,
            int consumers,
            long bytes,
            Function<String, Stream<QueuedJob>> from,
            Function<String, Stream<QueuedJob>> deadFrom)
            implements Content {}

    /**
     * A job. Its value calls the codec of the application, which may throw.
     *
     * @param state {@code waiting}, {@code ready}, {@code claimed} or {@code dead}
     * @param error why its last attempt has failed; may be empty
     */
    record QueuedJob(
            String id,
            String state,
            Supplier<?> value,
            int valueBytes,
            int attempts,
            long dueMs,
            String error,
            Optional<String> schedule,
            Optional<NodeId> holder) {}

    /** Locks that are in use. {@code from} gives those at or after a key. {@code state} is a key for caches. */
    record LockQueues(Object state, int size, Function<String, Stream<QueuedLock>> from) implements Content {}

    /**
     * An entry. Key and value call the codecs of the application, which may throw.
     *
     * @param position the encoded key, with one character for each byte
     * @param owner the node of an ephemeral entry
     */
    record MapEntry(
            String position,
            Supplier<?> key,
            Supplier<?> value,
            int valueBytes,
            String revision,
            Optional<Long> ttlSeconds,
            Optional<NodeId> owner) {}

    /**
     * A lock, with the node of each request.
     *
     * @param sinceMs when this replica applied the grant; empty if the grant came with the state
     */
    record QueuedLock(
            String key,
            boolean isShared,
            String token,
            List<NodeId> holders,
            List<NodeId> waiters,
            Optional<Long> sinceMs) {}
}
