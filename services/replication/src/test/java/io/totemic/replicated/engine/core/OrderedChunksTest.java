/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Transfers of a state. The cases with inconsistent chunks were found by fuzzing. */
class OrderedChunksTest {

    private static final GroupMember SOURCE = new GroupMember(NodeId.of(2), 1);
    private static final Round ROUND = new Round(8, SOURCE, 3);

    private final OrderedChunks transfer = new OrderedChunks(ROUND, SOURCE, true);

    @Test
    void shouldPutAStateTogether() {
        assertThat(take(transfer.next(false, new byte[] {1, 2, 3}, 5))).isFalse();
        assertThat(take(transfer.next(false, new byte[] {4, 5, 6}, 2))).isFalse();
        assertThat(take(transfer.next(false, new byte[] {7, 8}, 0))).isTrue();
        assertThat(transfer.content().takeRest()).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void shouldPutAnEmptyStateTogether() {
        assertThat(take(transfer.next(false, new byte[0], 0))).isTrue();
        assertThat(transfer.content().takeRest()).isEmpty();
    }

    /** Regression: a message of a few bytes that announced two gigabytes ended the process. */
    @Test
    void shouldAllocateWhatHasComeAndNotWhatIsAnnounced() {
        final com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(take(chunk(0, Integer.MAX_VALUE, 1, 2, 3))).isFalse();

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1_000_000);
    }

    /** Regression: a state longer than the first chunk had announced was written beyond the end of the array. */
    @Test
    void shouldNotAcceptAChunkOfALongerState() {
        take(chunk(0, 5, 1, 2, 3));

        assertThat(transfer.accepts(SOURCE, chunk(3, 9, 4, 5, 6))).isFalse();
        assertThat(take(chunk(3, 5, 4, 5))).isTrue();
        assertThat(transfer.content().takeRest()).containsExactly(1, 2, 3, 4, 5);
    }

    /** Regression: a shorter state was regarded as complete, with zeros at its end. */
    @Test
    void shouldNotAcceptAChunkOfAShorterState() {
        take(chunk(0, 50, 1, 2, 3));

        assertThat(transfer.accepts(SOURCE, chunk(3, 4, 4))).isFalse();
    }

    private boolean take(final ReplicaMessage.Chunk chunk) {
        assertThat(transfer.accepts(SOURCE, chunk)).isTrue();
        return transfer.onChunk(chunk);
    }

    private static ReplicaMessage.Chunk chunk(final int offset, final int totalBytes, final int... bytes) {
        final byte[] content = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            content[i] = (byte) bytes[i];
        }
        return new ReplicaMessage.Chunk(ROUND, false, offset, totalBytes, content);
    }
}
