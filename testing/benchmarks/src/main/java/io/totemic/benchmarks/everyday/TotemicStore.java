/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

/** An embedded node with the settings of the builder, which encrypts. */
final class TotemicStore implements Store {
    static final String KEY_FILE = "authkey";

    private final EmbeddedNode node;
    private final List<ConcurrentMap<String, Long>> maps;

    TotemicStore(final Site site, final boolean isDurable) throws IOException {
        node = EmbeddedNode.builder("everyday")
                .peers(site.addresses().toArray(String[]::new))
                .self(site.address())
                .keyFile(site.directory().resolve(KEY_FILE))
                .stateDirectory(site.stateDirectory())
                .start();
        maps = IntStream.range(0, MAPS)
                .mapToObj(map -> isDurable
                        ? node.map("m" + map, String.class, Long.class)
                        : ReplicatedMap.open(
                                node.totemic(), "m" + map, MapSettings.ofInMemory(String.class, Long.class)))
                .map(ReplicatedMap::asMap)
                .toList();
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
}
