/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.ArrayType;
import java.io.IOException;
import java.math.BigInteger;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Refuses 1.9 for an {@code int}, where Jackson would read 1. Unlike Jackson's own feature, it still reads 2.0. */
final class WholeNumbers extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;
    private static final Set<Class<?>> WHOLE = Set.of(
            byte.class,
            short.class,
            int.class,
            long.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            byte[].class,
            short[].class,
            int[].class,
            long[].class,
            OptionalInt.class,
            OptionalLong.class,
            AtomicInteger.class,
            AtomicLong.class);

    static Module module() {
        return new SimpleModule("totemic-whole-numbers").setDeserializerModifier(new WholeNumbers());
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
        return checked(bean.getBeanClass(), usual);
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(
            final DeserializationConfig config,
            final ArrayType type,
            final BeanDescription bean,
            final JsonDeserializer<?> usual) {
        return checked(type.getRawClass(), usual);
    }

    /** A deserializer of the application may store a whole number as it likes, such as cents as 19.90. */
    private static JsonDeserializer<?> checked(final Class<?> type, final JsonDeserializer<?> usual) {
        return WHOLE.contains(type) && usual.getClass().getName().startsWith("com.fasterxml.jackson.")
                ? new Checked(usual)
                : usual;
    }

    private static void check(final JsonParser in) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                && (in.isNaN() || in.getDecimalValue().stripTrailingZeros().scale() > 0)) {
            throw JsonMappingException.from(in, in.getText() + " is not a whole number");
        }
    }

    private static final class Checked extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        Checked(final JsonDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(final JsonDeserializer<?> usual) {
            return new Checked(usual);
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            check(in);
            return super.deserialize(in.isExpectedStartArrayToken() ? new Elements(in) : in, context);
        }
    }

    private static final class Elements extends JsonParserDelegate {
        Elements(final JsonParser in) {
            super(in);
        }

        @Override
        public JsonToken nextToken() throws IOException {
            final JsonToken next = super.nextToken();
            check(this);
            return next;
        }
    }
}
