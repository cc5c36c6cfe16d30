/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;

/** Writes a payload of CBOR as JSON, from which {@link JsonToCbor} makes the same value. It builds no tree. */
final class CborToJson {
    /** The greatest number that JavaScript can tell from its neighbours. */
    static final long SAFE_INTEGER_MAX = (1L << 53) - 1;

    /** Jackson writes at most 1 000 levels, and an answer has some around the value. */
    private static final int NESTING_MAX = 900;

    private static final int TAG = 0xC0;

    /** The first bytes of big numbers, decimals, marked bytes, false, true, null, floats and doubles. */
    private static final Set<Integer> KNOWN_HEADS =
            Set.of(0xC2, 0xC3, 0xC4, TAG + Marks.TAG_OF_BYTES, 0xF4, 0xF5, 0xF6, 0xFA, 0xFB);

    /** In a head, 24 to 27 announce a number of 1, 2, 4 or 8 bytes. These are the least numbers that need so many. */
    private static final long[] LEAST_OF_LENGTH = {24, 1L << 8, 1L << 16, 1L << 32};

    private static final int ONE_BYTE_FOLLOWS = 24;
    private static final int LENGTH_BITS = 0x1F;

    private final byte[] payload;
    private final JsonParser in;

    /** The parser must read the whole payload, so that its offsets are those of the array. */
    CborToJson(final byte[] payload, final JsonParser in) throws IOException {
        this.payload = payload;
        this.in = in;
        // The first byte of the payload happens to be the number 1 in CBOR.
        in.nextToken();
    }

    /** Whether this is one value as Jackson writes it. Other bytes may be those of a codec, which only look like it. */
    boolean isValue() throws IOException {
        int depth = 0;
        do {
            final JsonToken token = in.nextToken();
            if (token == null || (depth == 0 && token == JsonToken.VALUE_NULL)) {
                return false;
            }
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (depth > NESTING_MAX || ((token.isScalarValue() || token.isStructStart()) && !hasUsualHead())) {
                return false;
            }
            in.finishToken();
        } while (depth > 0);
        return in.nextToken() == null;
    }

    private int head() {
        return Byte.toUnsignedInt(payload[(int) in.currentTokenLocation().getByteOffset()]);
    }

    private boolean hasUsualHead() throws IOException {
        final int head = head();
        if (head >= TAG) {
            return KNOWN_HEADS.contains(head);
        }
        final int length = (head & LENGTH_BITS) - ONE_BYTE_FOLLOWS;
        if (!in.hasToken(JsonToken.VALUE_NUMBER_INT) || length < 0) {
            return true;
        }
        return in.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                && Math.max(in.getLongValue(), ~in.getLongValue()) >= LEAST_OF_LENGTH[length];
    }

    /** For a payload that {@linkplain #isValue is a value}. */
    void copyTo(final JsonGenerator out, final boolean isTyped) throws IOException {
        for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
            if (token == JsonToken.VALUE_NUMBER_FLOAT) {
                copyFraction(out, isTyped);
            } else if (isTyped) {
                copyTyped(token, out);
            } else {
                out.copyCurrentEvent(in);
            }
        }
    }

    private void copyTyped(final JsonToken token, final JsonGenerator out) throws IOException {
        if (token == JsonToken.FIELD_NAME && in.currentName().startsWith(Marks.SIGN)) {
            out.writeFieldName(Marks.SIGN + in.currentName());
        } else if (token == JsonToken.VALUE_NUMBER_INT
                && in.getBigIntegerValue().abs().compareTo(BigInteger.valueOf(SAFE_INTEGER_MAX)) > 0) {
            mark(out, Marks.INTEGER, in.getBigIntegerValue().toString());
        } else if (token == JsonToken.VALUE_EMBEDDED_OBJECT) {
            final byte[] bytes = in.getBinaryValue();
            if (bytes.length == Marks.UUID_BYTES && head() < TAG) {
                mark(out, Marks.UUID, uuidOf(ByteBuffer.wrap(bytes)).toString());
            } else {
                mark(out, Marks.BYTES, Base64.getEncoder().encodeToString(bytes));
            }
        } else {
            out.copyCurrentEvent(in);
        }
    }

    static UUID uuidOf(final ByteBuffer bytes) {
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    private void copyFraction(final JsonGenerator out, final boolean isTyped) throws IOException {
        if (in.getNumberType() == JsonParser.NumberType.BIG_DECIMAL) {
            if (isTyped) {
                mark(out, Marks.DECIMAL, in.getDecimalValue().toString());
            } else {
                out.writeNumber(in.getDecimalValue().toString());
            }
            return;
        }
        final String text = in.getNumberType() == JsonParser.NumberType.FLOAT
                ? textOf(in.getFloatValue())
                : NumberOutput.toString(in.getDoubleValue(), true);
        final double number = Double.parseDouble(text);
        if (isTyped && (!Double.isFinite(number) || number == Math.rint(number))) {
            // JavaScript would write 2.0 as 2, and -0.0 as 0.
            mark(out, Marks.DOUBLE, text);
        } else if (Double.isFinite(number)) {
            out.writeNumber(text);
        } else {
            out.writeString(text);
        }
    }

    /** The text comes back as a double, and rounding twice changes a few floats, such as 7.038531E-26. */
    private static String textOf(final float number) {
        final String shortest = NumberOutput.toString(number, true);
        return Float.compare((float) Double.parseDouble(shortest), number) == 0
                ? shortest
                : NumberOutput.toString((double) number, true);
    }

    private static void mark(final JsonGenerator out, final String mark, final String text) throws IOException {
        out.writeStartObject();
        out.writeStringField(mark, text);
        out.writeEndObject();
    }
}
