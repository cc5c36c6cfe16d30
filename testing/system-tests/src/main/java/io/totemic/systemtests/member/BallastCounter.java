/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.PayloadCodec;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import java.nio.ByteBuffer;

/**
 * A replicated number that commands add to, and so many bytes beside it that each replica has to be sent.
 *
 * @param ballastBytes how many
 */
record BallastCounter(int ballastBytes) implements StateMachine<Long, Long, Long> {

    @Override
    public Long initialState() {
        return 0L;
    }

    @Override
    public Applied<Long, Long> apply(
            final Long state, final Long command, final GroupMember sender, final Place place) {
        return new Applied<>(state + command, state + command);
    }

    ReplicationSettings<Long, Long> settings() {
        return ReplicationSettings.ofInMemory(numbersWith(0), numbersWith(ballastBytes));
    }

    private static PayloadCodec<Long> numbersWith(final int moreBytes) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final Long number) {
                return ByteBuffer.allocate(Long.BYTES + moreBytes)
                        .putLong(number)
                        .array();
            }

            @Override
            public Long decode(final byte[] payload) {
                return ByteBuffer.wrap(payload).getLong();
            }
        };
    }
}
