/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.Niceness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class RingFirstTest {

    private final CompletableFuture<Void> end = new CompletableFuture<>();

    @AfterEach
    void endThreads() {
        end.complete(null);
    }

    /** Returns the id that the kernel has for the new thread. */
    private int start(final String name) {
        final CompletableFuture<Void> running = new CompletableFuture<>();
        new Thread(
                        () -> {
                            running.complete(null);
                            end.join();
                        },
                        name)
                .start();
        running.join();
        return RingFirst.threads().entrySet().stream()
                .filter(thread -> thread.getValue().strip().equals(name))
                .findAny()
                .orElseThrow()
                .getKey();
    }

    @Test
    void shouldLowerOtherThreadsOnlyOnceAndLeaveTheRingAlone() {
        assumeThat(Host.missing()).isEmpty();
        final int ring = start("totemic-ring-9");
        final int other = start("not the ring");
        final int before = Niceness.of(ring);
        final Map<Integer, String> threads = RingFirst.threads();
        threads.keySet().retainAll(List.of(ring, other));

        RingFirst.lowerOthers(threads);
        RingFirst.lowerOthers(threads);

        assertThat(Niceness.of(ring)).isEqualTo(before);
        assertThat(Niceness.of(other)).isEqualTo(Math.min(19, before + 10));
    }
}
