/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An immutable state as operators see it. */
public interface Content {

    /**
     * How the rows of a list are shown.
     *
     * @param text runs a codec of the application, which may throw, and renders its result
     * @param isCurrent whether the replica serves
     */
    record Display(Function<Supplier<?>, String> text, boolean isCurrent) {}

    /** An item of a list. Its view is a record, which is written as JSON. */
    record Row(String position, Function<Display, ?> view) {}

    /** The usual content. Each list lazily gives the rows at or after a position, in the order of their positions. */
    record Lists(Integer size, Long bytes, Map<String, Long> counts, Map<String, Function<String, Stream<Row>>> lists)
            implements Content {
        /** Only the application knows what the state means. */
        public static final Content NONE = new Lists(null, null, Map.of(), Map.of());

        /** The same with further counts. */
        public Lists with(final Map<String, Long> further) {
            final Map<String, Long> more = new LinkedHashMap<>(counts);
            more.putAll(further);
            return new Lists(size, bytes, more, lists);
        }
    }

    /** The number of entries, jobs or the like; null if it is not known. */
    Integer size();

    /** Null if it is not known. */
    default Long bytes() {
        return null;
    }

    /** By what is counted, in the order in which people read it. */
    default Map<String, Long> counts() {
        return Map.of();
    }
}
