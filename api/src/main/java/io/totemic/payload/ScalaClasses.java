/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Recognises what the compilers of Scala 2.13 and 3 produce. It goes by names, because Scala may be absent. */
final class ScalaClasses {
    /** The static field in which an {@code object} has its instance. */
    private static final String INSTANCE = "MODULE$";

    private static final Set<String> SIGNATURES =
            Set.of("scala.reflect.ScalaSignature", "scala.reflect.ScalaLongSignature");

    private ScalaClasses() {}

    /** Whether this is a trait, an abstract class or an enum, and not one of Scala's own library. */
    static boolean isAbstract(final Class<?> type) {
        if (!Libraries.HAS_SCALA
                || !Modifier.isAbstract(type.getModifiers())
                || type.isArray()
                || Likeness.isOpaque(type)) {
            return false;
        }
        Class<?> outermost = type;
        while (outermost.getEnclosingClass() != null) {
            outermost = outermost.getEnclosingClass();
        }
        // Scala 2 annotates the outermost class, and Scala 3 puts a file beside it.
        return isEnum(type)
                || Arrays.stream(outermost.getDeclaredAnnotations())
                        .anyMatch(each ->
                                SIGNATURES.contains(each.annotationType().getName()))
                || hasFile(type.getClassLoader(), sourceNameOf(outermost), ".tasty");
    }

    /** Whether this is an enum of Scala 3, and not one of its cases. */
    static boolean isEnum(final Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) && !type.isInterface() && inherits(type, "scala.reflect.Enum");
    }

    static boolean isCaseOfEnum(final Class<?> type) {
        return type.getSuperclass() != null && isEnum(type.getSuperclass());
    }

    /** Cases without parameters have no class of their own, but share anonymous ones. */
    static boolean isSingletonOfEnum(final Class<?> type) {
        return isCaseOfEnum(type) && inherits(type, "scala.runtime.EnumValue");
    }

    static boolean isCaseClass(final Class<?> type) {
        return inherits(type, "scala.Product");
    }

    static boolean isObject(final Class<?> type) {
        return type.getName().endsWith("$")
                && Arrays.stream(type.getDeclaredFields())
                        .anyMatch(field -> field.getName().equals(INSTANCE) && Modifier.isStatic(field.getModifiers()));
    }

    /** The binary name without the ending that marks an {@code object}. */
    static String sourceNameOf(final Class<?> type) {
        final String name = type.getName();
        return name.endsWith("$") ? name.substring(0, name.length() - 1) : name;
    }

    /** The class of this name that the loader of the known class has. It is not initialised. */
    static Optional<Class<?>> beside(final Class<?> known, final String name) {
        final ClassLoader loader = known.getClassLoader();
        // A loader keeps a lock for each name that it was asked to load, and this name may come from a message.
        if (!hasFile(loader, name, ".class") && hasFile(loader, known.getName(), ".class")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (final ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    private static boolean hasFile(final ClassLoader loader, final String className, final String ending) {
        return loader.getResource(className.replace('.', '/') + ending) != null;
    }

    private static boolean inherits(final Class<?> type, final String name) {
        return type != null
                && (type.getName().equals(name)
                        || inherits(type.getSuperclass(), name)
                        || Arrays.stream(type.getInterfaces()).anyMatch(each -> inherits(each, name)));
    }
}
