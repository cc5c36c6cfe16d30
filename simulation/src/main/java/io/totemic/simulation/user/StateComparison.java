/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import scala.jdk.javaapi.CollectionConverters;

/** Compares two states, whose classes need not have an {@code equals}. What cannot be looked into counts as equal. */
final class StateComparison {

    /** The innermost values that differ, and the fields that lead to them. */
    record Difference(String path, Object first, Object second) {}

    /** Reflection copies all fields of a class for each question, and each copy makes its own accessor. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(final Class<?> type) {
            return fieldsOf(type);
        }
    };

    /** Ends cycles. */
    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The fields that lead to the values that are being compared. */
    private final ArrayDeque<String> path = new ArrayDeque<>();

    private Difference difference;

    private StateComparison() {}

    /** Empty if the states are the same. */
    static Optional<Difference> compare(final Object first, final Object second) {
        final StateComparison comparison = new StateComparison();
        return comparison.isSame(first, second) ? Optional.empty() : Optional.of(comparison.difference);
    }

    private boolean isSame(final Object first, final Object second) {
        if (Objects.equals(first, second) || (first != null && !open.add(first))) {
            return true;
        }
        final Difference before = difference;
        final boolean isSame = first != null && second != null && haveSameParts(plain(first), plain(second));
        open.remove(first);
        if (isSame) {
            difference = before;
        } else if (difference == null) {
            difference = new Difference(String.join(".", path), first, second);
        }
        return isSame;
    }

    private boolean haveSameParts(final Object first, final Object second) {
        if (first instanceof Map<?, ?> one && second instanceof Map<?, ?> other) {
            return one.keySet().equals(other.keySet())
                    ? one.keySet().stream().allMatch(key -> isSame(one.get(key), other.get(key)))
                    : isSameInAnyOrder(one.entrySet(), other.entrySet());
        } else if (first instanceof Set<?> one && second instanceof Set<?> other) {
            return isSameInAnyOrder(one, other);
        } else if (first instanceof Collection<?> one && second instanceof Collection<?> other) {
            final Iterator<?> others = other.iterator();
            return one.size() == other.size() && one.stream().allMatch(each -> isSame(each, others.next()));
        } else if (first.getClass() != second.getClass() || first instanceof Enum<?>) {
            return false;
        }
        // A value of the JDK that has an equals has just been asked.
        return first.getClass().getModule().isNamed() ? !hasEquals(first) : haveSameFields(first, second);
    }

    /** Turns what only holds other values into a collection of Java. */
    private static Object plain(final Object value) {
        if (value instanceof scala.collection.Map<?, ?> map) {
            return CollectionConverters.asJava(map);
        } else if (value instanceof scala.collection.Set<?> set) {
            return CollectionConverters.asJava(set);
        } else if (value instanceof scala.collection.Seq<?> seq) {
            return CollectionConverters.asJava(seq);
        } else if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value.getClass().isArray()) {
            final List<Object> elements = new ArrayList<>();
            for (int i = 0; i < Array.getLength(value); i++) {
                elements.add(Array.get(value, i));
            }
            return elements;
        }
        return value;
    }

    private boolean isSameInAnyOrder(final Set<?> one, final Set<?> other) {
        return one.size() == other.size()
                && one.stream().allMatch(each -> other.stream().anyMatch(candidate -> isSame(each, candidate)));
    }

    private static boolean hasEquals(final Object value) {
        try {
            return value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean haveSameFields(final Object first, final Object second) {
        for (final Field field : FIELDS.get(first.getClass())) {
            if (!isSameIn(field, first, second)) {
                return false;
            }
        }
        return true;
    }

    private static List<Field> fieldsOf(final Class<?> leaf) {
        final List<Field> fields = new ArrayList<>();
        for (Class<?> type = leaf; !type.getModule().isNamed(); type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic()) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private boolean isSameIn(final Field field, final Object first, final Object second) {
        // Totemic may have wrapped the user's state.
        final boolean isShown = !Frames.isTotemic(field.getDeclaringClass().getName());
        if (isShown) {
            path.addLast(field.getName());
        }
        final boolean isSame = isSame(read(field, first), read(field, second));
        if (isShown) {
            path.removeLast();
        }
        return isSame;
    }

    private static Object read(final Field field, final Object holder) {
        try {
            return field.get(holder);
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
