/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes sets and maps in an order that depends only on their content. */
final class SortedContainers extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    private final ObjectMapper mapper;

    /** For this mapper, by whose bytes elements are sorted. */
    SortedContainers(final ObjectMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
            final SerializationConfig config,
            final CollectionType type,
            final BeanDescription bean,
            final JsonSerializer<?> usual) {
        return type.isTypeOrSubTypeOf(Set.class) ? sorting(usual) : usual;
    }

    @Override
    public JsonSerializer<?> modifyMapSerializer(
            final SerializationConfig config,
            final MapType type,
            final BeanDescription bean,
            final JsonSerializer<?> usual) {
        return sorting(usual);
    }

    /** A serializer of the application may need the very class that it was made for. */
    private JsonSerializer<?> sorting(final JsonSerializer<?> usual) {
        return usual.getClass().getName().startsWith(ObjectMapper.class.getPackageName()) ? new Sorting(usual) : usual;
    }

    private Object sorted(final Object container) throws IOException {
        if (container instanceof Map<?, ?> map) {
            final Map<Object, Object> copy = new LinkedHashMap<>();
            inOrder(map.keySet()).forEach(key -> copy.put(key, map.get(key)));
            return copy;
        }
        return container instanceof EnumSet<?> ? container : new LinkedHashSet<>(inOrder((Set<?>) container));
    }

    private List<Object> inOrder(final Set<?> elements) throws IOException {
        final List<Ranked> ranked = new ArrayList<>();
        for (final Object element : elements) {
            ranked.add(new Ranked(element, mapper.writeValueAsBytes(element)));
        }
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::ordinal)
                        .thenComparing(Ranked::bytes, Arrays::compareUnsigned)
                        .thenComparing(Ranked::className))
                .map(Ranked::element)
                .toList();
    }

    private record Ranked(Object element, byte[] bytes) {
        @SuppressWarnings("EnumOrdinal") // the order of an EnumSet, which is equal to other sets
        int ordinal() {
            return element instanceof Enum<?> constant ? constant.ordinal() : -1;
        }

        String className() {
            return element == null ? "" : element.getClass().getSimpleName();
        }
    }

    private final class Sorting extends JsonSerializer<Object> implements ContextualSerializer {
        private final JsonSerializer<Object> usual;

        @SuppressWarnings("unchecked") // it is given a set or map, as before
        private Sorting(final JsonSerializer<?> usual) {
            this.usual = (JsonSerializer<Object>) usual;
        }

        @Override
        public JsonSerializer<?> createContextual(final SerializerProvider provider, final BeanProperty property)
                throws JsonMappingException {
            return new Sorting(provider.handleSecondaryContextualization(usual, property));
        }

        @Override
        public boolean isEmpty(final SerializerProvider provider, final Object container) {
            return usual.isEmpty(provider, container);
        }

        @Override
        public void serialize(final Object container, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            usual.serialize(sorted(container), out, provider);
        }

        @Override
        public void serializeWithType(
                final Object container,
                final JsonGenerator out,
                final SerializerProvider provider,
                final TypeSerializer types)
                throws IOException {
            usual.serializeWithType(sorted(container), out, provider, types);
        }
    }
}
