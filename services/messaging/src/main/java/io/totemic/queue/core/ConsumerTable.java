/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The consumers of a queue, and among them those with a free slot, the least busy one first. */
public record ConsumerTable(TreePMap<ConsumerId, StoredConsumer> byId, TreePSet<StoredConsumer> free) {

    public static final ConsumerTable EMPTY =
            new ConsumerTable(TreePMap.empty(), TreePSet.empty(StoredConsumer.LEAST_BUSY_FIRST));

    public ConsumerTable with(final StoredConsumer consumer) {
        final StoredConsumer before = byId.get(consumer.id());
        final TreePSet<StoredConsumer> others = before == null ? free : free.minus(before);
        return new ConsumerTable(
                byId.plus(consumer.id(), consumer), consumer.hasRoom() ? others.plus(consumer) : others);
    }

    ConsumerTable without(final ConsumerId id) {
        return new ConsumerTable(byId.minus(id), free.minus(byId.get(id)));
    }
}
