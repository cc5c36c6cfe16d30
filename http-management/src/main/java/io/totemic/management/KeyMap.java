/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The configuration map of a node, which Corosync calls cmap. */
@FunctionalInterface
public interface KeyMap {

    /** For a node without one. */
    KeyMap NONE = (isStatistics, prefix) ->
            CompletableFuture.failedFuture(new IllegalStateException("it has no configuration map"));

    /**
     * The keys that begin with {@code prefix}, with their values as text. Fails with the reason if there is no map.
     *
     * @param isStatistics whether the keys are those of the counters instead of the configuration
     */
    CompletionStage<SortedMap<String, String>> read(boolean isStatistics, String prefix);

    /** What has become of a change. */
    enum Outcome {
        DONE,
        NO_SUCH_KEY,
        READ_ONLY,
        /** No key can have this name. */
        WRONG_KEY,
        /** The type is unknown, or the value is not of it. */
        WRONG_VALUE,
        /** The budget for clients has no room for the key. */
        NO_ROOM
    }

    /** Sets a key on this node; {@code type} is one of {@code corosync-cmapctl}, such as {@code u32}. */
    default CompletionStage<Outcome> set(final String key, final String type, final String value) {
        return CompletableFuture.completedFuture(Outcome.READ_ONLY);
    }

    /** Deletes a key on this node. */
    default CompletionStage<Outcome> delete(final String key) {
        return CompletableFuture.completedFuture(Outcome.READ_ONLY);
    }
}
