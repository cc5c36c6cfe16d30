/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.util.function.Supplier;

/** A value that is made when it is first needed. Most codecs need few of their mappers, and each costs time. */
final class Lazy<T> implements Supplier<T> {
    private final Supplier<T> maker;
    private volatile T made;

    Lazy(final Supplier<T> maker) {
        this.maker = maker;
    }

    /** Two threads may both make it; they then use values that are as good as each other. */
    @Override
    public T get() {
        T value = made;
        if (value == null) {
            value = maker.get();
            made = value;
        }
        return value;
    }
}
