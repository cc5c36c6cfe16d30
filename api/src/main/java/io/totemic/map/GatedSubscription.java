/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.async.Gate;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A subscription whose calls pass a gate, so that its close can be awaited. */
@InternalApi
public final class GatedSubscription implements Subscription {

    private final Gate gate;
    private final Subscription source;

    public GatedSubscription(final Gate gate, final Subscription source) {
        this.gate = gate;
        this.source = source;
    }

    /** Has this stopped together with the other activities of its kind, and returns it. */
    public Subscription listedIn(
            final Activities activities, final Activities.Kind kind, final BooleanSupplier isSourceClosed) {
        activities.add(kind, () -> gate.isOver(isSourceClosed.getAsBoolean()), this::closeAsync);
        return this;
    }

    @Override
    public void close() {
        closeAsync();
    }

    @Override
    public CompletionStage<Void> closeAsync() {
        final CompletionStage<Void> over = gate.close();
        source.close();
        return over;
    }
}
