/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.FileCondition;
import java.io.IOException;
import java.util.Collection;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/** Keeps a {@link LivesFile} up to date. */
final class FileLifeStore implements LifeStore {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private final LivesFile file;
    private final Life unlisted;
    private final Executor blocking;
    private final SortedMap<String, Life> lives = new ConcurrentSkipListMap<>();
    private long changes;
    private long changesWritten;

    /**
     * Reads the file if it exists.
     *
     * @param blocking runs the writes
     */
    FileLifeStore(final LivesFile file, final Executor blocking) {
        this.file = file;
        this.blocking = blocking;
        final LivesFile.Found found = file.read();
        lives.putAll(found.lives());
        unlisted = found.condition() == FileCondition.DAMAGED ? LivesFile.UNREADABLE : Life.NONE;
        if (found.condition() == FileCondition.DAMAGED) {
            REPLICA.error("{} is damaged: this node assumes that each replicated state has had a life", file);
        }
    }

    /** The lives of all groups. Does not block. */
    Collection<Life> all() {
        return lives.values();
    }

    @Override
    public Life load(final String group) {
        return lives.getOrDefault(group, unlisted);
    }

    @Override
    public void store(final String group, final Life life, final Runnable onStored) {
        final long change = note(group, life);
        blocking.execute(() -> {
            write(group, change);
            onStored.run();
        });
    }

    private synchronized long note(final String group, final Life life) {
        if (life.equals(Life.NONE) && unlisted.equals(Life.NONE)) {
            lives.remove(group);
        } else {
            lives.put(group, life);
        }
        return ++changes;
    }

    /** Writes all groups that change at the same time at once, as they do when the ring changes. */
    private synchronized void write(final String group, final long change) {
        if (change <= changesWritten) {
            return;
        }
        final long written = changes;
        try {
            file.write(lives);
            changesWritten = written;
        } catch (final IOException e) {
            REPLICA.error(
                    "the life of {} cannot be stored in {}: {}. If all replicas are restarted at once, nobody will know"
                            + " that their state was lost",
                    group,
                    file,
                    e.getMessage());
        }
    }
}
