/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.ipc.linux.Affinity;
import io.totemic.ipc.linux.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class RingFirstTest {

    private final CompletableFuture<Void> end = new CompletableFuture<>();

    @TempDir
    private Path root;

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

    private void count(final int limited, final int throttled) throws IOException {
        Files.writeString(
                root.resolve("sys/fs/cgroup/cpu.stat"), "nr_periods " + limited + "\nnr_throttled " + throttled);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepACoreForTheRingUntilTheLimitHasPassed(final boolean isRemoved) throws IOException {
        assumeThat(Host.missing()).isEmpty();
        final int ring = start("totemic-ring-" + (isRemoved ? 8 : 9));
        final int other = start("other " + isRemoved);
        final BitSet all = Affinity.of(ring);
        final Map<Integer, String> threads = RingFirst.threads();
        threads.keySet().retainAll(List.of(ring, other));
        Files.createDirectories(root.resolve("sys/fs/cgroup"));
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), "0::/");
        final RingFirst watch = new RingFirst(new ProcessorLimit(root), () -> threads);

        for (int look = 1; look <= RingFirst.CALM_LOOKS + 1; look++) {
            count(look, Math.min(look, 2));
            watch.look();
            assertThat(Affinity.of(ring)).isEqualTo(all);
            assertThat(Affinity.of(other).cardinality()).isEqualTo(Math.max(1, all.cardinality() - 1));
            if (isRemoved && look == 3) {
                break;
            }
        }
        if (!isRemoved) {
            count(100, 2);
        }
        watch.look();

        assertThat(Affinity.of(other)).isEqualTo(all);
    }
}
