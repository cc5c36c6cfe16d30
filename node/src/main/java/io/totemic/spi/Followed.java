/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A state that tells the gateway of its next change, and again after the changes were taken.
 *
 * @param takeChanges gives the keys that have changed; empty if anything may have
 */
public record Followed(
        BooleanSupplier isClosed, Supplier<Optional<SortedSet<Bytes>>> takeChanges, Subscription subscription) {

    /** For a state that says only that it has changed, and says so each time. */
    public static Followed of(
            final BooleanSupplier isClosed, final Function<Runnable, Subscription> follow, final Runnable onChanged) {
        final AtomicBoolean isAnnounced = new AtomicBoolean();
        return new Followed(
                isClosed,
                () -> {
                    isAnnounced.set(false);
                    return Optional.empty();
                },
                follow.apply(() -> {
                    if (!isAnnounced.getAndSet(true)) {
                        onChanged.run();
                    }
                }));
    }
}
