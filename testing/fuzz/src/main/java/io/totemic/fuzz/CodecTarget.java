/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A codec of commands, results or states. It refuses an input as unreadable, or decodes something that can be encoded
 * again and used.
 *
 * @param examples what the seeds are encoded from
 * @param use what a replica does with a decoded input
 */
public record CodecTarget<T>(PayloadCodec<T> codec, List<T> examples, Consumer<T> use) implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        final T decoded;
        try {
            decoded = codec.decode(input);
        } catch (final UnreadableMessageException refused) {
            return false;
        }
        expectSendable(codec, decoded);
        use.accept(decoded);
        return true;
    }

    /** Requires that a node which receives the value would send the same bytes on. */
    public static <T> void expectSendable(final PayloadCodec<T> codec, final T value) {
        final byte[] written = codec.encode(value);
        Expect.that(Arrays.equals(codec.encode(codec.decode(written)), written), "what is written again is the same");
    }

    @Override
    public List<byte[]> seeds() {
        return examples.stream().map(codec::encode).toList();
    }

    @Override
    public AllocationBound bound() {
        // A state with sessions is encoded into a buffer of 64 KiB, twice.
        return new AllocationBound(192 * 1024, 500);
    }
}
