/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Reply;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;

/**
 * Finds the classes of a node by their names, so that this jar does not depend on them. Unlike a service file, a name
 * survives each way of packing an application into one jar.
 */
@InternalApi
public final class Engines {

    private Engines() {}

    /** Calls the public constructor of this class that takes so many arguments, and throws whatever that throws. */
    public static <T> T create(final Class<T> type, final String name, final Object... arguments) {
        try {
            for (final Constructor<?> each : Class.forName(name).getConstructors()) {
                if (each.getParameterCount() == arguments.length) {
                    return type.cast(each.newInstance(arguments));
                }
            }
            throw new NoSuchMethodException(name);
        } catch (final ReflectiveOperationException failure) {
            if (failure instanceof InvocationTargetException) {
                throw Reply.rethrown(failure.getCause());
            }
            throw new LinkageError(name + " is missing: a node needs all of io.totemic:totemic-bootstrap", failure);
        }
    }
}
