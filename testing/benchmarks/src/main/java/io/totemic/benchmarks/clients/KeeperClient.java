/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.systemtests.clients.Credentials;
import java.time.Duration;
import java.util.List;

/** Totemic's client at its defaults. */
final class KeeperClient implements MeasuredClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TotemicClient client;
    private final SharedMap<String, byte[]> map;

    KeeperClient(final List<String> servers) {
        client = Credentials.connect(servers);
        map = client.map("bench", String.class, byte[].class);
    }

    @Override
    public void put(final String key, final byte[] value) {
        map.writeAndWait(List.of(Write.put(key, value)), TIMEOUT);
    }

    @Override
    public byte[] get(final String key) {
        return map.asMap().get(key);
    }

    @Override
    public void lockAndUnlock() {
        final Locks.Held lock = (Locks.Held) client.acquire("bench", Mode.EXCLUSIVE, TIMEOUT)
                .toCompletableFuture()
                .join();
        lock.release().toCompletableFuture().join();
    }

    @Override
    public void close() {
        client.close();
    }
}
