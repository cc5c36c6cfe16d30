/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

/**
 * A key was added, modified or deleted.
 *
 * @param value the new value; null if the key was deleted
 * @param oldValue the previous value; null if the key was added
 */
public record CmapChange(String key, CmapValue value, CmapValue oldValue) {

    /** The kind of change, as a flag of {@link CmapTracker}. */
    public int event() {
        if (value == null) {
            return CmapTracker.DELETE;
        }
        return oldValue == null ? CmapTracker.ADD : CmapTracker.MODIFY;
    }
}
