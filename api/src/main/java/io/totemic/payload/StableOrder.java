/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Sorts the properties that Jackson knows only from methods, such as {@code xpos} from {@code getXPos()}. Jackson takes
 * them in the order of {@code getDeclaredMethods()}, which depends on what the JVM has loaded before. They only change
 * places with each other, so every order that was the same in all JVMs stays as it was.
 */
final class StableOrder extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> orderProperties(
            final SerializationConfig config, final BeanDescription bean, final List<BeanPropertyWriter> writers) {
        final JsonPropertyOrder given = bean.getClassAnnotations().get(JsonPropertyOrder.class);
        if (given != null && given.alphabetic()) {
            return writers;
        }
        final List<String> placed = given == null ? List.of() : List.of(given.value());
        final List<BeanPropertyWriter> sorted = new ArrayList<>(writers);
        // Jackson puts properties that an annotation names behind the others.
        for (final boolean isNamed : new boolean[] {false, true}) {
            final Map<String, Integer> depths = new HashMap<>();
            for (final BeanPropertyDefinition property : bean.findProperties()) {
                if (property.isExplicitlyNamed() == isNamed && !hasFixedPlace(bean, property, placed)) {
                    depths.put(property.getName(), depthOf(bean, property));
                }
            }
            final Iterator<BeanPropertyWriter> next = writers.stream()
                    .filter(writer -> depths.containsKey(writer.getName()))
                    .sorted(Comparator.<BeanPropertyWriter>comparingInt(writer -> depths.get(writer.getName()))
                            .thenComparing(BeanPropertyWriter::getName))
                    .iterator();
            sorted.replaceAll(writer -> depths.containsKey(writer.getName()) ? next.next() : writer);
        }
        return sorted;
    }

    private static boolean hasFixedPlace(
            final BeanDescription bean, final BeanPropertyDefinition property, final List<String> placed) {
        return property.hasField()
                || property.hasConstructorParameter()
                || property.getMetadata().hasIndex()
                || placed.contains(property.getName())
                || placed.contains(property.getInternalName())
                || classesOf(bean)
                        .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                        .anyMatch(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                                && field.getName().equals(property.getInternalName()));
    }

    /** Jackson takes the methods of a class before those of its superclass, and those of interfaces in between. */
    private static int depthOf(final BeanDescription bean, final BeanPropertyDefinition property) {
        final List<Class<?>> supertypes = ClassUtil.findRawSuperTypes(bean.getBeanClass(), null, true);
        return Stream.of(property.getGetter(), property.getSetter())
                .filter(Objects::nonNull)
                .map(AnnotatedMethod::getDeclaringClass)
                .mapToInt(supertypes::indexOf)
                .min()
                .orElse(0);
    }

    private static Stream<Class<?>> classesOf(final BeanDescription bean) {
        return Stream.iterate(bean.getBeanClass(), Objects::nonNull, Class::getSuperclass);
    }
}
