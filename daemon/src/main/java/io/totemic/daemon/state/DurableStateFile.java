/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.storage.FileDisk;
import io.totemic.storage.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The file of a durable state, as far as it can be read without the application's codecs.
 *
 * @param label empty if not even that is readable
 * @param epoch sequence of the last ring on which the state was in force
 * @param problem what is wrong with the file; empty if nothing is
 */
record DurableStateFile(Path path, Optional<StateLabel> label, long epoch, String problem) {
    /** Reads a whole file of this node, and checks each record. Changes nothing. */
    static DurableStateFile read(final Path path, final NodeId node, final boolean isInUse) {
        final List<StateLabel> label = new ArrayList<>();
        final AtomicLong records = new AtomicLong();
        final AtomicLong epoch = new AtomicLong();
        String problem;
        try {
            final RecordFile file = open(path);
            final RecordFile.Found found = file.readAsMigrated(node, record -> {
                if (label.isEmpty()) {
                    label.add(StateLabel.decode(record.takeRest()));
                    epoch.set(label.get(0).version().epoch());
                } else if (records.incrementAndGet() > 1) {
                    // The snapshot is followed by entries.
                    LogEntry.read(record, entry -> epoch.set(entry.version().epoch()));
                }
            });
            // A running node changes its log while that is read.
            final boolean isInDoubt = file.fault() == RecordFile.Fault.LOG && isInUse;
            problem = found.condition() == RecordFile.Condition.DAMAGED && !isInDoubt
                    ? "is damaged: " + found.detail()
                    : "";
        } catch (final IllegalArgumentException | IllegalStateException unknown) {
            problem = "cannot be used: " + unknown.getMessage();
        }
        return new DurableStateFile(path, label.stream().findFirst(), epoch.get(), problem);
    }

    private static RecordFile open(final Path path) {
        return new RecordFile(
                new FileDisk(path.getParent(), Runnable::run),
                path.getFileName().toString());
    }

    /** Lets the file take its last writes from the log of its folder. */
    static void makeWhole(final Path path) throws IOException {
        final RecordFile file = open(path);
        try {
            file.makeWhole();
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } finally {
            file.close();
        }
    }

    ClusterId cluster() {
        return label.map(known -> known.set().cluster()).orElse(ClusterId.NONE);
    }

    /** Replaces the migrated file in one step by one with the same state, which belongs to no cluster and no node. */
    void adopt() throws IOException {
        final RecordFile file = open(path);
        final StateLabel adopted =
                label.orElseThrow(() -> new IOException(path + " " + problem)).adopted();
        try {
            file.replaceFirst(adopted.encode());
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } finally {
            file.close();
        }
    }
}
