/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.passes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.Seeds;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads that wait for each other's locks fail the test, although it does not await them. */
final class LockCyclesTest {

    private static BlockingCode takes(final String first, final String second) {
        return totemic -> {
            totemic.lock(first).lock();
            Thread.sleep(3000);
            totemic.lock(second).lock();
        };
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNameEachThreadLockAndStack() {
        assertThatThrownBy(() -> Seeds.ofNodes(3).count(1).check(cluster -> {
                    cluster.keepOn(1, 2, 3).start().awaitOneRing().startThread(1, "ab", takes("a", "b"));
                    cluster.client(2).startThread("ba", takes("b", "a"));
                    cluster.runFor(ofSeconds(15));
                }))
                .hasMessageContaining(
                        "thread ab on node 1 waits for lock \"b\", which is held by thread ba on client-1")
                .hasMessageContaining(
                        "thread ba on client-1 waits for lock \"a\", which is held by thread ab on node 1")
                .hasMessageFindingMatch("(?s)LockCyclesTest.java.*LockCyclesTest.java");
    }

    @Test
    void shouldFindAReaderInLineBehindAWriter() {
        assertThat(failureOf(cluster -> {
                    cluster.startThread(1, "reader", totemic -> {
                        totemic.readWriteLock("a").readLock().lock();
                        Thread.sleep(1000);
                        totemic.lock("b").lockInterruptibly();
                    });
                    cluster.startThread(1, "late", totemic -> {
                        totemic.lock("b").lock();
                        cluster.startThread(1, "writer", same -> same.lock("a").lock());
                        Thread.sleep(500);
                        totemic.readWriteLock("a").readLock().lock();
                    });
                    cluster.runFor(ofSeconds(15));
                }))
                .contains("thread late on node 1 waits for read lock \"a\", in line behind thread writer");
    }

    @Test
    void shouldPassACycleThatADeadlineEnds() {
        passes(cluster -> {
            final var both = cluster.startThread(1, "ab", takes("a", "b"));
            cluster.startThread(1, "ba", totemic -> {
                totemic.lock("b").lock();
                try {
                    assertThat(totemic.lock("a").tryLock(10, TimeUnit.SECONDS)).isFalse();
                } finally {
                    totemic.lock("b").unlock();
                }
            });
            cluster.await(both, ofSeconds(30));
        });
    }
}
