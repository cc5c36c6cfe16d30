/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Change;
import io.totemic.replicated.Place;
import java.util.function.Function;

/**
 * What a function makes of an entry.
 *
 * @param change without a condition; null to leave the entry as it is
 * @param result of the call, given the version of the change; that is null if there is no change
 */
@InternalApi
public record Decision<T>(Change change, Function<Place, T> result) {
    public static <T> Decision<T> of(final Change change, final T result) {
        return new Decision<>(change, version -> result);
    }
}
