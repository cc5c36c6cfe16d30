/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.transport.ThreadStarter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class ThreadStarterTest {

    @Test
    void shouldNotKeepItsCallerWaitingForAPoolThatStartsAThread() {
        final ThreadStarter starter = new ThreadStarter("starter");
        final CompletableFuture<Void> started = new CompletableFuture<>();
        final CompletableFuture<Void> run = new CompletableFuture<>();

        starter.pass(() -> run.complete(null), task -> {
            started.join();
            task.run();
        });

        assertThat(run).isNotDone();
        started.complete(null);
        assertThat(run).succeedsWithin(Duration.ofSeconds(20));
    }
}
