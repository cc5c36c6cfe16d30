/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.engine.Doubts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What only the locks of a node do. {@code LockContractTest} has what they share with those of a client. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what is tested
final class FencedLockTest {

    private static EmbeddedNode node;

    @BeforeAll
    static void start() {
        node = EmbeddedNode.startAlone();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void shouldThrowInsteadOfCallingALockOfAClosedTableTaken() {
        final Locks locks = Locks.open(node.totemic(), "closed");
        final FencedLock lock = locks.readWriteLock("a").writeLock();
        lock.lock();

        locks.close();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::tryLock)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
        assertThatThrownBy(() -> lock.tryLock(1, TimeUnit.SECONDS)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    }

    @Test
    void shouldWaitForTheEndOfADoubtOnlyWithUntimedReentry() throws InterruptedException {
        final FencedLock lock = node.lock("in doubt");
        lock.lock();
        final Runnable confirm = Doubts.castOn(lock.entered().held());

        assertThat(lock.tryLock()).isFalse();
        CompletableFuture.delayedExecutor(1_300, TimeUnit.MILLISECONDS).execute(confirm);
        assertThat(lock.withUntimedReentry().tryLock(1, TimeUnit.MILLISECONDS)).isTrue();

        assertThat(lock.getHoldCount()).isEqualTo(2);
        lock.unlock();
        lock.withUntimedReentry().unlock();
        try (Locks.Held other = held(request("in doubt", Mode.EXCLUSIVE))) {
            assertThat(node.lock(other.key()).withUntimedReentry().tryLock()).isFalse();
        }
    }

    private static CompletableFuture<Locks.Attempt> request(final String key, final Mode mode) {
        return node.locks().acquire(key, mode, null).toCompletableFuture();
    }

    private static Locks.Held held(final CompletableFuture<Locks.Attempt> attempt) {
        return (Locks.Held) attempt.join();
    }
}
