/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.Position;
import org.junit.jupiter.api.Test;

final class VersionTest {

    @Test
    void shouldPutANewLifeOfAnOldStateBeyondWhatWasStoredOnItsYoungRing() {
        final Version present = new Version(4, 8, 1_000_000_000, 1);
        final Version absent = new Version(4, 8, 1_000_000_100, 2);

        assertThat(present.inNewLife(new Position(new RingId(NodeId.of(1), 8), 20, 0)))
                .isGreaterThan(absent);
    }
}
