/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.totemic.map.EncodedKey;
import io.totemic.map.KeyType;
import io.totemic.map.data.Bytes;
import io.totemic.payload.FixedFields;
import io.totemic.payload.PayloadJson;
import io.totemic.payload.PlainPayloads;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The JSON of keys and values, as {@code docs/reference/client-protocol.md} lists it. A key is never {@code json} or
 * {@code typed}, because equal JSON can have different bytes.
 */
final class DataForms {
    private static final String BASE64 = "base64";
    private static final String FIXED_DEPTH = "fixedDepth";

    private static final String INT = "int";
    private static final String LONG = "long";
    private static final String BYTES = "bytes";
    private static final String UUID = "uuid";
    private static final String JSON = "json";
    private static final String TYPED = "typed";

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
        final Bytes bytes = Bytes.of(readForm(String.valueOf(in.nextFieldName()), in, isKey));
        Bytes configured = null;
        Bytes former = null;
        boolean isExact = false;
        int fixedDepth = 0;
        for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            in.nextToken();
            switch (isKey ? field : "") {
                case "configured" -> configured = Bytes.of(in.getBinaryValue());
                case "former" -> former = Bytes.of(in.getBinaryValue());
                case "exact" -> isExact = in.getBooleanValue();
                case FIXED_DEPTH -> fixedDepth = readDepth(in);
                default -> throw wrongForm(in);
            }
        }
        return new EncodedKey(bytes, configured, former, isExact, new KeyType(fixedDepth, null));
    }

    private static int readDepth(final JsonParser in) throws IOException {
        if (!in.hasToken(JsonToken.VALUE_NUMBER_INT) || in.getIntValue() < 0 || in.getIntValue() > FixedFields.ALL) {
            throw JsonMappingException.from(in, FIXED_DEPTH + " must be a number from 0 to " + FixedFields.ALL);
        }
        return in.getIntValue();
    }

    private static byte[] readForm(final String form, final JsonParser in, final boolean isKey) throws IOException {
        final JsonToken first = in.nextToken();
        if (first == JsonToken.VALUE_STRING && !form.equals(JSON) && !form.equals(TYPED)) {
            return switch (form) {
                case BASE64 -> in.getBinaryValue();
                case BYTES -> PlainPayloads.ofPrimitive(in.getBinaryValue());
                case LONG -> PlainPayloads.ofPrimitive(readLong(in));
                case UUID -> PayloadJson.readUuid(in);
                default -> throw wrongForm(in);
            };
        }
        if (form.equals(INT) && first == JsonToken.VALUE_NUMBER_INT) {
            return PlainPayloads.ofPrimitive(in.getIntValue());
        }
        if ((form.equals(JSON) || form.equals(TYPED)) && !isKey && first != JsonToken.VALUE_NULL) {
            return PayloadJson.read(in, form.equals(TYPED));
        }
        throw wrongForm(in);
    }

    private static long readLong(final JsonParser in) throws IOException {
        try {
            return Long.parseLong(in.getText());
        } catch (final NumberFormatException e) {
            throw JsonMappingException.from(in, "must be the digits of a whole number from -2^63 to 2^63 - 1");
        }
    }

    private static Bytes readPrimitive(final JsonParser in) throws IOException {
        final Object value = switch (in.currentToken()) {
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
                "must be a string, a whole number, a boolean, {\"int\": 17}, or an object with a string under long,"
                        + " bytes, uuid or base64; a value may also be {\"json\": ...} or {\"typed\": ...}");
    }

    static void writeValue(final Bytes value, final JsonGenerator out, final Forms forms) throws IOException {
        final boolean isTyped = forms == Forms.TYPED;
        if (forms == Forms.RAW
                || (isTyped && PayloadJson.toUuid(value.content()).isPresent())
                || !PayloadJson.isJson(value.content())) {
            writeKey(new EncodedKey(value, null, null, false), out, forms);
            return;
        }
        out.writeStartObject();
        out.writeFieldName(isTyped ? TYPED : JSON);
        PayloadJson.write(value.content(), out, isTyped);
        out.writeEndObject();
    }

    /** What stands for a primitive or a UUID in JSON; empty if only the stored bytes can. */
    private static Optional<Object> formOf(final byte[] payload, final boolean isTyped) {
        final Object primitive = PlainPayloads.toPrimitive(payload).orElse(null);
        if (primitive == null) {
            return isTyped ? PayloadJson.toUuid(payload).map(id -> Map.of(UUID, id.toString())) : Optional.empty();
        }
        if (primitive instanceof byte[]) {
            return isTyped ? Optional.of(Map.of(BYTES, primitive)) : Optional.empty();
        }
        if (isTyped
                && primitive instanceof Long number
                && (number > PayloadJson.SAFE_INTEGER_MAX || number < -PayloadJson.SAFE_INTEGER_MAX)) {
            return Optional.of(Map.of(LONG, number.toString()));
        }
        return Optional.of(primitive instanceof Integer ? Map.of(INT, primitive) : primitive);
    }

    static void writeKey(final EncodedKey key, final JsonGenerator out, final Forms forms) throws IOException {
        final Optional<Object> form =
                forms == Forms.RAW ? Optional.empty() : formOf(key.bytes().content(), forms == Forms.TYPED);
        if (form.isPresent()) {
            out.writeObject(form.get());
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
        if (key.type() != null && key.type().fixedDepth() > 0) {
            out.writeNumberField(FIXED_DEPTH, key.type().fixedDepth());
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
