/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Names the cases of an abstract type of Scala. Its class file does not list them, so a name says where the case is:
 * it is relative to the companion of the type, to an object around the type, or to its package, whichever is nearest.
 * Only a case class or an object that extends the type is ever initialised.
 */
@SuppressWarnings("serial") // mappers are not serialized
final class ScalaNames extends TypeIdResolverBase {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_$]{1,200}");

    private final JavaType base;

    /** The beginnings of the binary names of cases, the longest first. */
    private final List<String> prefixes = new ArrayList<>();

    /** The names that {@code @JsonSubTypes} gives. */
    private final Map<Class<?>, String> given = new HashMap<>();

    /** Holds no name that was not found, so messages cannot make it grow. */
    private final Map<String, Class<?>> found = new ConcurrentHashMap<>();

    ScalaNames(final JavaType base) {
        this.base = base;
        final String companion = base.getRawClass().getName() + "$";
        final int packageEnd = companion.lastIndexOf('.') + 1;
        for (int end = companion.length(); end >= packageEnd; end--) {
            if (end == packageEnd || companion.charAt(end - 1) == '$') {
                prefixes.add(companion.substring(0, end));
            }
        }
        final JsonSubTypes listed = base.getRawClass().getAnnotation(JsonSubTypes.class);
        for (final JsonSubTypes.Type each : listed == null ? new JsonSubTypes.Type[0] : listed.value()) {
            if (!each.name().isEmpty()) {
                given.put(each.value(), each.name());
                found.put(each.name(), each.value());
            }
        }
    }

    @Override
    public String idFromValue(final Object value) {
        final Class<?> type = value.getClass();
        final String name = nameOf(type);
        final Class<?> read = found.computeIfAbsent(name, this::search);
        if (read == null) {
            throw new IllegalArgumentException(type.getName() + " must be a case class or an object in the package of "
                    + base.getRawClass().getName());
        }
        if (!read.equals(type)) {
            throw new IllegalArgumentException(type.getName() + " and " + read.getName()
                    + " have one name: give one of them another by @JsonSubTypes");
        }
        return name;
    }

    @Override
    public String idFromValueAndType(final Object value, final Class<?> type) {
        return idFromValue(value);
    }

    @Override
    public JavaType typeFromId(final DatabindContext context, final String name) {
        final Class<?> type = found.computeIfAbsent(name, this::search);
        return type == null ? null : context.constructSpecializedType(base, type);
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
        return JsonTypeInfo.Id.CUSTOM;
    }

    private String nameOf(final Class<?> type) {
        if (given.containsKey(type)) {
            return given.get(type);
        }
        final String name = ScalaClasses.sourceNameOf(type);
        for (final String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return name.substring(prefix.length());
            }
        }
        return name;
    }

    /** Null if no case has this name. */
    private Class<?> search(final String name) {
        if (!NAME.matcher(name).matches()) {
            return null;
        }
        for (final String prefix : prefixes) {
            for (final String candidate : List.of(prefix + name, prefix + name + "$")) {
                final Class<?> type =
                        ScalaClasses.beside(base.getRawClass(), candidate).orElse(null);
                if (type != null && isCase(type) && nameOf(type).equals(name)) {
                    return type;
                }
            }
        }
        return null;
    }

    private boolean isCase(final Class<?> type) {
        return base.isTypeOrSuperTypeOf(type)
                && !Modifier.isAbstract(type.getModifiers())
                && !ScalaClasses.isSingletonOfEnum(type)
                && (ScalaClasses.isCaseClass(type) || ScalaClasses.isObject(type));
    }
}
