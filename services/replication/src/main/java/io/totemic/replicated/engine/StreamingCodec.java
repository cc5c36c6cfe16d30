/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.protocol.ByteSource;

/** A codec that needs no array with all bytes of a state. */
public interface StreamingCodec<S> extends PayloadCodec<S> {

    /** The bytes of {@link #encode}, which are made as they are taken. */
    ByteSource write(S state);

    /** Takes all bytes, and decodes them. */
    S read(ByteSource bytes);

    /** About the length of the encoded state; 0 if that is not known at once. */
    long estimatedBytes(S state);

    /** About the memory that the state takes; 0 if that is not known at once. */
    default long heapBytes(final S state) {
        return estimatedBytes(state);
    }

    /** Whether all bytes go through one array after all. */
    default boolean needsArray() {
        return false;
    }

    @Override
    default byte[] encode(final S state) {
        return write(state).takeRest();
    }

    @Override
    default S decode(final byte[] payload) {
        return read(ByteSource.of(payload));
    }

    /** The codec itself if it streams; otherwise one that goes through an array. */
    static <S> StreamingCodec<S> of(final PayloadCodec<S> codec) {
        if (codec instanceof StreamingCodec<S> streaming) {
            return streaming;
        }
        return new StreamingCodec<>() {
            @Override
            public ByteSource write(final S state) {
                return ByteSource.of(codec.encode(state));
            }

            @Override
            public S read(final ByteSource bytes) {
                return codec.decode(bytes.takeRest());
            }

            @Override
            public long estimatedBytes(final S state) {
                return 0;
            }

            @Override
            public boolean needsArray() {
                return true;
            }
        };
    }
}
