/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A state that tells the gateway of its next change, and again after the changes were taken.
 *
 * @param takeChanges gives the keys that have changed; empty if anything may have
 * @param takenAt gives the place up to which they were taken; {@link Place#NONE} if that is not known
 */
public record Followed(
        BooleanSupplier isClosed,
        Supplier<Optional<SortedSet<Bytes>>> takeChanges,
        Supplier<Place> takenAt,
        Subscription subscription) {}
