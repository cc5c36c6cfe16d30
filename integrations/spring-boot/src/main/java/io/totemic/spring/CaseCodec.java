/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the values for a method that takes one case of a sealed type. Their writer may have declared that case, or the
 * whole type, in which form each value names its case.
 *
 * @param ofWholes the codecs of the sealed types that permit the case
 */
record CaseCodec(PayloadCodec<?> ofCase, List<PayloadCodec<?>> ofWholes) implements PayloadCodec<Object> {

    /** The sealed supertypes of this class, the widest first. */
    static List<Class<?>> wholesOf(final Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(parent -> parent.isSealed() && !parent.getName().startsWith("java."))
                .flatMap(parent -> Stream.concat(wholesOf(parent).stream(), Stream.of(parent)))
                .toList();
    }

    /** Returns the values of the other cases too. */
    @Override
    public Object decode(final byte[] payload) {
        for (final PayloadCodec<?> whole : ofWholes) {
            try {
                return whole.decode(payload);
            } catch (final UnreadableMessageException otherForm) {
                // The next codec may know the form.
            }
        }
        return ofCase.decode(payload);
    }

    @Override
    public byte[] encode(final Object value) {
        throw new UnsupportedOperationException("a subscriber publishes nothing");
    }
}
