/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.totemic.annotation.InternalApi;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells down to which {@linkplain KeyShape depth} all keys of a class have the same fields. Bytes do not show that: a
 * record looks like a {@code Map}, whose names are content. In doubt, the answer is too low.
 */
@InternalApi
public final class FixedFields {
    /** No key is nested more deeply. */
    public static final int ALL = 200;

    /** Any other annotation of Jackson may leave out a field, or write other ones. */
    private static final Set<Class<?>> HARMLESS = Set.of(
            JsonAlias.class,
            JsonCreator.class,
            JsonIgnore.class,
            JsonIgnoreProperties.class,
            JsonNaming.class,
            JsonProperty.class,
            JsonPropertyOrder.class,
            JsonTypeName.class);

    private static final Set<String> PACKAGES_OF_SCALARS =
            Set.of("java.lang", "java.math", "java.net", "java.time", "java.util");

    private static final ClassValue<Integer> DEPTHS = new ClassValue<>() {
        @Override
        protected Integer computeValue(final Class<?> type) {
            try {
                return new FixedFields().of(TypeFactory.defaultInstance().constructType(type));
            } catch (final RuntimeException | LinkageError | StackOverflowError cannotBeInspected) {
                return 0;
            }
        }
    };

    private final Map<JavaType, Integer> seen = new HashMap<>();

    private FixedFields() {}

    /** 0 for a class that fixes no names, such as a map or a string. */
    public static int depthOf(final Class<?> type) {
        return ClassUtil.isJDKClass(type) || Enum.class.isAssignableFrom(type) ? 0 : DEPTHS.get(type);
    }

    private int of(final JavaType type) {
        // A type that contains itself is no looser there than where it was met first.
        final Integer known = seen.putIfAbsent(type, ALL);
        if (known != null) {
            return known;
        }
        final int depth = inspect(type);
        seen.put(type, depth);
        return depth;
    }

    private int inspect(final JavaType type) {
        final Class<?> raw = type.getRawClass();
        if (type.isArrayType() || type.isCollectionLikeType() || raw == Optional.class) {
            return of(type.isContainerType() ? type.getContentType() : type.containedTypeOrUnknown(0));
        }
        if (raw.isPrimitive() || raw.isEnum()) {
            return ALL;
        }
        if (type.isMapLikeType()
                || type.isJavaLangObject()
                || raw.getName().startsWith("scala.")
                || isCustomised(raw)) {
            return 0;
        }
        if (raw.isSealed()) {
            return leastOf(
                    Arrays.stream(raw.getPermittedSubclasses()).map(TypeFactory.defaultInstance()::constructType));
        }
        if (type.isAbstract() || ClassUtil.isJDKClass(raw) || Iterable.class.isAssignableFrom(raw)) {
            return !type.isAbstract() && PACKAGES_OF_SCALARS.contains(raw.getPackageName()) ? ALL : 0;
        }
        return Math.min(ALL, 1 + leastOf(typesOfFields(type)));
    }

    private int leastOf(final Stream<JavaType> types) {
        return types.mapToInt(this::of).min().orElse(ALL);
    }

    private static Stream<JavaType> typesOfFields(final JavaType type) {
        return Stream.iterate(type, each -> each != null && !each.isJavaLangObject(), JavaType::getSuperClass)
                .flatMap(each -> Arrays.stream(each.getRawClass().getDeclaredFields())
                        .filter(FixedFields::isStored)
                        .map(field -> TypeFactory.defaultInstance()
                                .resolveMemberType(field.getGenericType(), each.getBindings())));
    }

    private static boolean isStored(final Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
    }

    private static boolean isCustomised(final Class<?> type) {
        final List<Class<?>> classes = ClassUtil.findRawSuperTypes(type, null, true);
        return classes.stream()
                .filter(each -> !ClassUtil.isJDKClass(each))
                .flatMap(FixedFields::partsOf)
                .flatMap(part -> Arrays.stream(part.getDeclaredAnnotations()))
                .map(Annotation::annotationType)
                .anyMatch(annotation -> annotation.isAnnotationPresent(JacksonAnnotationsInside.class)
                        || (annotation.isAnnotationPresent(JacksonAnnotation.class) && !HARMLESS.contains(annotation)));
    }

    private static Stream<AnnotatedElement> partsOf(final Class<?> type) {
        return Stream.<Stream<? extends AnnotatedElement>>of(
                        Stream.of(type),
                        Arrays.stream(type.getDeclaredFields()),
                        Arrays.stream(type.getDeclaredMethods()),
                        Arrays.stream(type.getDeclaredConstructors())
                                .flatMap(constructor -> Arrays.stream(constructor.getParameters())))
                .flatMap(parts -> parts);
    }
}
