/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import io.totemic.annotation.InternalApi;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Converts between JSON and the payloads that Jackson writes, without knowing their classes. Plain JSON keeps the
 * digits of all numbers. Typed JSON also has {@link Marks}.
 */
@InternalApi
public final class PayloadJson {
    /** The greatest number that JavaScript can tell from its neighbours. */
    public static final long SAFE_INTEGER_MAX = CborToJson.SAFE_INTEGER_MAX;

    private static final CBORFactory CBOR = new CBORFactory();
    private static final JsonFactory JSON = new JsonFactory();
    private static final int HEAD_OF_UUID = 0x50;
    private static final int TYPE_BITS = 0xE0;
    private static final int OBJECT = 0xA0;

    private interface Copying {
        void by(JsonToCbor copier) throws IOException;
    }

    private PayloadJson() {}

    /** The payload of the JSON value at which the parser stands. */
    public static byte[] read(final JsonParser json, final boolean isTyped) throws IOException {
        return payloadOf(json, isTyped, JsonToCbor::copyValue);
    }

    /** The payload that Java has for the UUID in the string at which the parser stands. */
    public static byte[] readUuid(final JsonParser json) throws IOException {
        return payloadOf(json, true, JsonToCbor::copyUuid);
    }

    private static byte[] payloadOf(final JsonParser json, final boolean isTyped, final Copying copying)
            throws IOException {
        final ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.write(SerializedPayloads.CBOR);
        try (CBORGenerator cbor = CBOR.createGenerator(payload)) {
            copying.by(new JsonToCbor(json, cbor, isTyped));
        }
        return payload.toByteArray();
    }

    /** The reverse of {@link #readUuid}; empty for any other payload. */
    public static Optional<UUID> toUuid(final byte[] payload) {
        return payload.length == 2 + Marks.UUID_BYTES
                        && payload[0] == SerializedPayloads.CBOR
                        && payload[1] == HEAD_OF_UUID
                ? Optional.of(CborToJson.uuidOf(ByteBuffer.wrap(payload).position(2)))
                : Optional.empty();
    }

    /** False for a primitive, and if a codec or a serializer of the application has written the payload. */
    public static boolean isJson(final byte[] payload) {
        if (payload.length < 2 || payload[0] != SerializedPayloads.CBOR) {
            return false;
        }
        try (JsonParser cbor = CBOR.createParser(payload)) {
            return new CborToJson(payload, cbor).isValue();
        } catch (final IOException | RuntimeException noCbor) {
            return false;
        }
    }

    /** Whether Jackson has written the payload for a record, a map or another class with fields. */
    public static boolean isObject(final byte[] payload) {
        return isJson(payload) && (payload[1] & TYPE_BITS) == OBJECT;
    }

    /** Writes a payload that {@linkplain #isJson is JSON}. */
    public static void write(final byte[] payload, final JsonGenerator json, final boolean isTyped) throws IOException {
        try (JsonParser cbor = CBOR.createParser(payload)) {
            new CborToJson(payload, cbor).copyTo(json, isTyped);
        }
    }

    /** The JSON of a payload, also of a primitive; empty if a codec or a serializer of the application wrote it. */
    public static Optional<String> toText(final byte[] payload, final boolean isTyped) {
        final byte[] cbor =
                PlainPayloads.toPrimitive(payload).map(PayloadJson::ofPrimitive).orElse(payload);
        if (!isJson(cbor)) {
            return Optional.empty();
        }
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            write(cbor, json, isTyped);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.of(text.toString());
    }

    /** The same, except that a string has no quotes and no escapes. */
    public static Optional<String> toBareText(final byte[] payload, final boolean isTyped) {
        return toText(payload, isTyped).map(text -> {
            try (JsonParser json = JSON.createParser(text)) {
                return json.nextToken() == JsonToken.VALUE_STRING ? json.getText() : text;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static byte[] ofPrimitive(final Object value) {
        final ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.write(SerializedPayloads.CBOR);
        try (CBORGenerator cbor = CBOR.createGenerator(payload)) {
            if (value instanceof byte[] bytes && bytes.length == Marks.UUID_BYTES) {
                cbor.writeTag(Marks.TAG_OF_BYTES);
            }
            cbor.writeObject(value);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return payload.toByteArray();
    }
}
