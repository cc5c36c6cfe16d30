/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Names the field and the remedy where Jackson would only say that a document is nested too deeply. */
final class Obstacles {
    /** Kotlin keeps a property {@code by lazy} in a field with this ending. */
    private static final String DELEGATE = "$delegate";

    private static final String WITHOUT_DELEGATE = "compute it in a getter (val x get() = ...) or in the constructor";

    /** Keeps the search within the stack. */
    private static final int MAX_DEPTH = 200;

    private static final ClassValue<List<Field>> TRANSIENT_DELEGATES = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(final Class<?> type) {
            return Arrays.stream(type.getDeclaredFields())
                    .filter(field -> isDelegate(field) && Modifier.isTransient(field.getModifiers()))
                    .filter(Field::trySetAccessible)
                    .toList();
        }
    };

    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private Obstacles() {}

    /** The first delegated property or cycle in a value that could not be written or read. */
    static Optional<String> in(final Object value) {
        try {
            return new Obstacles().search(value, "an element");
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException("the fields were made accessible", e);
        }
    }

    /** A transient delegate is null in an object that was made without its constructor, so its property would throw. */
    static Optional<String> lostDelegate(final Object read) throws IllegalAccessException {
        for (final Field field : TRANSIENT_DELEGATES.get(read.getClass())) {
            if (field.get(read) == null) {
                return Optional.of(nameOf(field) + " comes back without its delegate: " + WITHOUT_DELEGATE);
            }
        }
        return Optional.empty();
    }

    private Optional<String> search(final Object value, final String place) throws IllegalAccessException {
        if (path.contains(value)) {
            return Optional.of(place + " refers back to an object that contains it: make that reference transient,"
                    + " or replace it with an id");
        }
        if (value == null || value instanceof Enum<?> || path.size() > MAX_DEPTH || !seen.add(value)) {
            return Optional.empty();
        }
        path.add(value);
        Optional<String> found = Optional.empty();
        for (final Object element : elementsOf(value)) {
            found = found.isPresent() ? found : search(element, place);
        }
        for (final Field field : Likeness.fieldsOf(value.getClass())) {
            if (found.isEmpty()) {
                found = isDelegate(field)
                        ? Optional.of(
                                nameOf(field) + " is a delegated property, such as one by lazy: " + WITHOUT_DELEGATE)
                        : search(field.get(value), nameOf(field));
            }
        }
        path.remove(value);
        return found;
    }

    private static Collection<?> elementsOf(final Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.values();
        }
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        }
        if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return value instanceof Collection<?> collection ? collection : List.of();
    }

    private static boolean isDelegate(final Field field) {
        return field.getName().endsWith(DELEGATE) && !Modifier.isStatic(field.getModifiers());
    }

    private static String nameOf(final Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName().replace(DELEGATE, "");
    }
}
