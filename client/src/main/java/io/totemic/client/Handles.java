/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.annotation.InternalApi;
import io.totemic.async.SharedHandle;
import io.totemic.map.TypedMap;
import io.totemic.map.TypedStore;
import io.totemic.queue.TypedQueue;
import io.totemic.replicated.StateKind;
import io.totemic.topic.TypedTopic;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What a {@link Coordinator} has opened, so that it returns the same object again. Safe from any thread. */
@InternalApi
public final class Handles {

    private record Handle(List<?> types, Object typed, BooleanSupplier isClosed) {}

    private final Map<String, Handle> byGroup = new HashMap<>();

    /** Throws {@code IllegalArgumentException} if the name is not allowed, or the state is open with other types. */
    @SuppressWarnings("unchecked") // the types are compared
    public synchronized <S> S open(
            final StateKind kind,
            final String name,
            final List<?> types,
            final Predicate<S> isClosed,
            final Supplier<S> opener) {
        final String group = kind.checkedGroupOf(name);
        final Handle known = byGroup.get(group);
        final boolean fits = known != null && boxed(known.types).equals(boxed(types));
        if (fits) {
            // This comes first, because the last holder may be closing the handle just now.
            sharingOf(known.typed).onGivenOut();
        }
        byGroup.values().removeIf(open -> open.isClosed.getAsBoolean());
        if (!byGroup.containsKey(group)) {
            final S opened = opener.get();
            sharingOf(opened).onGivenOut();
            byGroup.put(group, new Handle(types, opened, () -> isClosed.test(opened)));
        } else if (!fits) {
            throw new IllegalArgumentException(
                    kind.noun() + " " + name + " is open with " + known.types + ", not " + types);
        }
        return (S) byGroup.get(group).typed;
    }

    static SharedHandle sharingOf(final Object typed) {
        if (typed instanceof TypedMap<?, ?> map) {
            return map.sharing();
        }
        if (typed instanceof TypedStore store) {
            return store.sharing();
        }
        return typed instanceof TypedQueue<?> queue ? queue.sharing() : ((TypedTopic<?>) typed).sharing();
    }

    /** Kotlin's {@code Long::class.java} is the primitive type, which has the same codec as its wrapper. */
    private static List<?> boxed(final List<?> types) {
        return types.stream()
                .map(type -> type instanceof Class<?> named
                        ? MethodType.methodType(named).wrap().returnType()
                        : type)
                .toList();
    }
}
