/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The durable states that are open on a node. Each has one file there, and so one user. Safe from any thread. */
@InternalApi
public final class Openers {
    private final Map<String, BooleanSupplier> isClosedByGroup = new HashMap<>();

    /** What a second user of this group is told. */
    public static String openTwice(final String group) {
        return group + " is durable, and is open on this node already. Share the object that was opened first, or"
                + " close that one before you open another";
    }

    /**
     * Runs {@code opener}, and returns what it has opened.
     *
     * @throws IllegalStateException if what was last opened for this group is not closed
     */
    public synchronized <T> T open(final String group, final Supplier<T> opener, final Predicate<T> isClosed) {
        isClosedByGroup.values().removeIf(BooleanSupplier::getAsBoolean);
        if (isClosedByGroup.containsKey(group)) {
            throw new IllegalStateException(openTwice(group));
        }
        final T opened = opener.get();
        isClosedByGroup.put(group, () -> isClosed.test(opened));
        return opened;
    }
}
