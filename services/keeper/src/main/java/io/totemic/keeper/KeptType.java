/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.spi.Keeping;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A type of replicated state that keepers hold, known by the prefix of its groups. */
record KeptType<T>(
        String prefix, BiFunction<TotemicNode, String, T> opener, Predicate<T> isClosed, Consumer<T> closer) {

    static final String LOCKS = "totemic.locks/";

    /** The replica can store the map. Whether it does is decided by the applications that have it open. */
    private static final MapSettings<byte[], byte[]> ANY_MAP =
            MapSettings.of(PayloadCodec.BYTES, PayloadCodec.BYTES).durable();

    private static final List<KeptType<?>> ALL = List.of(
            new KeptType<>("totemic.map/", KeptType::openMap, ReplicatedMap::isClosed, ReplicatedMap::close),
            new KeptType<>(QueueStore.KIND.prefix(), KeptType::openQueue, WorkQueue::isClosed, WorkQueue::close),
            new KeptType<>(TopicStore.KIND.prefix(), KeptType::openTopic, Topic::isClosed, Topic::close),
            new KeptType<Locks>(LOCKS, Locks::open, Locks::isClosed, Locks::close));

    /** A state that the keeper has opened. */
    record Kept(BooleanSupplier isClosed, Runnable close, Keeping.Note note) {}

    /** Empty if this group cannot be kept. */
    static Optional<KeptType<?>> of(final String group) {
        return ALL.stream().filter(type -> group.startsWith(type.prefix)).findFirst();
    }

    static List<String> prefixes() {
        return ALL.stream().map(KeptType::prefix).toList();
    }

    Kept open(final TotemicNode node, final String group, final Keeping.Note note) {
        final T state = opener.apply(node, group.substring(prefix.length()));
        return new Kept(() -> isClosed.test(state), () -> closer.accept(state), note);
    }

    /** Settings without a bound leave the retention to the applications. */
    private static Topic<byte[]> openTopic(final TotemicNode node, final String name) {
        return ReplicatedTopic.open(
                node, name, TopicSettings.of(PayloadCodec.BYTES).durable());
    }

    private static ReplicatedMap<byte[], byte[]> openMap(final TotemicNode node, final String name) {
        return ReplicatedMap.open(node, name, ANY_MAP);
    }

    private static WorkQueue<byte[]> openQueue(final TotemicNode node, final String name) {
        return ReplicatedQueue.open(node, name, QueueSettings.of(PayloadCodec.BYTES));
    }
}
