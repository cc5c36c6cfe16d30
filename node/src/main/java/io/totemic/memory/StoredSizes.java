/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** Keeps the sizes of the large durable states of a node, by their groups, over a restart. No method waits. */
@InternalApi
public interface StoredSizes {

    /** The noted sizes of the states that still have a file. Never fails. */
    CompletionStage<SortedMap<String, Long>> read();

    /** Has these sizes stored, unless the noted ones differ from them by less than {@code toleranceBytes}. */
    void note(SortedMap<String, Long> sizes, long toleranceBytes);
}
