/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.messaging;

import io.totemic.PayloadCodec;

/** Decodes the values of a state for operators: as bytes at first, and then with the codec of the application. */
public final class ShownValues {

    private volatile PayloadCodec<?> codec = PayloadCodec.BYTES;

    public void decodeWith(final PayloadCodec<?> other) {
        codec = other;
    }

    public Object decode(final byte[] payload) {
        return codec.decode(payload);
    }
}
