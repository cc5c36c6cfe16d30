/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.totemic.annotation.InternalApi;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What applications may rely on: the types that the manual shows, the exceptions and annotations of their packages, and
 * every type of ours that their signatures mention. Whatever is marked {@link InternalApi} is no part of it.
 */
final class PublicApi {

    /** What the manual tells applications to import. */
    private static final Set<String> PACKAGES = Set.of(
            "io.totemic",
            "io.totemic.annotation",
            "io.totemic.client",
            "io.totemic.config",
            "io.totemic.coordination",
            "io.totemic.embedded",
            "io.totemic.lock",
            "io.totemic.management",
            "io.totemic.map",
            "io.totemic.members",
            "io.totemic.post",
            "io.totemic.protocol.group",
            "io.totemic.replicated",
            "io.totemic.roles",
            "io.totemic.simulation.junit",
            "io.totemic.simulation.kit",
            "io.totemic.singleton",
            "io.totemic.spring",
            "io.totemic.stream",
            "io.totemic.supervision",
            "io.totemic.queue",
            "io.totemic.topic");

    /** Classes have promised the methods of these interfaces themselves, some with narrower types. */
    private static final Set<String> PROMISED_BY_CLASSES = Set.of("Coordinator", "Election", "OpenState", "SharedMap");

    private final TreeMap<String, Class<?>> types = new TreeMap<>();
    private final TreeSet<String> leaks = new TreeSet<>();

    private final Manual manual;

    private PublicApi(final Manual manual) {
        this.manual = manual;
    }

    /** Reads the classes on the class path. */
    static PublicApi read(final Manual manual) {
        final PublicApi api = new PublicApi(manual);
        final Deque<Class<?>> open = new ArrayDeque<>();
        for (final JavaClass type : new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.totemic")) {
            if (PACKAGES.contains(type.getPackageName()) && type.getModifiers().contains(JavaModifier.PUBLIC)) {
                final Class<?> loaded = type.reflect();
                final boolean isMet = manual.showsType(loaded.getName())
                        || loaded.isAnnotation()
                        || Exception.class.isAssignableFrom(loaded);
                if (isMet && isPublic(loaded) && !isInternal(loaded)) {
                    open.add(loaded);
                }
            }
        }
        while (!open.isEmpty()) {
            final Class<?> type = open.pop();
            if (api.types.putIfAbsent(type.getName(), type) == null) {
                api.mentioned(type).forEach((mentioned, where) -> {
                    if (isInternal(mentioned)) {
                        api.leaks.add(where + " mentions " + mentioned.getName());
                    } else {
                        open.add(mentioned);
                    }
                });
            }
        }
        return api;
    }

    /** Each type and member, in a line of its own, with its generic types. */
    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        types.values().forEach(type -> {
            lines.add(describe(type));
            members(type).map(PublicApi::describe).sorted().forEach(line -> lines.add("    " + line));
        });
        return lines;
    }

    boolean has(final String type) {
        return types.containsKey(type);
    }

    /** Members of the API that mention an internal type: nobody could rely on them. */
    Set<String> leaks() {
        return leaks;
    }

    private static boolean isPublic(final Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && !type.isSynthetic()
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }

    private static boolean isInternal(final Class<?> type) {
        return type.isAnnotationPresent(InternalApi.class)
                || type.getPackageName().contains(".engine")
                || (type.getEnclosingClass() != null && isInternal(type.getEnclosingClass()));
    }

    private Stream<Member> members(final Class<?> type) {
        // What a class inherits from an internal one, it promises itself.
        final boolean hasInternalBase = type.getSuperclass() != null && isInternal(type.getSuperclass());
        final Member[] inherited = Arrays.stream(type.getMethods())
                .filter(method -> hasInternalBase && method.getDeclaringClass() == type.getSuperclass())
                .toArray(Member[]::new);
        return Stream.of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields(), inherited)
                .flatMap(Arrays::stream)
                .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !((AnnotatedElement) member).isAnnotationPresent(InternalApi.class))
                .filter(member -> !isRepeated(member))
                .filter(member -> !(member instanceof Constructor<?>) || isMadeByApplications(type));
    }

    /** Values and settings may get more components, so applications receive them. Nested records are messages. */
    private boolean isMadeByApplications(final Class<?> type) {
        return !type.isRecord() || type.isMemberClass() || manual.constructs(type.getSimpleName());
    }

    /** Declared by a supertype that applications know, or by each enum. */
    private static boolean isRepeated(final Member member) {
        final Class<?> owner = member.getDeclaringClass();
        return member instanceof Method method
                && (Stream.concat(Stream.of(Object.class), Arrays.stream(owner.getInterfaces()))
                                .filter(PublicApi::isPublic)
                                .filter(supertype -> !PROMISED_BY_CLASSES.contains(supertype.getSimpleName()))
                                .flatMap(supertype -> Arrays.stream(supertype.getMethods()))
                                .anyMatch(inherited -> inherited.getName().equals(method.getName())
                                        && Arrays.equals(inherited.getParameterTypes(), method.getParameterTypes()))
                        || (owner.isEnum() && Set.of("values", "valueOf").contains(method.getName())));
    }

    /** Types of ours in the signatures of a type, each with one place. */
    private Map<Class<?>, String> mentioned(final Class<?> type) {
        final Map<Class<?>, String> found = new LinkedHashMap<>();
        supertypes(type).forEach(supertype -> collect(supertype, type.getName(), found));
        members(type).forEach(member -> {
            final String where = type.getName() + "." + describe(member);
            typesOf(member).forEach(each -> collect(each, where, found));
        });
        Stream.concat(
                        Stream.of(type.getDeclaredClasses()),
                        type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty())
                .filter(each -> isPublic(each) && !isInternal(each))
                .forEach(each -> collect(each, type.getName(), found));
        return found;
    }

    private static Stream<Type> typesOf(final Member member) {
        if (member instanceof Field field) {
            return Stream.of(field.getGenericType());
        }
        final Stream<Type> parameters = Arrays.stream(((Executable) member).getGenericParameterTypes());
        return member instanceof Method method
                ? Stream.concat(parameters, Stream.of(method.getGenericReturnType()))
                : parameters;
    }

    /** A supertype that is not public, or internal, gives an application nothing to rely on. */
    private static Stream<Type> supertypes(final Class<?> type) {
        final List<Type> supertypes = new ArrayList<>(Arrays.asList(type.getGenericInterfaces()));
        if (type.getGenericSuperclass() != null
                && !Set.of(Object.class, Record.class).contains(type.getSuperclass())
                && !type.isEnum()) {
            supertypes.add(0, type.getGenericSuperclass());
        }
        return supertypes.stream().filter(supertype -> {
            final Class<?> raw = raw(supertype);
            return isPublic(raw) && !isInternal(raw);
        });
    }

    private static void collect(final Type type, final String where, final Map<Class<?>, String> found) {
        if (type instanceof Class<?> raw) {
            final Class<?> element = raw.isArray() ? raw.getComponentType() : raw;
            if (element.getName().startsWith("io.totemic.")) {
                found.putIfAbsent(element, where);
            }
        } else if (type instanceof ParameterizedType generic) {
            collect(generic.getRawType(), where, found);
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, where, found));
        } else if (type instanceof WildcardType wildcard) {
            Arrays.stream(wildcard.getUpperBounds()).forEach(each -> collect(each, where, found));
            Arrays.stream(wildcard.getLowerBounds()).forEach(each -> collect(each, where, found));
        } else if (type instanceof GenericArrayType array) {
            collect(array.getGenericComponentType(), where, found);
        }
    }

    private static Class<?> raw(final Type type) {
        return type instanceof ParameterizedType generic ? (Class<?>) generic.getRawType() : (Class<?>) type;
    }

    private static String describe(final Class<?> type) {
        final String kind = type.isAnnotation()
                ? "annotation"
                : type.isInterface() ? "interface" : type.isRecord() ? "record" : type.isEnum() ? "enum" : "class";
        final String supertypes = supertypes(type).map(PublicApi::name).sorted().collect(Collectors.joining(", "));
        return kind + " " + type.getName() + variables(type.getTypeParameters())
                + (supertypes.isEmpty() ? "" : " : " + supertypes);
    }

    private static String describe(final Member member) {
        final String isStatic = Modifier.isStatic(member.getModifiers()) ? "static " : "";
        if (member instanceof Field field) {
            return isStatic + field.getName() + ": " + name(field.getGenericType());
        }
        final Executable code = (Executable) member;
        final String parameters = Arrays.stream(code.getGenericParameterTypes())
                .map(PublicApi::name)
                .collect(Collectors.joining(", "));
        return code instanceof Constructor<?>
                ? "new(" + parameters + ")"
                : isStatic + variables(code.getTypeParameters()) + code.getName() + "(" + parameters + "): "
                        + name(((Method) code).getGenericReturnType());
    }

    private static String variables(final TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getName()
                                + Arrays.stream(variable.getBounds())
                                        .filter(bound -> bound != Object.class)
                                        .map(bound -> " extends " + name(bound))
                                        .collect(Collectors.joining()))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    /** Without packages that everybody knows. */
    private static String name(final Type type) {
        return type.getTypeName()
                .replaceAll("\\bjava\\.(lang|util|time|nio\\.file)(\\.concurrent|\\.function)?\\.(?=[A-Z])", "")
                .replaceAll("\\borg\\.apache\\.pekko\\.(actor\\.typed\\.)?(?=[A-Z])", "");
    }
}
