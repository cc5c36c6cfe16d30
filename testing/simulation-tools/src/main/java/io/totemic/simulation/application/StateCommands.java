/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileRingIdStore;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.Backup;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.simulation.SimulatedHost;
import io.totemic.storage.Disk;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** What {@code totemic state} and {@code totemic data restore} do to the directory of a simulated host that is down. */
public final class StateCommands {
    private static final List<String> DURABLE = List.of("totemic.map/", "totemic.queue/", "totemic.topic/");

    /** The command skips the revisions of a day, for the sake of older builds. */
    private static final long SKIPPED_REVISIONS = Duration.ofDays(1).toMillis() << 14;

    /** One state in a backup. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Saved(String group, Version version, byte[] snapshot, long takenAtMs) {}

    private StateCommands() {}

    /** Whether the application stores the state of this group. */
    public static boolean isDurable(final String group) {
        return DURABLE.stream().anyMatch(group::startsWith);
    }

    public static void setAside(final SimulatedHost host, final NodeId node) {
        final SortedMap<String, byte[]> directory = host.copyDirectory();
        directory.keySet().removeIf(name -> name.startsWith(SimulatedHost.REPLICAS));
        host.putDirectory(directory);
        forgetCluster(host, node);
    }

    static void adopt(final SimulatedHost host, final NodeId node) {
        final Disk disk = host.replicaFiles();
        try {
            for (final String name : disk.names()) {
                if (name.endsWith(".state")) {
                    adopt(disk, name);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        raiseRingSequence(host, node);
        forgetCluster(host, node);
    }

    private static void raiseRingSequence(final SimulatedHost host, final NodeId node) {
        final CheckedFile file = FileRingIdStore.fileOf(host.files(), node);
        try {
            if (file.read()
                    .filter(content -> content.getLong() < host.timeOfDayMs())
                    .isPresent()) {
                file.write(content -> content.putLong(host.timeOfDayMs()));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void adopt(final Disk disk, final String name) throws IOException {
        final List<StateLabel> labels = new ArrayList<>();
        new RecordFile(disk, name).readInPieces(record -> {
            if (labels.isEmpty()) {
                labels.add(StateLabel.decode(record.takeRest()).adopted());
            }
        });
        final RecordFile file = new RecordFile(disk, name);
        file.replaceFirst(labels.get(0).encode());
        file.close();
    }

    private static void forgetCluster(final SimulatedHost host, final NodeId node) {
        final SortedMap<String, byte[]> directory = host.copyDirectory();
        directory.keySet().removeIf(StoredState.rosterFiles(host.files(), node)::contains);
        host.putDirectory(directory);
    }

    public static void restore(final SimulatedHost host, final NodeId node, final List<Saved> backup) {
        raiseRingSequence(host, node);
        for (final Saved state : backup) {
            final StateLabel label =
                    Backup.labelOf(state.group, state.version.restored(state.takenAtMs, SKIPPED_REVISIONS));
            final RecordFile file = new RecordFile(host.replicaFiles(), RecordFiles.nameOf(state.group));
            try {
                file.replace(label.encode(), List.of(ByteSource.of(state.snapshot)));
                file.close();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
