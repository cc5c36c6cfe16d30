/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A value of CBOR or JSON, or a part of one. Unlike Jackson's own trees, it is written back with the types and digits
 * of its numbers. Compared by identity, and used by one thread.
 */
final class Part {
    /** A number of JSON with a fraction, whose digits no other type keeps. */
    private record Digits(String text) {}

    /** The field of an object, or the element of an array, that this is in; null for the whole value. */
    final Part parent;

    /** Null outside of an object. No other part has this instance, so it tells which part a reader has skipped. */
    final String name;

    final List<Part> children = new ArrayList<>(0);

    /** The class that has no such field; null unless {@link FieldScan} has found that. */
    Class<?> unknownTo;

    private final int index;
    private final boolean isNameNumber;
    private final JsonToken token;

    /** The content of a scalar. */
    private final Object content;

    private Part(final Part parent, final String name, final boolean isNameNumber, final JsonParser in)
            throws IOException {
        this.parent = parent;
        this.name = name == null ? null : new String(name.toCharArray());
        this.isNameNumber = isNameNumber;
        index = parent == null ? 0 : parent.children.size();
        token = in.currentToken();
        if (token == null) {
            throw new JsonParseException(in, "a value is missing");
        }
        content = switch (token) {
            case VALUE_STRING -> in.getText();
            case VALUE_NUMBER_INT -> in.getNumberValue();
            case VALUE_NUMBER_FLOAT -> in instanceof CBORParser ? in.getNumberValueExact() : new Digits(in.getText());
            case VALUE_EMBEDDED_OBJECT -> ByteBuffer.wrap(in.getBinaryValue());
            default -> token;
        };
    }

    static Part parse(final JsonFactory format, final byte[] bytes) throws IOException {
        try (JsonParser in = format.createParser(bytes)) {
            in.nextToken();
            return new Part(null, null, false, in).withChildren(in, bytes);
        }
    }

    private Part withChildren(final JsonParser in, final byte[] bytes) throws IOException {
        while (token.isStructStart() && in.nextToken() != JsonToken.END_OBJECT && !in.hasToken(JsonToken.END_ARRAY)) {
            String childName = null;
            boolean isNumber = false;
            if (in.hasToken(JsonToken.FIELD_NAME)) {
                childName = in.currentName();
                // CBOR has the keys of a map of integers as numbers, which are its first two major types.
                isNumber = in instanceof CBORParser
                        && (bytes[(int) in.currentTokenLocation().getByteOffset()] & 0xC0) == 0;
                in.nextToken();
            }
            children.add(new Part(this, childName, isNumber, in).withChildren(in, bytes));
        }
        return this;
    }

    boolean isObject() {
        return token == JsonToken.START_OBJECT;
    }

    boolean isArray() {
        return token == JsonToken.START_ARRAY;
    }

    boolean isText() {
        return token == JsonToken.VALUE_STRING;
    }

    /** Equal for equal scalars, and for containers of one kind. */
    Object content() {
        return content;
    }

    /** The position in the parent, as it was parsed. */
    int index() {
        return index;
    }

    List<Part> knownChildren() {
        return children.stream().filter(child -> child.unknownTo == null).toList();
    }

    /** Visits this and all that it contains, except what is inside of an unknown field. */
    void visit(final Consumer<Part> visitor) {
        visitor.accept(this);
        if (unknownTo == null) {
            children.forEach(child -> child.visit(visitor));
        }
    }

    List<Part> unknownFields() {
        final List<Part> found = new ArrayList<>();
        visit(part -> {
            if (part.unknownTo != null) {
                found.add(part);
            }
        });
        return found;
    }

    /** Such as {@code lines[2].discount}. */
    String path() {
        if (parent == null) {
            return "";
        }
        final String above = parent.path();
        return name == null ? above + "[" + index + "]" : above.isEmpty() ? name : above + "." + name;
    }

    byte[] toBytes(final JsonFactory format) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = format.createGenerator(bytes)) {
            write(out, null);
        }
        return bytes.toByteArray();
    }

    /** @param spoilt the fields of this name get a value that no class expects; null for none */
    TokenBuffer toTokens(final String spoilt) throws IOException {
        final TokenBuffer tokens = new TokenBuffer(null, false);
        write(tokens, spoilt);
        return tokens;
    }

    private void write(final JsonGenerator out, final String spoilt) throws IOException {
        if (isNameNumber) {
            out.writeFieldId(Long.parseLong(name));
        } else if (name != null) {
            out.writeFieldName(name);
        }
        if (name != null && name.equals(spoilt)) {
            out.writeArray(new int[] {Integer.MIN_VALUE, 1}, 0, 2);
            return;
        }
        switch (token) {
            case START_OBJECT -> {
                out.writeStartObject();
                writeChildren(out, spoilt);
                out.writeEndObject();
            }
            case START_ARRAY -> {
                out.writeStartArray(null, children.size());
                writeChildren(out, spoilt);
                out.writeEndArray();
            }
            case VALUE_STRING -> out.writeString((String) content);
            case VALUE_EMBEDDED_OBJECT -> out.writeBinary(((ByteBuffer) content).array());
            case VALUE_TRUE, VALUE_FALSE -> out.writeBoolean(token == JsonToken.VALUE_TRUE);
            case VALUE_NULL -> out.writeNull();
            default -> writeNumber(out);
        }
    }

    private void writeChildren(final JsonGenerator out, final String spoilt) throws IOException {
        for (final Part child : children) {
            child.write(out, spoilt);
        }
    }

    private void writeNumber(final JsonGenerator out) throws IOException {
        switch (content) {
            case Digits digits -> out.writeNumber(digits.text);
            case BigDecimal number -> out.writeNumber(number);
            case BigInteger number -> out.writeNumber(number);
            case Double number -> out.writeNumber(number);
            case Float number -> out.writeNumber(number);
            case Integer number -> out.writeNumber(number);
            default -> out.writeNumber((Long) content);
        }
    }
}
