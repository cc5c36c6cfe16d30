/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.replicated.engine.core.Version;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ClientsTest {

    @Test
    void shouldKeepFewStatesWhileTheDisksAreFarBehindAndShowNoneTooEarly() {
        final Clients<Long, Long> clients = new Clients<>(0L, Version.UNKNOWN, new ClientLine<>(news -> {}));
        clients.becomeDurable();
        for (long index = 1; index <= 10_000; index++) {
            clients.onApplied(index, new Version(1, 1, index, 0), 0, null, 0);
        }

        final Set<Long> shown = new TreeSet<>();
        for (long index = 1; index <= 10_000; index++) {
            clients.confirm(index);
            assertThat(clients.state())
                    .isBetween(index - 256, index)
                    .isEqualTo(clients.place().index());
            shown.add(clients.state());
        }

        assertThat(shown).hasSizeLessThan(300).contains(10_000L);
        assertThat(clients.unconfirmedBytes()).isZero();
    }
}
