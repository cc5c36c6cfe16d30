/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.payload.PlainPayloads;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The JSON of keys and values. {@code "text"}, {@code 17} and {@code true} stand for Java's String, Long and Boolean;
 * {@code {"int": 17}} for an Integer; {@code {"json": ...}} for any other value; {@code {"base64": "..."}} for the
 * stored bytes. A key is never {@code json}, because equal JSON can have different bytes.
 */
final class DataForms {
    private static final String BASE64 = "base64";

    /** The tree of a longer value would take too much memory. */
    private static final int JSON_BYTES_MAX = 64 * 1024;

    private DataForms() {}

    static Bytes readValue(final JsonParser in) throws IOException {
        return read(in, false).bytes();
    }

    static EncodedKey readKey(final JsonParser in) throws IOException {
        return read(in, true);
    }

    private static EncodedKey read(final JsonParser in, final boolean isKey) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            return new EncodedKey(readPrimitive(in), null, null, false);
        }
        final String form = String.valueOf(in.nextFieldName());
        final JsonToken first = in.nextToken();
        final Bytes bytes;
        if (form.equals(BASE64)) {
            bytes = Bytes.of(in.getBinaryValue());
        } else if (form.equals("int") && first == JsonToken.VALUE_NUMBER_INT) {
            bytes = Bytes.of(PlainPayloads.ofPrimitive(in.getIntValue()));
        } else if (form.equals("json") && !isKey && first != JsonToken.VALUE_NULL) {
            bytes = Bytes.of(PlainPayloads.ofJson(in));
        } else {
            throw wrongForm(in);
        }
        Bytes configured = null;
        Bytes former = null;
        boolean isExact = false;
        for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            in.nextToken();
            switch (isKey ? field : "") {
                case "configured" -> configured = Bytes.of(in.getBinaryValue());
                case "former" -> former = Bytes.of(in.getBinaryValue());
                case "exact" -> isExact = in.getBooleanValue();
                default -> throw wrongForm(in);
            }
        }
        return new EncodedKey(bytes, configured, former, isExact);
    }

    private static Bytes readPrimitive(final JsonParser in) throws IOException {
        final Object value =
                switch (in.currentToken()) {
                    case VALUE_STRING -> in.getText();
                    case VALUE_NUMBER_INT -> in.getLongValue();
                    case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
                    default -> throw wrongForm(in);
                };
        if (value instanceof String text && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw JsonMappingException.from(in, "the string has half of a surrogate pair");
        }
        return Bytes.of(PlainPayloads.ofPrimitive(value));
    }

    private static IOException wrongForm(final JsonParser in) {
        return JsonMappingException.from(
                in,
                "must be a string, a whole number, a boolean, {\"int\": ...} or {\"base64\": ...};"
                        + " a value may also be {\"json\": ...}");
    }

    static void writeValue(final Bytes value, final JsonGenerator out, final boolean isReadable) throws IOException {
        final Optional<JsonNode> json = isReadable
                        && value.length() <= JSON_BYTES_MAX
                        && PlainPayloads.toPrimitive(value.content()).isEmpty()
                ? PlainPayloads.toJson(value.content())
                : Optional.empty();
        if (json.isPresent()) {
            out.writeObject(Map.of("json", json.get()));
        } else {
            writeKey(new EncodedKey(value, null, null, false), out, isReadable);
        }
    }

    static void writeKey(final EncodedKey key, final JsonGenerator out, final boolean isReadable) throws IOException {
        final Object primitive =
                isReadable ? PlainPayloads.toPrimitive(key.bytes().content()).orElse(null) : null;
        if (primitive != null && !(primitive instanceof byte[])) {
            out.writeObject(primitive instanceof Integer ? Map.of("int", primitive) : primitive);
            return;
        }
        out.writeStartObject();
        out.writeBinaryField(BASE64, key.bytes().content());
        if (key.configured() != null) {
            out.writeBinaryField("configured", key.configured().content());
        }
        if (key.former() != null) {
            out.writeBinaryField("former", key.former().content());
        }
        if (key.isExact()) {
            out.writeBooleanField("exact", true);
        }
        out.writeEndObject();
    }

    static Place readPlace(final JsonParser in) throws IOException {
        final String text = in.getText();
        if (text.length() != 32 || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw JsonMappingException.from(in, "must be 32 hexadecimal digits");
        }
        return new Place(HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
    }
}
