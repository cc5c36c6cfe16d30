/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/**
 * Names a type with its type arguments, which a {@code Class} cannot: {@code new PayloadType<List<Order>>() {}}.
 *
 * @param <T> the type
 */
public class PayloadType<T> {
    private final Type type;

    /**
     * The type argument of the subclass.
     *
     * @throws IllegalArgumentException if it has none
     */
    protected PayloadType() {
        if (!(getClass().getGenericSuperclass() instanceof ParameterizedType named)) {
            throw new IllegalArgumentException("the type is missing, as in new PayloadType<List<Order>>() {}");
        }
        type = named.getActualTypeArguments()[0];
    }

    private PayloadType(final Type type) {
        this.type = type;
    }

    /** A type without arguments. A primitive type stands for its wrapper. */
    public static <T> PayloadType<T> of(final Class<T> type) {
        return new PayloadType<>(MethodType.methodType(type).wrap().returnType());
    }

    @InternalApi
    public Type type() {
        return type;
    }

    @Override
    public String toString() {
        return type.getTypeName();
    }
}
