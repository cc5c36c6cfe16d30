/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Writes and reads the payloads of {@link SerializedPayloads} without Pekko, as a node with default settings does. */
@InternalApi
public final class PlainPayloads {
    /** Pekko's default bindings. */
    private record Primitives() implements Bindings {
        @Override
        public ObjectMapper mapper() {
            return FixedSettings.mapper(FixedSettings.Format.CBOR);
        }

        @Override
        public Optional<Envelope> write(final Object message) {
            return Envelope.ofPrimitive(message);
        }

        @Override
        public Optional<List<Function<Object, byte[]>>> keyFormsOf(final Class<?> keyClass) {
            return Optional.empty();
        }

        @Override
        public boolean isTooDeep(final Object message, final byte[] payload) {
            return false;
        }

        @Override
        public Object read(final Envelope envelope, final Class<?> declared) throws IOException {
            return envelope.primitive()
                    .orElseThrow(() -> new IOException("a node has written it with serializer " + envelope.serializer()
                            + " of Pekko, which a client does not have. Share only types"
                            + " that are not in pekko.actor.serialization-bindings"));
        }

        @Override
        public Object readWhole(final Envelope envelope, final Class<?> declared) throws IOException {
            return read(envelope, declared);
        }
    }

    private PlainPayloads() {}

    public static <T> PayloadCodec<T> codecOf(final PayloadType<T> type) {
        return new SerializedPayloads<>(new Primitives(), type);
    }

    /** The payload of a string, long, integer, boolean or byte array. */
    public static byte[] ofPrimitive(final Object value) {
        return Envelope.ofPrimitive(value).orElseThrow().toPayload();
    }

    /** The reverse of {@link #ofPrimitive}; empty for all bytes that it does not write. */
    public static Optional<Object> toPrimitive(final byte[] payload) {
        try {
            return payload.length == 0 || payload[0] != Envelope.KIND
                    ? Optional.empty()
                    : Envelope.read(ByteBuffer.wrap(payload).position(1))
                            .primitive()
                            .filter(value -> Arrays.equals(ofPrimitive(value), payload));
        } catch (final BufferUnderflowException tooShort) {
            return Optional.empty();
        }
    }

    /** Whether this looks like the output of a serializer that the application has bound to its class. */
    public static boolean isBound(final byte[] payload) {
        try {
            return payload.length > 0
                    && payload[0] == Envelope.KIND
                    && toPrimitive(payload).isEmpty()
                    && Envelope.read(ByteBuffer.wrap(payload).position(1))
                            .manifest()
                            .matches("[\\w.$#-]*");
        } catch (final BufferUnderflowException noEnvelope) {
            return false;
        }
    }
}
