/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.simulation.kit.SimulatedCluster;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Repeats a test that has failed, on a new instance of its class and without JUnit's report, which would show each
 * attempt to shrink its faults as a test.
 */
final class TestRepetition {

    private final List<Method> setUp = new ArrayList<>();
    private SimulatedCluster cluster;

    void addSetUp(final Method method) {
        setUp.add(method);
    }

    /** The cluster of the repetition that is running. */
    Optional<SimulatedCluster> cluster() {
        return Optional.ofNullable(cluster);
    }

    void run(final ExtensionContext context, final SimulatedCluster other) throws IllegalAccessException {
        cluster = other;
        final List<Object> instances = new ArrayList<>();
        try {
            for (final Object original : context.getRequiredTestInstances().getAllInstances()) {
                final Object outer = instances.isEmpty() ? null : instances.get(0);
                final Object fresh = context.getExecutableInvoker()
                        .invoke(original.getClass().getDeclaredConstructors()[0], outer);
                copyInjected(original, fresh);
                instances.add(0, fresh);
            }
            setUp.forEach(method -> invoke(context, method, instances));
            invoke(context, context.getRequiredTestMethod(), instances);
        } finally {
            tearDown(context, instances);
            cluster = null;
        }
    }

    /** Other extensions have set the fields with annotations, such as {@code @TempDir} or {@code @Autowired}. */
    private static void copyInjected(final Object original, final Object fresh) throws IllegalAccessException {
        for (final Field field : ReflectionSupport.findFields(
                original.getClass(),
                any -> any.getAnnotations().length > 0 && !Modifier.isStatic(any.getModifiers()),
                HierarchyTraversalMode.TOP_DOWN)) {
            field.setAccessible(true);
            if (field.get(fresh) == null) {
                field.set(fresh, field.get(original));
            }
        }
    }

    private static void invoke(final ExtensionContext context, final Method method, final List<Object> instances) {
        final Object target = instances.stream()
                .filter(method.getDeclaringClass()::isInstance)
                .findFirst()
                .orElseThrow();
        context.getExecutableInvoker().invoke(method, target);
    }

    private static void tearDown(final ExtensionContext context, final List<Object> instances) {
        for (final Object instance : instances) {
            for (final Method method : AnnotationSupport.findAnnotatedMethods(
                    instance.getClass(), AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)) {
                try {
                    context.getExecutableInvoker().invoke(method, instance);
                } catch (final Exception | AssertionError ignored) {
                    // The question is only whether the test method fails as it did.
                }
            }
        }
    }
}
