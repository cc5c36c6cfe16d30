/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.replicated.Place;

/**
 * An entry of a map.
 *
 * @param version the place at which it was written. It differs from the version of any other entry that was ever under
 *     the key, and is greater than those before: a condition for the next write, and a fencing token
 */
public record Entry<V>(V value, Place version) {

    /** Another name of the version. */
    public Place revision() {
        return version;
    }
}
