/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a singleton, such as Kotlin's {@code object}, as its one instance. That applies to the constants of any class
 * that is immutable, has only private constructors and has no {@code equals}: a copy would be equal to none of them.
 */
final class Constants extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    private static final ClassValue<List<Object>> OF_CLASS = new ClassValue<>() {
        @Override
        protected List<Object> computeValue(final Class<?> type) {
            final List<Object> constants = new ArrayList<>();
            try {
                if (isComparedByIdentity(type)) {
                    for (final Field field : type.getDeclaredFields()) {
                        if (isConstant(field) && type.isInstance(field.get(null))) {
                            constants.add(field.get(null));
                        }
                    }
                }
            } catch (final ReflectiveOperationException e) {
                throw new IllegalStateException("every class has equals, and the fields were made accessible", e);
            }
            return constants;
        }
    };

    /** Whether this is one of the constants of such a class. */
    static boolean contain(final Object value) {
        return OF_CLASS.get(value.getClass()).contains(value);
    }

    private static boolean isComparedByIdentity(final Class<?> type) throws NoSuchMethodException {
        return !type.isInterface()
                && !type.isArray()
                && !Likeness.isOpaque(type)
                && Arrays.stream(type.getDeclaredConstructors())
                        .allMatch(each -> each.isSynthetic() || Modifier.isPrivate(each.getModifiers()))
                && type.getMethod("equals", Object.class).getDeclaringClass().equals(Object.class)
                && Likeness.fieldsOf(type).stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
    }

    private static boolean isConstant(final Field field) {
        return Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && field.getType().isAssignableFrom(field.getDeclaringClass())
                && field.trySetAccessible();
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
        return OF_CLASS.get(bean.getBeanClass()).isEmpty() ? usual : new Resolving(usual);
    }

    private static final class Resolving extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private Resolving(final JsonDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(final JsonDeserializer<?> usual) {
            return new Resolving(usual);
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            final Object copy = super.deserialize(in, context);
            if (copy == null || contain(copy)) {
                return copy;
            }
            return OF_CLASS.get(copy.getClass()).stream()
                    .filter(constant -> Likeness.difference(copy, constant).isEmpty())
                    .findFirst()
                    .orElse(copy);
        }
    }
}
