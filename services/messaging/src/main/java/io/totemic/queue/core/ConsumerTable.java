/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The consumers of a queue.
 *
 * @param free those with a free slot, the least busy one first
 * @param failing those whose last attempts have all failed
 * @param sound how many take jobs and are not failing
 * @param bytes their memory without that of their claims
 */
public record ConsumerTable(
        TreePMap<ConsumerId, StoredConsumer> byId,
        TreePSet<StoredConsumer> free,
        TreePSet<ConsumerId> failing,
        int sound,
        long bytes) {

    public static final ConsumerTable EMPTY = new ConsumerTable(
            TreePMap.empty(), TreePSet.empty(StoredConsumer.LEAST_BUSY_FIRST), TreePSet.empty(), 0, 0);

    public ConsumerTable with(final StoredConsumer consumer) {
        final StoredConsumer before = byId.get(consumer.id());
        final ConsumerTable others = before == null ? this : uncounting(before, byId);
        return new ConsumerTable(
                byId.plus(consumer.id(), consumer),
                consumer.hasRoom() ? others.free.plus(consumer) : others.free,
                consumer.conduct().isFailing() ? others.failing.plus(consumer.id()) : others.failing,
                others.sound + (consumer.isSound() ? 1 : 0),
                others.bytes + consumer.bytes());
    }

    ConsumerTable without(final ConsumerId id) {
        return uncounting(byId.get(id), byId.minus(id));
    }

    private ConsumerTable uncounting(final StoredConsumer consumer, final TreePMap<ConsumerId, StoredConsumer> all) {
        return new ConsumerTable(
                all,
                free.minus(consumer),
                failing.minus(consumer.id()),
                sound - (consumer.isSound() ? 1 : 0),
                bytes - consumer.bytes());
    }

    /** The ids of all but the {@linkplain ScheduleGuard guards}. */
    public Stream<ConsumerId> ofApplications() {
        return byId.keySet().stream().filter(id -> !ScheduleGuard.hasNumber(id.number()));
    }

    /** Whether a consumer takes jobs, now or when one of its handlers has ended. */
    public boolean isAnyWorking() {
        return sound > 0 || failing.stream().anyMatch(id -> byId.get(id).isWorking());
    }

    /** Whether a rest ends only after this tick. */
    boolean isAnyRestingAt(final long tick) {
        return !failing.isEmpty()
                && failing.stream().anyMatch(id -> byId.get(id).conduct().restsUntil() > tick);
    }
}
