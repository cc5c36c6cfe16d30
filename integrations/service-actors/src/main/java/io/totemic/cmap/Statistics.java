/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap;

import io.totemic.cmap.core.CmapValue;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The map of statistics. It is computed only when it is read, so that it costs nothing otherwise. */
@FunctionalInterface
public interface Statistics {

    /** All keys with their current values, in the order of their bytes. Called by one thread at a time. */
    CompletionStage<SortedMap<String, CmapValue>> read();
}
