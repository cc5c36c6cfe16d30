/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;

/** A server of ZooKeeper that syncs each write, and a client of Curator in the same JVM. Nothing is encrypted. */
final class ZooKeeperStore implements Store {
    private static final int CLIENT_PORT = 2181;

    private final CuratorFramework client;

    ZooKeeperStore(final Site site) throws Exception {
        final Path data = Files.createDirectories(site.stateDirectory().resolve("data"));
        Files.writeString(data.resolve("myid"), String.valueOf(site.node()));
        final Properties config = new Properties();
        config.setProperty("clientPort", String.valueOf(CLIENT_PORT));
        config.setProperty("initLimit", "10");
        config.setProperty("syncLimit", "5");
        config.setProperty("admin.enableServer", "false");
        for (int node = 1; node <= site.addresses().size(); node++) {
            config.setProperty("server." + node, site.addresses().get(node - 1) + ":2888:3888");
        }
        ZooKeeperServerEmbedded.builder()
                .baseDir(site.stateDirectory())
                .configuration(config)
                .build()
                .start();
        client = CuratorFrameworkFactory.builder()
                .connectString(site.address() + ":" + CLIENT_PORT)
                .ensembleTracker(false)
                .retryPolicy(new ExponentialBackoffRetry(100, 5))
                .build();
        client.start();
        client.blockUntilConnected();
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
