/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Version;
import io.totemic.storage.FileDisk;
import io.totemic.storage.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * The file of a durable replica, which a disk may damage. A fuzzer rarely gets past a checksum, so each input is also
 * decoded as the content of a record. A file of format 1 passes through the migration.
 */
final class StateFileTarget implements FuzzTarget {

    private static final String NAME = "state";
    private static final GroupMember MEMBER = new GroupMember(NodeId.of(2), 1);

    /** Leaves some of the zeros at the end of a file. */
    private static final int SEED_BYTES = 256;

    private final Path path;

    StateFileTarget() {
        try {
            path = Files.createTempDirectory("totemic-fuzz").resolve(NAME);
        } catch (final IOException e) {
            throw new UncheckedIOException("a temporary directory cannot be made: " + e.getMessage(), e);
        }
        path.getParent().toFile().deleteOnExit();
        path.toFile().deleteOnExit();
    }

    private RecordFile file() {
        return new RecordFile(new FileDisk(path.getParent(), Runnable::run), NAME);
    }

    @Override
    public boolean decode(final byte[] input) throws IOException {
        return areEntries(input) || isFile(input);
    }

    private boolean isFile(final byte[] input) throws IOException {
        Files.write(path, input);
        try {
            final RecordFile.Found found = file().readAsMigrated(
                            MEMBER.node(),
                            record -> Expect.that(
                                    record.takeRest().length < input.length, "a record is part of its file"));
            return found.condition() != RecordFile.Condition.DAMAGED;
        } catch (final IllegalStateException ofLaterBuild) {
            return false;
        }
    }

    private static boolean areEntries(final byte[] input) {
        final List<LogEntry> entries;
        try {
            entries = LogEntry.decode(input);
        } catch (final IllegalArgumentException refused) {
            return false;
        }
        for (final LogEntry entry : entries) {
            final byte[] written = entry.encode();
            Expect.that(
                    Arrays.equals(LogEntry.decode(written).get(0).encode(), written),
                    "an entry that is written again is the same");
        }
        return !entries.isEmpty();
    }

    @Override
    public List<byte[]> seeds() {
        final byte[] agreed =
                new LogEntry.Agreed(new Version(4, 8, 100, 7), 3, new TreeSet<>(List.of(MEMBER))).encode();
        final byte[] executed = new LogEntry.Executed(new Version(4, 8, 101, 9), MEMBER, new byte[] {1, 2, 3}).encode();
        try {
            final RecordFile file = file();
            file.replace(List.of(new byte[] {1}, new byte[] {2, 3}));
            file.append(List.of(agreed));
            file.append(List.of(executed));
            file.close();
            return List.of(agreed, executed, Arrays.copyOf(Files.readAllBytes(path), SEED_BYTES));
        } catch (final IOException e) {
            throw new UncheckedIOException(path + " cannot be written: " + e.getMessage(), e);
        }
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(32 * 1024, 100);
    }
}
