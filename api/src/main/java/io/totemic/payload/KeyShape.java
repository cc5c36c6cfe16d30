/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the bytes of a key show of its type: the names of its fields, their order, and the kinds of their values. The
 * <em>depth</em> of a field is the number of objects around it.
 */
@InternalApi
public final class KeyShape {
    private static final JsonFactory CBOR = new CBORFactory();
    private static final JsonFactory JSON = new JsonFactory();
    private static final byte CBOR_OBJECT = (byte) 0xBF;
    private static final int FIELDS_SHOWN = 12;

    /**
     * Bytes of a key that its class has chosen: the name of a field, or the end of an object. A key that has the same
     * bytes before {@code start}, and others up to {@code end}, has other fields.
     */
    public record Joint(int start, int end, int depth) {}

    private enum Kind {
        OBJECT,
        LIST,
        TEXT,
        NUMBER,
        BOOLEAN,
        BYTES,
        NULL
    }

    /** {@code name} is null outside of an object, and {@code text} is null unless this is text in a list. */
    private record Part(String name, Kind kind, String text, List<Part> children) {}

    /** The serializer and the class that a key names if its class is bound to a serializer of Pekko; else empty. */
    private final String binding;

    private final List<Joint> joints = new ArrayList<>();
    private final Part root;

    private KeyShape(final Kind kind) {
        binding = "";
        root = new Part(null, kind, null, List.of());
    }

    private KeyShape(final String binding, final JsonFactory format, final byte[] key, final int offset)
            throws IOException {
        this.binding = binding;
        try (JsonParser in = format.createParser(Arrays.copyOfRange(key, offset, key.length))) {
            in.nextToken();
            root = read(in, null, offset, 0);
            if (in.nextToken() != null) {
                throw new IOException("further bytes follow the value");
            }
        }
    }

    /** Empty for bytes that a codec or a serializer of the application has written. */
    public static Optional<KeyShape> of(final byte[] key) {
        try {
            if (key[0] == SerializedPayloads.CBOR) {
                return Optional.of(new KeyShape("", CBOR, key, 1));
            }
            if (key[0] != Envelope.KIND) {
                return Optional.empty();
            }
            final Envelope envelope = Envelope.read(ByteBuffer.wrap(key).position(1));
            final Optional<Object> primitive = envelope.primitive();
            if (primitive.isPresent()) {
                return Optional.of(new KeyShape(kindOf(primitive.get())));
            }
            final byte first = envelope.content()[0];
            return first == '{' || first == CBOR_OBJECT
                    ? Optional.of(new KeyShape(
                            envelope.manifest(),
                            first == '{' ? JSON : CBOR,
                            key,
                            key.length - envelope.content().length))
                    : Optional.empty();
        } catch (final IOException | RuntimeException notOfJackson) {
            return Optional.empty();
        }
    }

    private static Kind kindOf(final Object primitive) {
        if (primitive instanceof String) {
            return Kind.TEXT;
        }
        return primitive instanceof Number ? Kind.NUMBER : primitive instanceof Boolean ? Kind.BOOLEAN : Kind.BYTES;
    }

    /** The parser limits the depth of the recursion. */
    private Part read(final JsonParser in, final String name, final int offset, final int depth) throws IOException {
        final JsonToken token = in.currentToken();
        if (token == JsonToken.START_OBJECT) {
            return new Part(name, Kind.OBJECT, null, readFields(in, offset, depth + 1));
        }
        if (token == JsonToken.START_ARRAY) {
            final List<Part> elements = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                elements.add(read(in, null, offset, depth));
            }
            return new Part(name, Kind.LIST, null, elements);
        }
        final Kind kind = switch (token) {
            case VALUE_STRING -> Kind.TEXT;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> Kind.NUMBER;
            case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN;
            case VALUE_NULL -> Kind.NULL;
            default -> Kind.BYTES;
        };
        return new Part(name, kind, name == null && kind == Kind.TEXT ? in.getText() : null, List.of());
    }

    private List<Part> readFields(final JsonParser in, final int offset, final int depth) throws IOException {
        final List<Part> fields = new ArrayList<>();
        // In JSON, a comma tells that another field follows.
        final int comma = in instanceof CBORParser ? 0 : 1;
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            final int start = offset + placeOf(in) - (fields.isEmpty() ? 0 : comma);
            final String name = in.currentName();
            in.nextToken();
            joints.add(new Joint(start, offset + placeOf(in), depth));
            fields.add(read(in, name, offset, depth));
        }
        joints.add(new Joint(offset + placeOf(in), offset + placeOf(in) + 1, depth));
        return fields;
    }

    private static int placeOf(final JsonParser in) {
        return (int) in.currentTokenLocation().getByteOffset();
    }

    /** In the order of the bytes. */
    public List<Joint> joints() {
        return joints;
    }

    /** Whether the key is one value, such as a string, a number or a UUID. */
    public boolean isScalar() {
        return root.kind != Kind.OBJECT && root.kind != Kind.LIST;
    }

    /** How many fields the key has, at any depth. */
    public int fieldCount() {
        return fieldCountOf(root);
    }

    private static int fieldCountOf(final Part part) {
        return (part.name == null ? 0 : 1)
                + part.children.stream().mapToInt(KeyShape::fieldCountOf).sum();
    }

    /** Whether no type can have both keys, if it fixes the names of the fields down to this depth. */
    public boolean excludes(final KeyShape other, final int fixedDepth) {
        if (isScalar() || other.isScalar()) {
            // A list proves nothing: an enum of Scala has cases that are lists, and others that are strings.
            return other.root.kind == Kind.OBJECT || (root.kind == Kind.OBJECT && fixedDepth > 0);
        }
        return fixedDepth > 0
                && (binding.equals(other.binding)
                        ? exclude(root, other.root, fixedDepth)
                        // The cases of a sealed type name their own classes.
                        : binding.isEmpty() || other.binding.isEmpty() || !exclude(root, other.root, fixedDepth));
    }

    private static boolean exclude(final Part one, final Part other, final int depthLeft) {
        if (depthLeft == 0 || one.kind == Kind.NULL || other.kind == Kind.NULL) {
            return false;
        }
        if (one.kind != other.kind) {
            return true;
        }
        final boolean isObject = one.kind == Kind.OBJECT;
        if (isObject && one.children.size() != other.children.size()) {
            return true;
        }
        for (int i = 0; i < Math.min(one.children.size(), other.children.size()); i++) {
            final Part mine = one.children.get(i);
            final Part theirs = other.children.get(i);
            if (isObject && !mine.name.equals(theirs.name)) {
                return true;
            }
            if (mine.text != null && !mine.text.equals(theirs.text)) {
                // These may be the names of two cases of a sealed type, and their fields follow.
                return false;
            }
            if (exclude(mine, theirs, isObject ? depthLeft - 1 : depthLeft)) {
                return true;
            }
        }
        return false;
    }

    /** Such as {@code {id: text, amount: number}}. It has no values, because those of another key may be secret. */
    @Override
    public String toString() {
        return binding + describe(root);
    }

    private static String describe(final Part part) {
        if (part.kind == Kind.OBJECT) {
            return part.children.stream()
                    .limit(FIELDS_SHOWN)
                    .map(field -> field.name + ": " + describe(field))
                    .collect(Collectors.joining(", ", "{", part.children.size() > FIELDS_SHOWN ? ", ...}" : "}"));
        }
        return part.kind == Kind.LIST
                ? part.children.stream().limit(2).map(KeyShape::describe).collect(Collectors.joining(", ", "[", "]"))
                : part.kind.name().toLowerCase(Locale.ROOT);
    }
}
