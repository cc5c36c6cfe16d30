/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionLikeType;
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
import scala.jdk.javaapi.CollectionConverters;

/** Writes equal things alike: sets and maps in an order that depends only on their content, and every NaN as one. */
final class NormalForms extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    private static final Set<Class<?>> FLOATING = Set.of(double.class, Double.class, float.class, Float.class);

    private final ObjectMapper mapper;

    /** For this mapper, by whose bytes elements are sorted. */
    private NormalForms(final ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** With this modifier, and with what it cannot reach: the properties of {@code @JsonAnyGetter}, and trees. */
    static ObjectMapper addedTo(final ObjectMapper given) {
        final ObjectMapper mapper = given.copy().configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true);
        final NormalForms forms = new NormalForms(mapper);
        return mapper.registerModule(new SimpleModule("totemic-keys") {
            private static final long serialVersionUID = 1L;

            @Override
            public void setupModule(final SetupContext context) {
                context.addBeanSerializerModifier(forms.new SetsAndMaps());
                context.addBeanSerializerModifier(forms);
                context.addBeanSerializerModifier(new StableOrder());
                context.appendAnnotationIntrospector(forms.new AnyGetters());
            }
        });
    }

    /**
     * A copy that sorts Java's sets and maps, and nothing else. Release 0.3 has stored keys in
     * this way and find no other bytes, so it must never change.
     */
    static ObjectMapper sortingOnly(final ObjectMapper given) {
        final ObjectMapper mapper = given.copy();
        return mapper.registerModule(
                new SimpleModule("totemic-keys").setSerializerModifier(new NormalForms(mapper).new SetsAndMaps()));
    }

    @Override
    public JsonSerializer<?> modifyCollectionLikeSerializer(
            final SerializationConfig config,
            final CollectionLikeType type,
            final BeanDescription bean,
            final JsonSerializer<?> usual) {
        return Libraries.HAS_SCALA
                        && type.isTypeOrSubTypeOf(scala.collection.Set.class)
                        && !type.isTypeOrSubTypeOf(scala.collection.SortedSet.class)
                        && usual.getClass().getName().startsWith("com.fasterxml.jackson.module.scala.")
                ? new Normalising(usual)
                : usual;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
            final SerializationConfig config, final BeanDescription bean, final JsonSerializer<?> usual) {
        return FLOATING.contains(bean.getBeanClass()) ? normalising(usual) : usual;
    }

    @Override
    public JsonSerializer<?> modifyArraySerializer(
            final SerializationConfig config,
            final ArrayType type,
            final BeanDescription bean,
            final JsonSerializer<?> usual) {
        return type.hasRawClass(double[].class) || type.hasRawClass(float[].class) ? normalising(usual) : usual;
    }

    /** A serializer of the application may need the very class that it was made for. */
    private JsonSerializer<?> normalising(final JsonSerializer<?> usual) {
        return usual.getClass().getName().startsWith(ObjectMapper.class.getPackageName())
                ? new Normalising(usual)
                : usual;
    }

    private Object normal(final Object value) throws IOException {
        if (value instanceof Double number) {
            return oneNaN(number.doubleValue());
        }
        if (value instanceof Float number) {
            return oneNaN(number.floatValue());
        }
        if (value instanceof double[] numbers) {
            return Arrays.stream(numbers).map(NormalForms::oneNaN).toArray();
        }
        if (value instanceof float[] numbers) {
            final float[] copy = new float[numbers.length];
            for (int i = 0; i < copy.length; i++) {
                copy[i] = oneNaN(numbers[i]);
            }
            return copy;
        }
        if (Libraries.HAS_SCALA && value instanceof scala.collection.Set<?> set) {
            return CollectionConverters.asScala(new LinkedHashSet<>(inOrder(CollectionConverters.asJava(set))));
        }
        return sorted(value);
    }

    private static double oneNaN(final double number) {
        return Double.isNaN(number) ? Double.NaN : number;
    }

    private static float oneNaN(final float number) {
        return Float.isNaN(number) ? Float.NaN : number;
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

    private final class SetsAndMaps extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonSerializer<?> modifyCollectionSerializer(
                final SerializationConfig config,
                final CollectionType type,
                final BeanDescription bean,
                final JsonSerializer<?> usual) {
            return type.isTypeOrSubTypeOf(Set.class) ? normalising(usual) : usual;
        }

        @Override
        public JsonSerializer<?> modifyMapSerializer(
                final SerializationConfig config,
                final MapType type,
                final BeanDescription bean,
                final JsonSerializer<?> usual) {
            return normalising(usual);
        }
    }

    private final class AnyGetters extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public Object findSerializer(final Annotated member) {
            return member.hasAnnotation(JsonAnyGetter.class) && member.getType().isMapLikeType()
                    ? new AnyProperties(member.getType().getContentType())
                    : null;
        }
    }

    private final class AnyProperties extends JsonSerializer<Map<?, ?>> {
        private final JavaType content;

        private AnyProperties(final JavaType content) {
            this.content = content;
        }

        @Override
        public void serialize(final Map<?, ?> properties, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            final TypeSerializer types = provider.findTypeSerializer(content);
            for (final Object name : inOrder(properties.keySet())) {
                provider.findKeySerializer(name.getClass(), null).serialize(name, out, provider);
                final Object value = properties.get(name);
                if (value == null) {
                    out.writeNull();
                    continue;
                }
                final JsonSerializer<Object> serializer = provider.findValueSerializer(
                        provider.constructSpecializedType(content, value.getClass()), null);
                if (types == null) {
                    serializer.serialize(value, out, provider);
                } else {
                    serializer.serializeWithType(value, out, provider, types);
                }
            }
        }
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

    private final class Normalising extends JsonSerializer<Object> implements ContextualSerializer {
        private final JsonSerializer<Object> usual;

        @SuppressWarnings("unchecked") // it is given the same kind of value as before
        private Normalising(final JsonSerializer<?> usual) {
            this.usual = (JsonSerializer<Object>) usual;
        }

        @Override
        public JsonSerializer<?> createContextual(final SerializerProvider provider, final BeanProperty property)
                throws JsonMappingException {
            return new Normalising(provider.handleSecondaryContextualization(usual, property));
        }

        @Override
        public boolean isEmpty(final SerializerProvider provider, final Object container) {
            return usual.isEmpty(provider, container);
        }

        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            usual.serialize(normal(value), out, provider);
        }

        @Override
        public void serializeWithType(
                final Object value,
                final JsonGenerator out,
                final SerializerProvider provider,
                final TypeSerializer types)
                throws IOException {
            usual.serializeWithType(normal(value), out, provider, types);
        }
    }
}
