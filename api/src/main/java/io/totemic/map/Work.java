/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A function of a map, for a {@link FunctionLine}: a transaction, or its special case, an update.
 *
 * @param key empty for a transaction, whose keys are known only when it has run
 * @param function reads and changes the workspace. It returns what makes the result of the call from the version of
 *     the change, which is null if there is none
 */
@InternalApi
public record Work<T>(Optional<Supplier<EncodedKey>> key, Function<Workspace, Function<Place, T>> function) {

    /** The function receives null if there is no entry. It may use only the value of the entry. */
    public static <T> Work<T> update(final Supplier<EncodedKey> key, final Function<Stored, Decision<T>> function) {
        return new Work<>(Optional.of(key), workspace -> {
            final EncodedKey encoded = key.get();
            final Decision<T> decision = function.apply(workspace.find(encoded));
            if (decision.change() != null) {
                workspace.change(encoded, decision.change());
            }
            return decision.result();
        });
    }

    /** The same, with a look at the write of each run. If that throws, the call fails. */
    public Work<T> inspectedBy(final Consumer<EncodedWrites> inspection) {
        return new Work<>(key, workspace -> {
            final Function<Place, T> result = function.apply(workspace);
            inspection.accept(workspace.hasChanges() ? workspace.toWrites() : EncodedWrites.NONE);
            return result;
        });
    }
}
