/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.counter;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.InspectableMachine;
import io.totemic.spi.Content;
import java.nio.ByteBuffer;
import java.util.Map;

/** The state is a number, a command is what to add to it, and the result is the sum. It wraps as a long does. */
final class CounterMachine implements InspectableMachine<Long, Long, Long> {

    static final String VALUE = "value";

    /** All later builds must read these bytes, so a type has codecs of its own. */
    static final PayloadCodec<Long> NUMBERS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        @Override
        public Long decode(final byte[] payload) {
            if (payload.length != Long.BYTES) {
                throw new UnreadableMessageException("a number has 8 bytes, not " + payload.length, null);
            }
            return ByteBuffer.wrap(payload).getLong();
        }
    };

    @Override
    public Long initialState() {
        return 0L;
    }

    @Override
    public Applied<Long, Long> apply(final Long state, final Long step, final GroupMember sender, final Place place) {
        return new Applied<>(state + step, state + step);
    }

    @Override
    public long estimateBytes(final Long state) {
        return Long.BYTES;
    }

    @Override
    public Content contentOf(final Long state) {
        return new Content.Lists(1, estimateBytes(state), Map.of(VALUE, state), Map.of());
    }
}
