/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Copies one JSON value so that each number keeps its digits. It builds no tree, which would be large. */
final class JsonToCbor {
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,1000}");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,1000}(\\.[0-9]{1,1000})?([eE][+-]?[0-9]{1,9})?");
    private static final Pattern NOT_FINITE = Pattern.compile("NaN|-?Infinity");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Jackson reads no longer number. */
    private static final int DIGITS_MAX = 1_000;

    private final JsonParser in;
    private final CBORGenerator out;
    private final boolean isTyped;

    JsonToCbor(final JsonParser in, final CBORGenerator out, final boolean isTyped) {
        this.in = in;
        this.out = out;
        this.isTyped = isTyped;
    }

    /** Copies the value at which the parser stands. The parser limits the depth of the recursion. */
    void copyValue() throws IOException {
        switch (in.currentToken()) {
            case START_OBJECT -> copyObject();
            case START_ARRAY -> {
                out.writeStartArray();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    copyValue();
                }
                out.writeEndArray();
            }
            case VALUE_NUMBER_FLOAT -> copyFraction(in.getText());
            default -> out.copyCurrentEvent(in);
        }
    }

    private void copyObject() throws IOException {
        String name = in.nextFieldName();
        if (isMark(name)) {
            copyMark(name);
            return;
        }
        out.writeStartObject();
        for (; name != null; name = in.nextFieldName()) {
            if (isMark(name)) {
                throw unknownMark(name);
            }
            out.writeFieldName(isTyped && name.startsWith(Marks.SIGN) ? name.substring(1) : name);
            in.nextToken();
            copyValue();
        }
        out.writeEndObject();
    }

    private boolean isMark(final String name) {
        return isTyped && name != null && name.startsWith(Marks.SIGN) && !name.startsWith(Marks.SIGN, 1);
    }

    private void copyMark(final String mark) throws IOException {
        if (in.nextToken() != JsonToken.VALUE_STRING) {
            throw unknownMark(mark);
        }
        switch (mark) {
            case Marks.INTEGER -> writeInteger(new BigInteger(textLike(WHOLE, "a whole number")));
            case Marks.DECIMAL -> out.writeNumber(new BigDecimal(textLike(NUMBER, "a number")));
            case Marks.DOUBLE -> copyDouble();
            case Marks.BYTES -> writeBytes(in.getBinaryValue());
            case Marks.UUID -> copyUuid();
            default -> throw unknownMark(mark);
        }
        if (in.nextToken() != JsonToken.END_OBJECT) {
            throw unknownMark(mark);
        }
    }

    /** A double is preferred, because Java programs that read into {@code Object} expect one. */
    private void copyFraction(final String text) throws IOException {
        final BigDecimal exact = new BigDecimal(textLike(NUMBER, "a number with an exponent of at most 9 digits"));
        final double near = Double.parseDouble(text);
        if (Double.isFinite(near) && (isTyped ? isPrintedAs(near, exact) : isReadAs(near, exact))) {
            out.writeNumber(near);
        } else {
            out.writeNumber(exact);
        }
    }

    /** Java prints at least two digits, and so has 4.9E-324 where other languages have 5e-324. */
    private static boolean isPrintedAs(final double number, final BigDecimal exact) {
        return BigDecimal.valueOf(number).compareTo(exact) == 0
                || new BigDecimal(number).round(new MathContext(1)).compareTo(exact) == 0;
    }

    private static boolean isReadAs(final double number, final BigDecimal exact) {
        final BigDecimal read = BigDecimal.valueOf(number);
        return read.scale() == exact.scale() && read.compareTo(exact) == 0;
    }

    private void copyDouble() throws IOException {
        final boolean isFinite = !NOT_FINITE.matcher(in.getText()).matches();
        final double number = Double.parseDouble(isFinite ? textLike(NUMBER, "a number or NaN") : in.getText());
        if (isFinite && !Double.isFinite(number)) {
            throw new JsonParseException(in, "the number is too large for a double: use " + Marks.DECIMAL);
        }
        out.writeNumber(number);
    }

    private void writeInteger(final BigInteger number) throws IOException {
        if (number.bitLength() < Long.SIZE) {
            out.writeNumber(number.longValue());
        } else {
            out.writeNumber(number);
        }
    }

    private void writeBytes(final byte[] bytes) throws IOException {
        if (bytes.length == Marks.UUID_BYTES) {
            out.writeTag(Marks.TAG_OF_BYTES);
        }
        out.writeBinary(bytes);
    }

    /** Copies the string at which the parser stands. */
    void copyUuid() throws IOException {
        final String text = textLike(UUID_TEXT, "a UUID such as 123e4567-e89b-12d3-a456-426614174000");
        out.writeBinary(HexFormat.of().parseHex(text.replace("-", "")));
    }

    private String textLike(final Pattern form, final String description) throws IOException {
        if (in.getTextLength() > DIGITS_MAX || !form.matcher(in.getText()).matches()) {
            throw new JsonParseException(in, "must be " + description + ", in at most " + DIGITS_MAX + " characters");
        }
        return in.getText();
    }

    private IOException unknownMark(final String name) {
        return new JsonParseException(
                in,
                "$integer, $decimal, $double, $bytes and $uuid must be the only field of their object, and have a"
                        + " string. For a field of your own that is named " + name + ", write $" + name);
    }
}
