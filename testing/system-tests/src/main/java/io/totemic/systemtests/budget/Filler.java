/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

import io.totemic.embedded.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Path;

/** Fills a cluster with one kind of input, as fast as its node takes calls. */
interface Filler {
    /** How long a filler waits when its node has too many calls pending. */
    long PAUSE_MS = 10;

    /**
     * Opens the maps, the queues or the lock table. Confirmed keys are noted in the directory, which all nodes share.
     */
    static Filler open(final Input input, final EmbeddedNode node, final Path directory) {
        if (input == Input.JOBS) {
            return new QueueFiller(input, node, directory);
        }
        return input.maps > 0 ? new MapFiller(input, node, directory) : new LockFiller(input, node);
    }

    /** Returns when it has been refused with {@code FULL}, with the number of calls that had room. */
    long fill() throws InterruptedException, IOException;

    /** Writes each entry of this node again. */
    default void rewrite() throws IOException {}

    /** The number of entries that were confirmed to any node, and are not here as they were written. */
    default long countMissing() throws IOException {
        return 0;
    }

    /** Removes all entries of every fourth map, or the jobs or the locks of this node. */
    void empty();
}
