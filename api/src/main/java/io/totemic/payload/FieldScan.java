/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.IgnoredPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the fields of a stored value that its class lacks. It asks the reader of that class, which alone knows aliases,
 * other spellings, and the fields that were dropped on purpose. Called by any thread.
 */
final class FieldScan {
    /** Each test of a name reads the whole value. */
    private static final int TESTED_NAMES_MAX = 256;

    /**
     * A value in which the unknown fields are marked.
     *
     * @param renaming describes an object that has an unknown field and also lacks a known one
     */
    record Result(Part value, Optional<String> renaming) {}

    private final ObjectMapper configured;
    private final JavaType type;
    private final Heeding heeding;
    private final ObjectReader strict;
    private final Supplier<ObjectReader> tolerant;
    private final ObjectWriter writer;

    FieldScan(final JavaType type, final ObjectMapper configured) {
        this.type = type;
        this.configured = configured;
        final ObjectMapper reading = OtherSettings.withMilliseconds(configured).registerModule(WholeNumbers.module());
        heeding = new Heeding(reading.getDeserializationConfig().getAnnotationIntrospector());
        reading.setConfig(reading.getDeserializationConfig().with(heeding));
        strict = reading.readerFor(type)
                .with(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        tolerant = new Lazy<>(() -> OtherSettings.withSpellings(reading).readerFor(type));
        writer = Mappers.writerOf(configured, type);
    }

    JsonFactory format() {
        return configured.getFactory();
    }

    /** The value, if its class certainly has all of its fields; otherwise null. */
    Object readIfComplete(final byte[] bytes, final int offset) {
        try {
            final Object value = strict.readValue(bytes, offset, bytes.length - offset);
            if (!heeding.hasSilentReaders) {
                return value;
            }
            final byte[] again = writer.writeValueAsBytes(value);
            return Arrays.equals(again, 0, again.length, bytes, offset, bytes.length) ? value : null;
        } catch (final IOException | RuntimeException | StackOverflowError needsScan) {
            return null;
        }
    }

    Result scan(final byte[] bytes) throws IOException {
        try {
            return scan(bytes, tolerant.get().with(DeserializationFeature.UNWRAP_ROOT_VALUE));
        } catch (final IOException isNotWrapped) {
            return scan(bytes, tolerant.get());
        }
    }

    private Result scan(final byte[] bytes, final ObjectReader reader) throws IOException {
        final Part value = Part.parse(format(), bytes);
        final Marker marker = new Marker(value);
        final Object read = read(reader.withHandler(marker), value, null);
        if (heeding.hasSilentReaders) {
            markUnread(reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), value, read);
        }
        return new Result(
                value,
                marker.holders.values().stream()
                        .flatMap(holder -> renamingIn(holder).stream())
                        .findFirst());
    }

    private static Object read(final ObjectReader reader, final Part value, final String spoilt) throws IOException {
        try (JsonParser in = value.toTokens(spoilt).asParser(reader)) {
            return reader.readValue(in);
        }
    }

    /** Some readers skip fields and tell nobody. Such a field is not written again, and its value has no effect. */
    private void markUnread(final ObjectReader reader, final Part value, final Object read) throws IOException {
        final byte[] rewritten = writer.writeValueAsBytes(read);
        final Set<String> names = namesIn(value);
        names.removeAll(namesIn(Part.parse(format(), rewritten)));
        if (names.size() > TESTED_NAMES_MAX) {
            throw new IOException("its class may lack too many of its fields, such as "
                    + names.iterator().next());
        }
        for (final String name : names) {
            if (isReadAs(rewritten, reader.with(DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES), value, name)) {
                value.visit(part -> part.unknownTo = name.equals(part.name) ? type.getRawClass() : part.unknownTo);
            }
        }
    }

    private boolean isReadAs(final byte[] expected, final ObjectReader reader, final Part value, final String spoilt) {
        try {
            return Arrays.equals(expected, writer.writeValueAsBytes(read(reader, value, spoilt)));
        } catch (final IgnoredPropertyException dropped) {
            // Another dropped field hides the answer, and says nothing about this one.
            return !dropped.getPropertyName().equals(spoilt)
                    && isReadAs(
                            expected, reader.without(DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES), value, spoilt);
        } catch (final IOException | RuntimeException isRead) {
            return false;
        }
    }

    private static Set<String> namesIn(final Part value) {
        final Set<String> names = new LinkedHashSet<>();
        value.visit(part -> {
            if (part.name != null && part.unknownTo == null) {
                names.add(part.name);
            }
        });
        return names;
    }

    private Optional<String> renamingIn(final Holder holder) {
        final Set<String> missing = new LinkedHashSet<>();
        holder.reader.properties().forEachRemaining(property -> missing.add(property.getName()));
        for (final Part field : holder.unknown.parent.knownChildren()) {
            Optional.ofNullable(holder.reader.findProperty(field.name))
                    .ifPresent(property -> missing.remove(property.getName()));
        }
        if (!missing.isEmpty() && !(holder.object instanceof Class<?>)) {
            try {
                // The class may leave out a field that is null or empty.
                missing.retainAll(namesIn(Part.parse(format(), configured.writeValueAsBytes(holder.object))));
            } catch (final IOException cannotTell) {
                // Then all of them count.
            }
        }
        return missing.stream()
                .findFirst()
                .map(name -> "it has the field " + holder.unknown.path() + ", which "
                        + holder.unknown.unknownTo.getName() + " lacks, and it lacks the field " + name);
    }

    /** An object with its first unknown field. {@code object} is its class if it was not made yet. */
    private record Holder(Part unknown, BeanDeserializerBase reader, Object object) {}

    private static final class Marker extends DeserializationProblemHandler {
        private final IdentityHashMap<String, Part> byName = new IdentityHashMap<>();
        private final Map<Part, Holder> holders = new LinkedHashMap<>();

        private Marker(final Part value) {
            value.visit(part -> byName.put(part.name, part));
        }

        /** The position of the parser is of no use, because Jackson buffers fields until it has made their object. */
        @Override
        public boolean handleUnknownProperty(
                final DeserializationContext context,
                final JsonParser in,
                final JsonDeserializer<?> reader,
                final Object object,
                final String name)
                throws IOException {
            final Part field = byName.get(name);
            if (field == null) {
                throw new IOException("its class lacks the field " + name);
            }
            field.unknownTo = object instanceof Class<?> named ? named : object.getClass();
            if (reader instanceof BeanDeserializerBase bean) {
                holders.putIfAbsent(field.parent, new Holder(field, bean, object));
            }
            in.skipChildren();
            return true;
        }
    }

    /** Takes no notice of {@code ignoreUnknown}, which lets a class read new fields but does not say to erase them. */
    private static final class Heeding extends AnnotationIntrospectorPair {
        private static final long serialVersionUID = 1L;

        /** Whether one of the classes so far is read by code that skips fields without a report. */
        private volatile boolean hasSilentReaders;

        private Heeding(final AnnotationIntrospector usual) {
            super(usual, NopAnnotationIntrospector.instance);
        }

        @Override
        public JsonIgnoreProperties.Value findPropertyIgnoralByName(final MapperConfig<?> config, final Annotated at) {
            final JsonIgnoreProperties.Value usual = super.findPropertyIgnoralByName(config, at);
            return usual == null ? null : usual.withoutIgnoreUnknown();
        }

        @Override
        public NameTransformer findUnwrappingNameTransformer(final AnnotatedMember member) {
            return noting(super.findUnwrappingNameTransformer(member));
        }

        @Override
        public Object findDeserializer(final Annotated at) {
            return at instanceof AnnotatedClass ? noting(super.findDeserializer(at)) : super.findDeserializer(at);
        }

        @Override
        public Boolean hasAnySetter(final Annotated at) {
            return noting(super.hasAnySetter(at));
        }

        private <T> T noting(final T silentReader) {
            if (silentReader != null) {
                hasSilentReaders = true;
            }
            return silentReader;
        }
    }
}
