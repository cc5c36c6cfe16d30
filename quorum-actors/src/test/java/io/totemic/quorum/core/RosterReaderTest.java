/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RosterReaderTest {
    private final RosterReader reader = new RosterReader();

    private static Roster roster(final int votesOfLastNode) {
        return new Roster(new TreeMap<>(Map.of(NodeId.of(1), 1, NodeId.of(2), votesOfLastNode)), 3, TallyModes.PLAIN);
    }

    private static ByteBuffer encoded(final Roster... rosters) {
        final ByteBuffer bytes = ByteBuffer.allocate(1024);
        for (final Roster roster : rosters) {
            RosterCodec.put(bytes, roster);
        }
        return bytes.flip();
    }

    @Test
    void shouldDecodeARepeatedRosterOnceAndNoticeADifferenceInTheLastField() {
        final ByteBuffer bytes = encoded(roster(1), roster(1), roster(2), roster(1));
        assertThat(reader.get(bytes)).isEqualTo(roster(1)).isSameAs(reader.get(bytes));
        assertThat(reader.get(bytes)).isEqualTo(roster(2));
        assertThat(reader.get(bytes)).isEqualTo(roster(1));
        assertThat(bytes.hasRemaining()).isFalse();
    }

    @Test
    void shouldNotTakeADamagedRosterForTheLastOne() {
        final ByteBuffer whole = encoded(roster(1));
        assertThat(reader.get(whole)).isEqualTo(roster(1));
        assertThatThrownBy(() -> reader.get(whole.slice(0, whole.limit() - 1)))
                .isInstanceOf(BufferUnderflowException.class);
        assertThat(reader.get(encoded(roster(-1)))).isNull();
        assertThat(reader.get(encoded(roster(1)))).isEqualTo(roster(1));
    }
}
