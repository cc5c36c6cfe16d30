/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** What all tests of a class share: its static fields, and its instance if the life cycle is {@code PER_CLASS}. */
final class SharedState {

    /** JUnit and Testcontainers close the value of such a field at the end of its class. */
    private static final Set<String> CLOSING = Set.of("AutoClose", "Container");

    private final List<Object> instances = new ArrayList<>();

    /** The static fields that extensions may set, such as a {@code @TempDir}, with their values. */
    private final Map<Field, Object> injected = new HashMap<>();

    private final List<Field> closed = new ArrayList<>();

    SharedState(final ExtensionContext test) {
        for (ExtensionContext each = test; each != null; each = each.getParent().orElse(null)) {
            if (each.getTestMethod().isEmpty()) {
                each.getTestClass().ifPresent(type -> addFields(type, null));
                each.getTestInstances().ifPresent(all -> instances.addAll(all.getAllInstances()));
            }
        }
        instances.forEach(instance -> addFields(instance.getClass(), instance));
    }

    /** Adds the static fields if {@code instance} is null, and otherwise its own. */
    private void addFields(final Class<?> type, final Object instance) {
        for (final Field field : ReflectionSupport.findFields(
                type,
                any -> any.getAnnotations().length > 0 && Modifier.isStatic(any.getModifiers()) == (instance == null),
                HierarchyTraversalMode.TOP_DOWN)) {
            final Object value = ReflectionSupport.tryToReadFieldValue(field, instance)
                    .toOptional()
                    .orElse(null);
            if (value instanceof AfterAllCallback
                    || Arrays.stream(field.getAnnotations())
                            .anyMatch(mark ->
                                    CLOSING.contains(mark.annotationType().getSimpleName()))) {
                closed.add(field);
            } else if (instance == null && !Modifier.isFinal(field.getModifiers()) && field.trySetAccessible()) {
                injected.put(field, value);
            }
        }
    }

    /** A field whose value the end of a repetition would close, although later tests need it. */
    Optional<Field> closedAtTheEnd() {
        return closed.stream().findFirst();
    }

    /** Null if each test has its own instance of this class. */
    <T> T instanceOf(final Class<T> type) {
        return instances.stream()
                .filter(instance -> instance.getClass() == type)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    /** Undoes what the extensions of a repetition have done to static fields. */
    void restore() {
        injected.forEach((field, value) -> {
            try {
                field.set(null, value);
            } catch (final IllegalAccessException e) {
                throw new IllegalStateException(field + " cannot be set back after a repetition of its test", e);
            }
        });
    }
}
