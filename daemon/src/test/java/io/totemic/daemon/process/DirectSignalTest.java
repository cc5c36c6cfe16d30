/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class DirectSignalTest {
    /** This fails on a JDK that hands out signals in another way. */
    @Test
    void shouldHandleASignalOnTheThreadThatReceivesIt() throws Exception {
        final CompletableFuture<String> handler = new CompletableFuture<>();
        final Runnable note = () -> handler.complete(Thread.currentThread().getName());
        assertThat(HangupSignal.watch("WINCH", note)).isTrue();
        DirectSignal.replace("WINCH", note);
        assertThat(handler).isNotDone();

        new ProcessBuilder("sh", "-c", "kill -WINCH " + ProcessHandle.current().pid()).start();
        assertThat(handler.get(20, TimeUnit.SECONDS)).isEqualTo("Signal Dispatcher");
    }
}
