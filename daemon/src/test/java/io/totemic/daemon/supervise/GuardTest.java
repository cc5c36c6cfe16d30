/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class GuardTest {
    private static final List<byte[]> UNMARKED = Caller.encode(List.of("env", "-i", "sleep", "200"));

    @Test
    void shouldKillACommandWhoseGroupItWasNeverTold() throws Exception {
        final Guard guard = Guard.start("test");
        final Child child = Child.start(UNMARKED, Caller.read().withoutInput(), Optional.of(guard.openGate()));

        guard.end();

        assertThat(child.status().get()).isEqualTo(128 + 9);
    }

    @Test
    void shouldLetNoCommandBeginOnceItHasActed() throws Exception {
        final Guard guard = Guard.start("test");
        final Optional<Path> gate = Optional.of(guard.openGate());

        guard.end();

        assertThatIOException()
                .isThrownBy(() -> Child.start(UNMARKED, Caller.read().withoutInput(), gate));
    }
}
