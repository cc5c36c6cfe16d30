/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of the JDK's locks, on three real nodes. */
@Tag("full")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what is tested
final class ClusterLockTest {

    @RegisterExtension
    private final LocalCluster cluster = LocalCluster.ofNodes(3);

    @Test
    void shouldGrantAFreeLockOnAReadyNodeAndOnATableThatIsStarting() throws InterruptedException {
        final Locks.Attempt first = cluster.node(1).locks().tryLock("a", Mode.EXCLUSIVE, Duration.ZERO);
        assertThat(first).isInstanceOf(Locks.Held.class);
        ((Locks.Held) first).close();

        final List<Locks> tables = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> Locks.open(cluster.node(id).totemic(), "new"))
                .toList();
        final FencedLock lock = tables.get(0).readWriteLock("a").writeLock();
        assertThat(lock.tryLock(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(tables.get(1).readWriteLock("a").writeLock().tryLock()).isFalse();
        lock.unlock();
    }

    @Test
    void shouldSayNotHeldAfterALossAndStayUsable() {
        final FencedLock lost = cluster.node(3).lock("taken over");
        final FencedLock other = cluster.node(1).lock("taken over");
        lost.lock();
        lost.lock();

        cluster.isolate(3);
        other.lock();

        assertThatThrownBy(lost::lock).isInstanceOf(LockLostException.class);
        assertThat(lost.isHeldByCurrentThread()).isFalse();
        assertThat(lost.getHoldCount()).isEqualTo(2);
        assertThat(other.isHeldByCurrentThread()).isTrue();
        other.unlock();
        cluster.heal();
        lost.lock();
        assertThat(lost.getHoldCount()).isEqualTo(1);
        lost.unlock();

        assertThat(other.tryLock()).isTrue();
        other.unlock();
        assertThat(lost.getHoldCount()).isEqualTo(2);
        assertThat(lost.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lost::unlock).isInstanceOf(LockLostException.class);
    }

    /** Without any majority the lock is only suspended, and would return to the thread that has skipped its unlock. */
    @Test
    void shouldReleaseASuspendedLockThatWasReportedAsNotHeld() throws InterruptedException {
        final FencedLock suspended = cluster.node(1).lock("a");
        suspended.lock();

        cluster.partition();
        awaitUntil(() -> !suspended.isHeldByCurrentThread());
        cluster.heal();

        final FencedLock other = cluster.node(2).lock("a");
        other.lock();
        assertThat(suspended.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(suspended::unlock).isInstanceOf(LockLostException.class);
        other.unlock();
    }
}
