/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * The forms in which Jackson may have written one type: by the mapper of the application, as a key, or under settings
 * that the application had earlier. Bytes do not say which form they have, so they are read as each in turn.
 */
final class JacksonForms {

    private static final int FIELDS_NAMED = 5;

    private final List<Supplier<ObjectWriter>> keyWriters;
    private final ObjectReader exact;
    private final List<Supplier<ObjectReader>> keyReaders;
    private final Supplier<ObjectReader> wrapped;
    private final Supplier<ObjectReader> tolerant;
    /** Skips no property: it would make an empty object of anything that a deserializer of the application rejects. */
    private final Supplier<ObjectReader> tolerantWithoutApplication;

    private final JavaType type;
    private final Supplier<FieldScan> fields;

    /** With some settings, one of these writes what any earlier release has stored for a key. */
    private final List<Supplier<ObjectMapper>> reproducing;

    /**
     * @param configured reads and writes as the application is set up
     * @param plain also writes the properties that a class computes
     * @param fixed writes keys, and has nothing of the application
     * @param fixedPlain like {@code fixed}, and also writes the properties that a class computes
     * @param withModules writes keys that need a module of the application
     */
    JacksonForms(
            final JavaType type,
            final ObjectMapper configured,
            final ObjectMapper plain,
            final Supplier<ObjectMapper> fixed,
            final Supplier<ObjectMapper> fixedPlain,
            final Supplier<ObjectMapper> withModules) {
        final ObjectMapper timed = OtherSettings.withMilliseconds(configured).registerModule(WholeNumbers.module());
        exact = timed.readerFor(type)
                .with(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        keyWriters = List.of(
                new Lazy<>(() -> Mappers.writerOf(fixed.get(), type)),
                new Lazy<>(() -> Mappers.writerOf(withModules.get(), type)));
        keyReaders = List.of(
                new Lazy<>(() -> fixed.get().readerFor(type)),
                new Lazy<>(() -> withModules.get().readerFor(type)));
        tolerant = new Lazy<>(() -> OtherSettings.withSpellings(timed).readerFor(type));
        tolerantWithoutApplication =
                new Lazy<>(() -> OtherSettings.withSpellings(OtherSettings.withMilliseconds(fixed.get()))
                        .registerModule(WholeNumbers.module())
                        .readerFor(type)
                        .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .with(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY));
        wrapped = new Lazy<>(() -> tolerant.get().with(DeserializationFeature.UNWRAP_ROOT_VALUE));
        this.type = type;
        fields = new Lazy<>(() -> new FieldScan(type, configured));
        reproducing = List.of(fixed, () -> configured, () -> plain, withModules, fixedPlain);
    }

    /** The writers of keys that no setting changes. The first one that loses nothing is used. */
    List<Supplier<ObjectWriter>> keyWriters() {
        return keyWriters;
    }

    FieldScan fields() {
        return fields.get();
    }

    /** Reads the bytes from the offset on. If no form fits, the failure is that of the application's mapper. */
    Object read(final byte[] bytes, final int offset) throws IOException {
        try {
            return exact.readValue(bytes, offset, bytes.length - offset);
        } catch (final JsonProcessingException | IllegalArgumentException otherForm) {
            return readOtherForm(Arrays.copyOfRange(bytes, offset, bytes.length));
        }
    }

    /**
     * Reads a stored key in the first form that provably loses nothing of it.
     *
     * @throws IOException if there is no such form
     */
    Object readWhole(final byte[] bytes) throws IOException {
        final Written stored = Written.parse(exact.getFactory(), bytes);
        for (final Supplier<ObjectReader> reader : List.<Supplier<ObjectReader>>of(
                () -> exact, keyReaders.get(0), keyReaders.get(1), wrapped, tolerant, tolerantWithoutApplication)) {
            // A property that the class computes is skipped here, and compared afterwards.
            final Object key = readOrNull(
                    () -> reader.get()
                            .without(
                                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS),
                    bytes);
            if (key != null
                    && reproducing.stream().anyMatch(by -> Reproduction.succeeds(stored, key, by.get(), type))) {
                return key;
            }
        }
        throw new IOException("its class does not keep all that the stored key has");
    }

    /** Reads bytes that the application's mapper cannot read, or in which it would skip a property. */
    private Object readOtherForm(final byte[] bytes) throws IOException {
        requireOneValue(bytes);
        for (int form = 0; form < keyWriters.size(); form++) {
            final Object key = readOrNull(keyReaders.get(form), bytes);
            if (key != null && isWrittenAs(keyWriters.get(form), key, bytes)) {
                return key;
            }
        }
        final Object unwrapped = readOrNull(wrapped, bytes);
        if (unwrapped != null) {
            return unwrapped;
        }
        requireCommonField(bytes);
        try {
            return tolerant.get().readValue(bytes);
        } catch (final JsonProcessingException | IllegalArgumentException e) {
            final Object read = readOrNull(tolerantWithoutApplication, bytes);
            if (read == null) {
                throw e;
            }
            return read;
        }
    }

    /** Fields may come and go, but a value with none of them is one of another class, and would be read as a blank. */
    private void requireCommonField(final byte[] bytes) throws IOException {
        final List<String> names = new ArrayList<>();
        try (JsonParser in = exact.createParser(bytes)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                return;
            }
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                if (!isForeign(name)) {
                    return;
                }
                names.add(name);
                in.nextToken();
                in.skipChildren();
            }
        }
        if (!names.isEmpty()) {
            throw new IOException("the class has none of its fields "
                    + names.stream().limit(FIELDS_NAMED).toList());
        }
    }

    /**
     * Asks the reader itself, which alone knows aliases, other spellings, unwrapped fields and setters for any name.
     */
    private boolean isForeign(final String name) {
        try {
            tolerant.get()
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(JsonNodeFactory.instance.objectNode().putNull(name));
            return false;
        } catch (final UnrecognizedPropertyException unknown) {
            return unknown.getKnownPropertyIds() != null
                    && !unknown.getKnownPropertyIds().isEmpty();
        } catch (final IOException | RuntimeException ofKnownField) {
            return false;
        }
    }

    /** The readers cannot check this, because a deserializer of the application need not read all of its value. */
    private void requireOneValue(final byte[] bytes) throws IOException {
        try (JsonParser in = exact.createParser(bytes)) {
            in.nextToken();
            if (in.skipChildren().nextToken() != null) {
                throw new IOException("further bytes follow its value");
            }
        }
    }

    private static Object readOrNull(final Supplier<ObjectReader> reader, final byte[] bytes) {
        try {
            return reader.get().readValue(bytes);
        } catch (final IOException | RuntimeException otherForm) {
            return null;
        }
    }

    private static boolean isWrittenAs(final Supplier<ObjectWriter> writer, final Object key, final byte[] bytes) {
        try {
            return Arrays.equals(writer.get().writeValueAsBytes(key), bytes);
        } catch (final IOException | RuntimeException otherForm) {
            return false;
        }
    }
}
