/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import java.util.List;
import java.util.SortedMap;

/**
 * Changes as they were at their call.
 *
 * @param formerKeys by the index of a change, the other bytes under which its key may be stored; mostly empty
 */
record EncodedWrites(List<Change> changes, SortedMap<Integer, Bytes> formerKeys) {
    /** About the memory that a change needs beside its key and value. */
    private static final int CHANGE_BYTES = 128;

    long bytes() {
        long bytes = 0;
        for (final Change change : changes) {
            bytes += (long) CHANGE_BYTES
                    + change.key().length()
                    + (change.value() == null ? 0 : change.value().length());
        }
        return bytes;
    }
}
