/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Site;
import java.nio.ByteBuffer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;

/** A server of ZooKeeper that syncs each write, and a client of Curator in the same JVM. Nothing is encrypted. */
final class ZooKeeperStore implements Store {
    private final CuratorFramework client;

    ZooKeeperStore(final Site site) throws Exception {
        client = site.startZooKeeper();
    }

    private static String pathOf(final int map, final String key) {
        return "/m" + map + "/" + key;
    }

    @Override
    public void underLock(final String key, final Guarded work) throws Exception {
        final InterProcessMutex lock = new InterProcessMutex(client, "/locks/" + key);
        lock.acquire();
        try {
            work.run();
        } finally {
            lock.release();
        }
    }

    @Override
    public void put(final int map, final String key, final long value) throws Exception {
        final byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        try {
            client.setData().forPath(pathOf(map, key), bytes);
        } catch (final KeeperException.NoNodeException e) {
            client.create().creatingParentsIfNeeded().forPath(pathOf(map, key), bytes);
        }
    }

    /** Without the sync before it, a read may be stale. */
    @Override
    public long get(final String key) throws Exception {
        client.getZookeeperClient().getZooKeeper().sync(pathOf(0, key), (code, path, context) -> {}, null);
        return ByteBuffer.wrap(client.getData().forPath(pathOf(0, key))).getLong();
    }

    @Override
    public void increment(final String key) throws Exception {
        final DistributedAtomicLong counter =
                new DistributedAtomicLong(client, pathOf(0, key), new ExponentialBackoffRetry(1, 6));
        boolean isDone = false;
        while (!isDone) {
            isDone = counter.increment().succeeded();
        }
    }

    @Override
    public void takeAndReturnPermit() throws Exception {
        new InterProcessSemaphoreV2(client, "/exports", PERMITS).acquire().close();
    }

    @Override
    public long ask(final String key, final long number) {
        throw new UnsupportedOperationException("ZooKeeper has no messages: leave it out of --systems");
    }
}
