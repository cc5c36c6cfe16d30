/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import static io.totemic.replicated.StateLimits.KEPT;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.core.NewLife;
import io.totemic.topic.data.Retention;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

/**
 * The type of a topic, and how much it retains.
 *
 * <p>The retention belongs to the topic, and is 16 MiB at first. A node that opens the topic sets the bounds that its
 * settings name, for all nodes. A bound that they do not name stays as it is stored.
 */
public final class TopicSettings<T> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration AGE_MAX = Duration.ofDays(3_650);
    private static final ReplicationSettings<?, ?> IN_MEMORY =
            ReplicationSettings.ofInMemory(PayloadCodec.BYTES, PayloadCodec.BYTES);

    private final Function<TotemicNode, PayloadCodec<T>> values;
    private final StateLimits bounds;
    private final Duration timeout;
    private final ReplicationSettings<?, ?> replication;

    private TopicSettings(
            final Function<TotemicNode, PayloadCodec<T>> values,
            final StateLimits bounds,
            final Duration timeout,
            final ReplicationSettings<?, ?> replication) {
        this.values = values;
        this.bounds = bounds;
        this.timeout = timeout;
        this.replication = replication;
    }

    /**
     * A topic that survives the end of all nodes, as that of {@code Coordinator.topic} does. Values are serialised like
     * those of a map; see {@link TotemicNode#codecOf}.
     */
    public static <T> TopicSettings<T> of(final Class<T> values) {
        return ofInMemory(values).durable();
    }

    /** The same with a generic type, such as {@code new PayloadType<List<Order>>() {}}. */
    public static <T> TopicSettings<T> of(final PayloadType<T> values) {
        return ofInMemory(values).durable();
    }

    /** The same with a codec of your own. */
    public static <T> TopicSettings<T> of(final PayloadCodec<T> values) {
        return ofInMemory(values).durable();
    }

    /** The same as {@link #of(Class)}. */
    public static <T> TopicSettings<T> ofDurable(final Class<T> values) {
        return of(values);
    }

    /** A topic whose events are gone when all nodes have ended. */
    public static <T> TopicSettings<T> ofInMemory(final Class<T> values) {
        return ofInMemory(PayloadType.of(values));
    }

    /** The same with a generic type. */
    public static <T> TopicSettings<T> ofInMemory(final PayloadType<T> values) {
        Objects.requireNonNull(values, "values");
        return new TopicSettings<>(node -> node.codecOf(values), StateLimits.ALL_KEPT, TIMEOUT, IN_MEMORY);
    }

    /** The same with a codec of your own. */
    public static <T> TopicSettings<T> ofInMemory(final PayloadCodec<T> values) {
        Objects.requireNonNull(values, "values");
        return new TopicSettings<>(node -> values, StateLimits.ALL_KEPT, TIMEOUT, IN_MEMORY);
    }

    /**
     * A copy that retains at most so many events. Subscribers read only what is retained, so allow for the longest
     * burst.
     *
     * @throws IllegalArgumentException unless it is positive
     */
    public TopicSettings<T> withMaxEvents(final int events) {
        return with(new StateLimits(KEPT, Retention.checkedEvents(events), KEPT));
    }

    /**
     * A copy that retains at most so many bytes. An event counts its key, its encoded value, and 200 bytes.
     *
     * @throws IllegalArgumentException unless it is 200 bytes to 1 GiB
     */
    public TopicSettings<T> withMaxBytes(final long bytes) {
        return with(new StateLimits(Retention.checkedBytes(bytes), KEPT, KEPT));
    }

    /**
     * A copy that removes events of this age, which is rounded up to seconds. None is removed earlier. Time in which
     * the topic does not serve is not counted.
     *
     * @throws IllegalArgumentException unless it is 1 s to 3650 days
     */
    public TopicSettings<T> withMaxAge(final Duration age) {
        if (age.toSeconds() < 1 || age.compareTo(AGE_MAX) > 0) {
            throw new IllegalArgumentException("maxAge is " + age + ", must be 1 s to " + AGE_MAX.toDays() + " days");
        }
        return with(new StateLimits(KEPT, KEPT, (int) age.minusNanos(1).toSeconds() + 1));
    }

    /** A copy that names the defaults of all three bounds: 16 MiB, any number of events, and any age. */
    public TopicSettings<T> withDefaultBounds() {
        return with(new StateLimits(0, 0, 0));
    }

    /** A copy with another time for which a call is repeated before it fails; 30 s by default. */
    public TopicSettings<T> withTimeout(final Duration limit) {
        return new TopicSettings<>(values, bounds, Deadline.checked(limit), replication);
    }

    /** A copy with another behaviour if the latest events may be lost; by default {@code totemic.replicas.new-life}. */
    public TopicSettings<T> withNewLife(final NewLife when) {
        return new TopicSettings<>(values, bounds, timeout, replication.withNewLife(when));
    }

    /** A copy for a topic that survives the end of all nodes; see {@link ReplicationSettings#durable()}. */
    public TopicSettings<T> durable() {
        return new TopicSettings<>(values, bounds, timeout, replication.durable());
    }

    /** The same, with another length of the log; see {@link ReplicationSettings#durable(long)}. */
    public TopicSettings<T> durable(final long logBytes) {
        return new TopicSettings<>(values, bounds, timeout, replication.durable(logBytes));
    }

    StateLimits bounds() {
        return bounds;
    }

    private TopicSettings<T> with(final StateLimits named) {
        return new TopicSettings<>(values, named.over(bounds), timeout, replication);
    }

    @InternalApi
    public TopicEngine.Choices<T> on(final TotemicNode node) {
        return new TopicEngine.Choices<>(values.apply(node), bounds, timeout, replication);
    }
}
