/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.ValueInstantiators;
import java.io.IOException;
import java.lang.reflect.Constructor;

/** Creates objects without a constructor for Jackson as Java serialization does. Jackson then sets their fields. */
final class BlankInstances extends ValueInstantiators.Base {
    @Override
    public ValueInstantiator findValueInstantiator(
            final DeserializationConfig config, final BeanDescription bean, final ValueInstantiator usual) {
        final Class<?> type = bean.getBeanClass();
        if (usual.canCreateUsingDefault()
                || usual.canCreateFromObjectWith()
                || usual.canCreateUsingDelegate()
                || usual.canCreateUsingArrayDelegate()
                || !bean.getType().isConcrete()
                || bean.getType().isContainerType()
                || bean.isNonStaticInnerClass()
                || type.isEnum()
                || Likeness.isOpaque(type)) {
            return usual;
        }
        try {
            // Exported by jdk.unsupported for libraries like this. Naming it draws a warning that cannot be suppressed.
            final Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return new Blank(usual, (Constructor<?>)
                    factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                            .invoke(
                                    factory.getMethod("getReflectionFactory").invoke(null),
                                    type,
                                    Object.class.getConstructor()));
        } catch (final ReflectiveOperationException absent) {
            return usual;
        }
    }

    private static final class Blank extends ValueInstantiator.Delegating {
        private static final long serialVersionUID = 1L;

        private final transient Constructor<?> constructor;

        private Blank(final ValueInstantiator usual, final Constructor<?> constructor) {
            super(usual);
            this.constructor = constructor;
        }

        @Override
        public boolean canCreateUsingDefault() {
            return true;
        }

        @Override
        public Object createUsingDefault(final DeserializationContext context) throws IOException {
            try {
                return constructor.newInstance();
            } catch (final ReflectiveOperationException e) {
                throw context.instantiationException(getValueClass(), e);
            }
        }
    }
}
