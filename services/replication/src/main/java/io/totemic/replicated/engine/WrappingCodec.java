/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import java.util.function.Function;

/** The codec of a state with something beside it. Its sizes are those of the state alone. */
abstract class WrappingCodec<S, W> implements StreamingCodec<S> {

    /** The codec of the state alone. */
    final StreamingCodec<W> wrapped;

    private final Function<S, W> unwrap;

    WrappingCodec(final PayloadCodec<W> wrapped, final Function<S, W> unwrap) {
        this.wrapped = StreamingCodec.of(wrapped);
        this.unwrap = unwrap;
    }

    @Override
    public final long estimatedBytes(final S state) {
        return wrapped.estimatedBytes(unwrap.apply(state));
    }

    @Override
    public final long heapBytes(final S state) {
        return wrapped.heapBytes(unwrap.apply(state));
    }

    @Override
    public final boolean needsArray() {
        return wrapped.needsArray();
    }
}
