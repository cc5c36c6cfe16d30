/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Site;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.post.Recipients;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.roles.Entities;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An embedded node with the settings of the builder, which encrypts. */
final class TotemicStore implements Store {
    /** This class also runs on the jars of the previous release, as a baseline. */
    @MixedWith(Level.V0_6)
    private static final boolean HAS_ADD = Stream.of(ReplicatedMap.class.getMethods())
            .anyMatch(method -> method.getName().equals("add"));

    private final EmbeddedNode node;
    private final List<ConcurrentMap<String, Long>> maps;
    private final ReplicatedMap<String, Long> counters;

    TotemicStore(final Site site, final boolean isDurable) throws IOException {
        node = site.totemic("everyday").start();
        final List<ReplicatedMap<String, Long>> opened = IntStream.range(0, MAPS)
                .mapToObj(map -> isDurable
                        ? node.map("m" + map, String.class, Long.class)
                        : ReplicatedMap.open(
                                node.totemic(), "m" + map, MapSettings.ofInMemory(String.class, Long.class)))
                .toList();
        maps = opened.stream().map(ReplicatedMap::asMap).toList();
        counters = opened.get(0);
    }

    @Override
    public void underLock(final String key, final Guarded work) throws Exception {
        final Lock lock = node.lock(key);
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void put(final int map, final String key, final long value) {
        maps.get(map).put(key, value);
    }

    @Override
    public long get(final String key) {
        return maps.get(0).get(key);
    }

    @Override
    public void increment(final String key) {
        maps.get(0).merge(key, 1L, Long::sum);
    }

    @Override
    public void add(final String key) {
        if (HAS_ADD) {
            counters.add(key, 1).toCompletableFuture().join();
        } else {
            increment(key);
        }
    }

    @Override
    public void takeAndReturnPermit() throws InterruptedException {
        node.semaphore("exports", PERMITS)
                .acquire()
                .release()
                .toCompletableFuture()
                .join();
    }

    @Override
    public long ask(final String key, final long number) {
        return Echoes.of(node).ask(key, number).toCompletableFuture().join();
    }

    /** A class of its own, so that the store still loads beside a release without entities. */
    private static final class Echoes {
        private record Request(Long number, ActorRef<Long> replyTo) {}

        private static Recipients<Long, Long> started;

        static synchronized Recipients<Long, Long> of(final EmbeddedNode node) {
            if (started == null) {
                started = Entities.start(
                        node.totemic(),
                        "echoes",
                        Long.class,
                        Long.class,
                        Request::new,
                        (key, token) -> Behaviors.receiveMessage(request -> {
                            request.replyTo.tell(request.number);
                            return Behaviors.same();
                        }));
            }
            return started;
        }
    }
}
