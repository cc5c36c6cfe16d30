/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Usage;
import io.totemic.replicated.core.NewLife;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The types of a map and its limits. All nodes should have the same settings.
 *
 * <p>Keys are compared by their encoded form. For a class that is all of its fields, whatever its {@code equals} says.
 * A codec of your own must give equal keys equal bytes.
 */
public final class MapSettings<K, V> {

    /** 64 MiB. */
    public static final long LIMIT_BYTES = 64L * 1024 * 1024;

    private static final long LIMIT_MOST_BYTES = 1024L * 1024 * 1024;

    /** Longer than a rolling restart or a healing partition interrupts a cluster with the default settings. */
    @InternalApi
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private enum Option {
        DIRECT_CALLBACKS,
        LEASED_READS,
        MAJORITY_CONFIRMATION,
        /** All releases have stored the keys as the same bytes. */
        PRIMITIVE_KEYS
    }

    private static final Set<Type> PRIMITIVES =
            Set.of(String.class, Long.class, long.class, Integer.class, int.class, byte[].class);

    private final Function<TotemicNode, PayloadCodec<K>> keys;
    private final Function<TotemicNode, PayloadCodec<V>> values;
    private final long limitBytes;
    private final Duration patience;
    private final ReplicationSettings<?, ?> replication;
    private final Set<Option> options;

    private MapSettings(
            final Function<TotemicNode, PayloadCodec<K>> keys,
            final Function<TotemicNode, PayloadCodec<V>> values,
            final long limitBytes,
            final Duration patience,
            final ReplicationSettings<?, ?> replication,
            final Set<Option> options) {
        this.keys = keys;
        this.values = values;
        this.limitBytes = limitBytes;
        this.patience = Deadline.checked(patience);
        this.replication = replication;
        this.options = options;
    }

    /**
     * A map that survives the end of all nodes, as that of {@code Coordinator.map} does. Keys and values are serialised
     * like messages of a group; see {@link TotemicNode#codecOf}.
     */
    public static <K, V> MapSettings<K, V> of(final Class<K> keys, final Class<V> values) {
        return ofInMemory(keys, values).durable();
    }

    /** The same with values of a generic type, such as {@code new PayloadType<List<Order>>() {}}. */
    public static <K, V> MapSettings<K, V> of(final Class<K> keys, final PayloadType<V> values) {
        return ofInMemory(keys, values).durable();
    }

    /** The same with keys and values of generic types. */
    public static <K, V> MapSettings<K, V> of(final PayloadType<K> keys, final PayloadType<V> values) {
        return ofInMemory(keys, values).durable();
    }

    /** The same with codecs of your own. */
    public static <K, V> MapSettings<K, V> of(final PayloadCodec<K> keys, final PayloadCodec<V> values) {
        return ofInMemory(keys, values).durable();
    }

    /** Those of the map that holds a {@link SharedStore}. */
    @InternalApi
    public static MapSettings<String, byte[]> ofStore() {
        return MapSettings.<String, byte[]>inMemory(
                        node -> node.codecOf(PayloadType.of(String.class)),
                        node -> PayloadCodec.BYTES,
                        Set.of(Option.PRIMITIVE_KEYS))
                .durable();
    }

    /** The same as {@link #of(Class, Class)}. */
    public static <K, V> MapSettings<K, V> ofDurable(final Class<K> keys, final Class<V> values) {
        return of(keys, values);
    }

    /** A map whose entries are gone when all nodes have ended. */
    public static <K, V> MapSettings<K, V> ofInMemory(final Class<K> keys, final Class<V> values) {
        return ofInMemory(PayloadType.of(keys), PayloadType.of(values));
    }

    /** The same with values of a generic type. */
    public static <K, V> MapSettings<K, V> ofInMemory(final Class<K> keys, final PayloadType<V> values) {
        return ofInMemory(PayloadType.of(keys), values);
    }

    /** The same with keys and values of generic types. */
    public static <K, V> MapSettings<K, V> ofInMemory(final PayloadType<K> keys, final PayloadType<V> values) {
        return inMemory(
                node -> node.codecOf(keys),
                node -> node.codecOf(values),
                PRIMITIVES.contains(keys.type()) ? Set.of(Option.PRIMITIVE_KEYS) : Set.of());
    }

    /** The same with codecs of your own. */
    public static <K, V> MapSettings<K, V> ofInMemory(final PayloadCodec<K> keys, final PayloadCodec<V> values) {
        Objects.requireNonNull(keys, "keys");
        Objects.requireNonNull(values, "values");
        return inMemory(node -> keys, node -> values, Set.of());
    }

    private static <K, V> MapSettings<K, V> inMemory(
            final Function<TotemicNode, PayloadCodec<K>> keys,
            final Function<TotemicNode, PayloadCodec<V>> values,
            final Set<Option> options) {
        final var replication = ReplicationSettings.ofInMemory(PayloadCodec.BYTES, PayloadCodec.BYTES);
        return new MapSettings<>(keys, values, LIMIT_BYTES, PATIENCE, replication, options);
    }

    /**
     * A copy with another limit of the size. A write that would exceed it is answered with {@link Reason#FULL}. An
     * entry counts its encoded key and value, and 200 bytes, which is about the memory that it needs on each node.
     *
     * @throws IllegalArgumentException unless it is 1 byte to 1 GiB
     */
    public MapSettings<K, V> withLimitBytes(final long bytes) {
        if (bytes < 1 || bytes > LIMIT_MOST_BYTES) {
            throw new IllegalArgumentException("limitBytes is " + bytes + ", must be 1.." + LIMIT_MOST_BYTES);
        }
        return new MapSettings<>(keys, values, bytes, patience, replication, options);
    }

    /**
     * A copy with another time for which an operation is repeated before it is answered with a {@link Reason}; 30 s by
     * default. It covers a whole call, with the wait for room and all attempts of a function.
     */
    public MapSettings<K, V> withTimeout(final Duration timeout) {
        return new MapSettings<>(keys, values, limitBytes, timeout, replication, options);
    }

    /**
     * A copy with another behaviour if the most recent state may be lost; by default the value of
     * {@code totemic.replicas.new-life}.
     */
    public MapSettings<K, V> withNewLife(final NewLife when) {
        return new MapSettings<>(keys, values, limitBytes, patience, replication.withNewLife(when), options);
    }

    /**
     * A copy for a map that survives the end of all nodes: a write is answered when more than half of them have it on
     * disk. See {@link ReplicationSettings#durable()}.
     */
    public MapSettings<K, V> durable() {
        return new MapSettings<>(keys, values, limitBytes, patience, replication.durable(), options);
    }

    /** The same, with another length of the log; see {@link ReplicationSettings#durable(long)}. */
    public MapSettings<K, V> durable(final long logBytes) {
        return new MapSettings<>(keys, values, limitBytes, patience, replication.durable(logBytes), options);
    }

    /**
     * A copy for a map that runs callbacks, and the functions of {@code update}, on the few threads that all maps and
     * locks of its node share. That saves two thread switches in each call. Use it only if they are short and never
     * wait: other maps and locks may stand still meanwhile, so one that waits for them may wait for ever. Listeners
     * still have threads of their own. Nodes may differ in this setting.
     */
    public MapSettings<K, V> withDirectCallbacks() {
        return with(Option.DIRECT_CALLBACKS);
    }

    /**
     * A copy for a map that answers {@link ReplicatedMap#get} and {@link ReplicatedMap#read} without a message while
     * its node has the quorum lease. That needs this setting on all nodes. As soon as one has it, the map serves only
     * where locks do, and after a restart waits for the leases of absent nodes, also with its writes.
     *
     * <p>Reads remain linearizable <b>as long as the rates of the nodes' monotonic clocks differ by at most a
     * tenth</b>. After a clock has stood still, as it may while a virtual machine is paused, a read can be stale.
     * Writes never depend on clocks.
     *
     * <p>The future of a read is often complete when it is returned, so its callbacks run on the calling thread. A read
     * may overtake a write of the same thread that has not been answered.
     */
    public MapSettings<K, V> withLeasedReads() {
        return with(Option.LEASED_READS);
    }

    /**
     * A copy for a map in memory that may answer a call when a majority of its replicas has received it, instead of all
     * nodes. A busy map then goes on while another host is silent, and on three nodes a call saves a network hop.
     *
     * <p><b>The last writes can be lost if a majority of the nodes dies at once.</b> Without this setting, one
     * surviving node has them all. The setting holds for the calls of this node. A durable map always works this way.
     *
     * @throws IllegalArgumentException if the map has leased reads
     */
    public MapSettings<K, V> withMajorityConfirmation() {
        return with(Option.MAJORITY_CONFIRMATION);
    }

    private MapSettings<K, V> with(final Option option) {
        final Set<Option> all = EnumSet.of(option);
        all.addAll(options);
        if (all.contains(Option.LEASED_READS) && all.contains(Option.MAJORITY_CONFIRMATION)) {
            throw new IllegalArgumentException("leased reads need each write on all nodes; use either withLeasedReads()"
                    + " or withMajorityConfirmation()");
        }
        return new MapSettings<>(keys, values, limitBytes, patience, replication, all);
    }

    private Usage usage() {
        if (options.contains(Option.MAJORITY_CONFIRMATION)) {
            return Usage.MAJORITY_CALLS;
        }

        return options.contains(Option.LEASED_READS) ? Usage.LEASED_READS : Usage.CALLS;
    }

    @InternalApi
    public MapEngine.Choices<K, V> on(final TotemicNode node) {
        final PayloadCodec<K> ofKeys = keys.apply(node);
        final boolean hasSpellings =
                ofKeys instanceof SerializedPayloads<K> && !options.contains(Option.PRIMITIVE_KEYS);
        final var codec = new EntryCodec<>(ofKeys, values.apply(node), hasSpellings);
        return new MapEngine.Choices<>(
                codec, limitBytes, patience, replication, usage(), options.contains(Option.DIRECT_CALLBACKS));
    }
}
