/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package shop;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.stereotype.Component;

/** The generic registry of Spring Integration 7, with each of its types of locks. */
@Component
public class TypedLocks {
    TypedLocks(LockRegistry<DistributedLock> distributed, LockRegistry<Lock> plain, LockRegistry<?> any)
            throws InterruptedException {
        DistributedLock lock = distributed.obtain("typed");
        boolean isLocked = lock.tryLock(Duration.ofMinutes(1), Duration.ofMinutes(1));
        // It is one lock, so the other registries unlock what this one has locked.
        lock.lock(Duration.ofMinutes(1));
        lock.lock();
        lock.unlock();
        plain.obtain("typed").unlock();
        any.obtain("typed").unlock();
        System.out.println("distributed lock " + isLocked);
    }
}
