/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.ISemaphore;
import io.totemic.benchmarks.harness.Site;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;

/** A member of Hazelcast's free CP Subsystem, which neither stores nor encrypts. Each entry is an atomic long. */
final class HazelcastStore implements Store {
    private final CPSubsystem subsystem;
    private final IExecutorService executor;
    private final Map<String, ISemaphore> semaphores = new ConcurrentHashMap<>();
    private final Map<String, IAtomicLong> entries = new ConcurrentHashMap<>();
    private final Map<String, Lock> locks = new ConcurrentHashMap<>();

    HazelcastStore(final Site site) {
        // The class for this setting has an annotation that javac warns of, because its jar is missing.
        final Config config = Config.loadFromString("hazelcast: {cp-subsystem: {cp-member-count: %d}}"
                        .formatted(site.addresses().size()))
                .setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(site.address());
        final JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(site.addresses());
        final HazelcastInstance instance = Hazelcast.newHazelcastInstance(config);
        subsystem = instance.getCPSubsystem();
        executor = instance.getExecutorService("echoes");
    }

    private IAtomicLong entry(final int map, final String key) {
        return entries.computeIfAbsent(map + "/" + key, subsystem::getAtomicLong);
    }

    @Override
    public void underLock(final String key, final Guarded work) throws Exception {
        final Lock lock = locks.computeIfAbsent(key, subsystem::getLock);
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void put(final int map, final String key, final long value) {
        entry(map, key).getAndSet(value);
    }

    @Override
    public long get(final String key) {
        return entry(0, key).get();
    }

    @Override
    public void increment(final String key) {
        entry(0, key).incrementAndGet();
    }

    @Override
    public void takeAndReturnPermit() throws InterruptedException {
        final ISemaphore semaphore = semaphores.computeIfAbsent("exports", name -> {
            final ISemaphore opened = subsystem.getSemaphore(name);
            opened.init(PERMITS);
            return opened;
        });
        semaphore.acquire();
        semaphore.release();
    }

    private record Echo(long number) implements Callable<Long>, Serializable {
        @Override
        public Long call() {
            return number;
        }
    }

    @Override
    public long ask(final String key, final long number) throws Exception {
        return executor.submitToKeyOwner(new Echo(number), key).get();
    }
}
