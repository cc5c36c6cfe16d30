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
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * CBOR or JSON as a tree. Unlike Jackson's own trees, it keeps repeated names and the digits of numbers, and knows
 * which texts and orders a setting of Jackson could have changed.
 *
 * @param name null outside of an object
 * @param text the content of a scalar; empty for a container
 */
record Written(Name name, Kind kind, String text, List<Written> children) {
    enum Kind {
        OBJECT,
        LIST,
        SET,
        TEXT,
        /** The name of an enum constant. */
        CONSTANT,
        NUMBER,
        /** A number of JSON, whose digits may depend on the JVM. */
        PRINTED_NUMBER,
        BYTES,
        /** True, false or null. */
        LITERAL
    }

    /**
     * The name of a property, or the key of an entry of a map.
     *
     * @param isDeclared whether it is the name of a member of a class, and so no content
     */
    record Name(String text, boolean isDeclared) {}

    /** Bytes alone show no sets, constants or declared names. */
    static Written parse(final JsonFactory format, final byte[] bytes) throws IOException {
        return new Marks().parse(format, bytes);
    }

    /** What this writer makes of the value. */
    static Written of(final ObjectWriter writer, final Object value) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final Marks marks = new Marks();
        try (JsonGenerator out = marks.new Marking(writer.createGenerator(bytes))) {
            writer.writeValue(out, value);
        }
        return marks.parse(writer.getFactory(), bytes.toByteArray());
    }

    boolean isArray() {
        return kind == Kind.LIST || kind == Kind.SET;
    }

    /** What the generator was told beside the bytes. */
    private static final class Marks {
        private final Set<String> declaredNames = new HashSet<>();
        private final Set<String> constants = new HashSet<>();

        /** For each array, in the order of their ends. */
        private final Queue<Kind> arrays = new ArrayDeque<>();

        private Written parse(final JsonFactory format, final byte[] bytes) throws IOException {
            try (JsonParser in = format.createParser(bytes)) {
                in.nextToken();
                final Written root = read(in, null);
                if (in.nextToken() != null) {
                    throw new JsonParseException(in, "there is more than one value");
                }
                return root;
            }
        }

        private Written read(final JsonParser in, final Name name) throws IOException {
            final JsonToken token = in.currentToken();
            if (token == null) {
                throw new JsonParseException(in, "a value is missing");
            }
            if (!token.isStructStart()) {
                return scalar(in, name);
            }
            final List<Written> children = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_OBJECT && !in.hasToken(JsonToken.END_ARRAY)) {
                Name ofChild = null;
                if (in.hasToken(JsonToken.FIELD_NAME)) {
                    ofChild = new Name(in.currentName(), declaredNames.contains(in.currentName()));
                    in.nextToken();
                }
                children.add(read(in, ofChild));
            }
            if (token == JsonToken.START_OBJECT) {
                return new Written(name, Kind.OBJECT, "", children);
            }
            return new Written(name, arrays.isEmpty() ? Kind.LIST : arrays.remove(), "", children);
        }

        private Written scalar(final JsonParser in, final Name name) throws IOException {
            final String text = in.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)
                    ? HexFormat.of().formatHex(in.getBinaryValue())
                    : in.getText();
            final Kind kind = switch (in.currentToken()) {
                case VALUE_STRING -> constants.contains(text) ? Kind.CONSTANT : Kind.TEXT;
                case VALUE_NUMBER_INT -> Kind.NUMBER;
                case VALUE_NUMBER_FLOAT -> in instanceof CBORParser ? Kind.NUMBER : Kind.PRINTED_NUMBER;
                case VALUE_EMBEDDED_OBJECT -> Kind.BYTES;
                default -> Kind.LITERAL;
            };
            final boolean isFloat = in instanceof CBORParser
                    && kind == Kind.NUMBER
                    && in.getNumberType() == JsonParser.NumberType.FLOAT;
            // A setting of CBOR writes a double as a float if that is exact.
            return new Written(name, kind, isFloat ? Double.toString(in.getFloatValue()) : text, List.of());
        }

        /** Jackson prepares the names of properties and constants as instances of {@link SerializableString}. */
        private final class Marking extends JsonGeneratorDelegate {
            private Marking(final JsonGenerator out) {
                super(out, false);
            }

            @Override
            public void writeFieldName(final SerializableString name) throws IOException {
                declaredNames.add(name.getValue());
                super.writeFieldName(name);
            }

            @Override
            public void writeString(final SerializableString text) throws IOException {
                constants.add(text.getValue());
                super.writeString(text);
            }

            @Override
            public void writeEndArray() throws IOException {
                final Object value = currentValue();
                arrays.add(value instanceof Set<?> || value instanceof scala.collection.Set<?> ? Kind.SET : Kind.LIST);
                super.writeEndArray();
            }

            @Override
            public void writeArray(final int[] numbers, final int offset, final int length) throws IOException {
                arrays.add(Kind.LIST);
                super.writeArray(numbers, offset, length);
            }

            @Override
            public void writeArray(final long[] numbers, final int offset, final int length) throws IOException {
                arrays.add(Kind.LIST);
                super.writeArray(numbers, offset, length);
            }

            @Override
            public void writeArray(final double[] numbers, final int offset, final int length) throws IOException {
                arrays.add(Kind.LIST);
                super.writeArray(numbers, offset, length);
            }

            @Override
            public void writeArray(final String[] texts, final int offset, final int length) throws IOException {
                arrays.add(Kind.LIST);
                super.writeArray(texts, offset, length);
            }
        }
    }
}
