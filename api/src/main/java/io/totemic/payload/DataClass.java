/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A data class of Kotlin, as its compiled form shows it. No library of Kotlin is needed.
 *
 * @param fields those of the primary constructor, in its order
 * @param constructor the one that the compiler adds for default values, or else the primary one
 */
record DataClass(List<Field> fields, Constructor<?> constructor) {

    private static final Pattern COMPONENT = Pattern.compile("component\\d+(-.*)?");

    /** Empty for any other class. */
    static Optional<DataClass> of(final Class<?> type) {
        if (Likeness.isOpaque(type) || type.isRecord()) {
            return Optional.empty();
        }
        final List<String> methods = Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isBridge())
                .map(Method::getName)
                .toList();
        if (methods.stream().noneMatch(name -> name.startsWith("copy") && name.endsWith("$default"))) {
            return Optional.empty();
        }
        final long components =
                methods.stream().filter(COMPONENT.asMatchPredicate()).count();
        final List<Field> fields = Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .limit(components)
                .toList();
        return Stream.of(type.getDeclaredConstructors())
                .filter(each -> components > 0 && takes(each, fields) && each.trySetAccessible())
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .map(constructor -> new DataClass(fields, constructor));
    }

    /** For default values, a bit mask for each 32 parameters and a marker follow the parameters. */
    private static boolean takes(final Constructor<?> constructor, final List<Field> fields) {
        final List<Class<?>> types = List.of(constructor.getParameterTypes());
        final List<Class<?>> wanted = new ArrayList<>();
        fields.forEach(field -> wanted.add(field.getType()));
        if (types.size() > fields.size()) {
            final Class<?> last = types.get(types.size() - 1);
            wanted.addAll(Collections.nCopies((fields.size() + Integer.SIZE - 1) / Integer.SIZE, int.class));
            wanted.add(last.getSimpleName().equals("DefaultConstructorMarker") ? last : void.class);
        }
        return types.equals(wanted);
    }

    /**
     * Runs the constructor, with defaults for the parameters that are not given.
     *
     * @throws InvocationTargetException if one of those has no default and cannot be null
     */
    Object create(final Map<Integer, Object> given) throws ReflectiveOperationException {
        final Class<?>[] types = constructor.getParameterTypes();
        final Object[] arguments = new Object[types.length];
        Arrays.setAll(arguments, index -> Array.get(Array.newInstance(types[index], 1), 0));
        for (int index = 0; index < fields.size(); index++) {
            if (given.containsKey(index)) {
                arguments[index] = given.get(index);
            } else if (types.length > fields.size()) {
                final int mask = fields.size() + index / Integer.SIZE;
                arguments[mask] = (int) arguments[mask] | (1 << (index % Integer.SIZE));
            }
        }
        return constructor.newInstance(arguments);
    }
}
