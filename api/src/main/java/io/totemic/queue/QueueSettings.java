/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The type of a queue's jobs, and its limits on this node. */
public final class QueueSettings<T> {

    /** 64 MiB. */
    public static final long LIMIT_BYTES = 64L * 1024 * 1024;

    /** 1 GiB. */
    @InternalApi
    public static final long LIMIT_MOST_BYTES = 1024L * 1024 * 1024;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Function<TotemicNode, PayloadCodec<T>> codec;
    private final long limitBytes;
    private final Duration timeout;
    private final Optional<InstantSource> clock;

    private QueueSettings(
            final Function<TotemicNode, PayloadCodec<T>> codec,
            final long limitBytes,
            final Duration timeout,
            final Optional<InstantSource> clock) {
        this.codec = codec;
        this.limitBytes = limitBytes;
        this.timeout = Deadline.checked(timeout);
        this.clock = clock;
    }

    /** Values that are serialised like those of a map. */
    public static <T> QueueSettings<T> of(final Class<T> type) {
        return of(PayloadType.of(type));
    }

    /** The same for a generic type. */
    public static <T> QueueSettings<T> of(final PayloadType<T> type) {
        return new QueueSettings<>(node -> node.codecOf(type), LIMIT_BYTES, TIMEOUT, Optional.empty());
    }

    /** Values with this codec. */
    public static <T> QueueSettings<T> of(final PayloadCodec<T> codec) {
        Objects.requireNonNull(codec, "codec");
        return new QueueSettings<>(node -> codec, LIMIT_BYTES, TIMEOUT, Optional.empty());
    }

    /**
     * A copy with another size beyond which this node's new jobs fail as {@code FULL}. A job counts its encoded value
     * and about 280 bytes. Dead jobs count only as far as they exceed this size themselves.
     *
     * @throws IllegalArgumentException unless it is 1 byte to 1 GiB
     */
    public QueueSettings<T> withLimitBytes(final long bytes) {
        if (bytes < 1 || bytes > LIMIT_MOST_BYTES) {
            throw new IllegalArgumentException("limitBytes is " + bytes + ", must be 1.." + LIMIT_MOST_BYTES);
        }
        return new QueueSettings<>(codec, bytes, timeout, clock);
    }

    /** A copy with another time than 30 s for which a call is repeated before it fails. */
    public QueueSettings<T> withTimeout(final Duration time) {
        return new QueueSettings<>(codec, limitBytes, time, clock);
    }

    /** A copy with another wall clock than that of the node. It must neither block nor throw. */
    public QueueSettings<T> withClock(final InstantSource source) {
        return new QueueSettings<>(codec, limitBytes, timeout, Optional.of(source));
    }

    @InternalApi
    public QueueEngine.Choices<T> on(final TotemicNode node) {
        return new QueueEngine.Choices<>(codec.apply(node), limitBytes, timeout, clock);
    }
}
