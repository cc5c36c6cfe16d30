/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ipc.core.ClientLag.Room;
import io.totemic.protocol.group.Lag;
import org.junit.jupiter.api.Test;

final class ClientLagTest {

    private static final long MIB = 1 << 20;

    private final ClientLag lag = new ClientLag();

    @Test
    void shouldPauseTheGroupFromEightMebibytesUntilHalfIsRead() {
        assertThat(after(8 * MIB - 1, Room.AMPLE)).isEqualTo(Lag.NONE);
        assertThat(after(8 * MIB, Room.AMPLE)).isEqualTo(Lag.GROUP);
        assertThat(lag.mustRead(8 * MIB, Room.AMPLE)).isFalse();
        assertThat(after(4 * MIB, Room.AMPLE)).isEqualTo(Lag.GROUP);
        assertThat(after(4 * MIB - 1, Room.AMPLE)).isEqualTo(Lag.NONE);
    }

    @Test
    void shouldPauseItEarlyIfTheBudgetIsTight() {
        assertThat(after(MIB, Room.TIGHT)).isEqualTo(Lag.WHOLE_GROUP);
        assertThat(lag.mustRead(MIB, Room.TIGHT)).isTrue();
    }

    @Test
    void shouldThrottleTheRingOnlyForAClientWithWaitingEvents() {
        assertThat(after(0, Room.NONE)).isEqualTo(Lag.NONE);
        assertThat(after(1, Room.SCARCE)).isEqualTo(Lag.NONE);
        assertThat(after(1, Room.NONE)).isEqualTo(Lag.RING);
        assertThat(after(1, Room.SCARCE)).isEqualTo(Lag.RING);
        assertThat(after(1, Room.TIGHT)).isEqualTo(Lag.NONE);
        assertThat(after(32 * MIB, Room.AMPLE)).isEqualTo(Lag.RING);
    }

    private Lag after(final long waitingBytes, final Room room) {
        lag.update(waitingBytes, room);
        return lag.lag();
    }
}
