/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.totem.core.OutgoingMessage;
import java.nio.ByteBuffer;

/** Joins the header and the body of a message, as its delivery does. */
public final class SentBytes {

    private SentBytes() {}

    public static byte[] of(final OutgoingMessage message) {
        return ByteBuffer.allocate(message.lengthBytes())
                .put(message.header())
                .put(message.body())
                .array();
    }
}
