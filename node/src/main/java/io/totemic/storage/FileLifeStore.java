/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.FileCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isWriting;
    private volatile boolean isFailing;
    private volatile Optional<Census> census;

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
        census = found.census();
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
        if (note(group, life, onStored)) {
            blocking.execute(this::writeWaiting);
        }
    }

    @Override
    public Optional<Census> census() {
        return census;
    }

    @Override
    public void store(final Optional<Census> taken) {
        census = taken;
        if (await(() -> {})) {
            blocking.execute(this::writeWaiting);
        }
    }

    @Override
    public boolean isFailing() {
        return isFailing;
    }

    /** Returns whether a writer must be started. */
    private synchronized boolean note(final String group, final Life life, final Runnable onStored) {
        if (life.equals(Life.NONE) && unlisted.equals(Life.NONE)) {
            lives.remove(group);
        } else {
            lives.put(group, life);
        }
        return await(onStored);
    }

    private synchronized boolean await(final Runnable onStored) {
        waiting.add(onStored);
        final boolean wasIdle = !isWriting;
        isWriting = true;
        return wasIdle;
    }

    private synchronized List<Runnable> takeWaiting() {
        final List<Runnable> taken = List.copyOf(waiting);
        waiting.clear();
        isWriting = !taken.isEmpty();
        return taken;
    }

    /** Holds no monitor, so a disk that hangs costs one thread. Groups that change meanwhile share the next write. */
    private void writeWaiting() {
        for (List<Runnable> taken = takeWaiting(); !taken.isEmpty(); taken = takeWaiting()) {
            write();
            taken.forEach(Runnable::run);
        }
    }

    private void write() {
        try {
            file.write(lives, census);
            if (isFailing) {
                REPLICA.info("{} is up to date again", file);
            }
            isFailing = false;
        } catch (final IOException | UncheckedIOException e) {
            if (!isFailing) {
                REPLICA.error(
                        "{} cannot be written: {}. Until it can, this node will not know after a restart that it has"
                                + " lost a state",
                        file,
                        e.getMessage());
            }
            isFailing = true;
        }
    }
}
