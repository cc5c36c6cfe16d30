/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.storage.Disk;
import io.totemic.storage.FileDisk;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The log in which a node continues the files of its states. A fuzzer rarely gets past a checksum, so each input
 * becomes a record of a log that is intact otherwise.
 */
final class NodeLogTarget implements FuzzTarget {

    private static final String TITLE = "a";

    private final Disk disk;
    private final List<byte[]> records = new ArrayList<>();

    NodeLogTarget() {
        try {
            final Path directory = Files.createTempDirectory("totemic-fuzz");
            directory.toFile().deleteOnExit();
            List.of("log", RecordFiles.nameOf(TITLE))
                    .forEach(name -> directory.resolve(name).toFile().deleteOnExit());
            disk = new FileDisk(directory, Runnable::run);
        } catch (final IOException e) {
            throw new UncheckedIOException("a temporary directory cannot be made: " + e.getMessage(), e);
        }
        final Deque<Runnable> tasks = new ArrayDeque<>();
        final RecordFiles files = new RecordFiles();
        files.mount(new FileDisk(Path.of(disk.pathOf("")), tasks::add));
        final RecordFiles.Turn turn = files.take(TITLE);
        final var _ = turn.submit(file -> {
            turn.replace(file, new byte[] {1}, List.of());
            return null;
        });
        for (byte part = 0; part < 4; part++) {
            runAll(tasks);
            final var unusedAppend = turn.append(new byte[] {part, 7}, true);
        }
        runAll(tasks);
        new RecordFile(disk, "log").read(records::add);
    }

    private static void runAll(final Deque<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }

    @Override
    public boolean decode(final byte[] input) throws IOException {
        final RecordFile log = new RecordFile(disk, "log");
        log.replace(List.of(records.get(0), input));
        log.close();
        final RecordFile.Found found = new RecordFile(disk, RecordFiles.nameOf(TITLE))
                .read(record -> Expect.that(record.length <= Math.max(2, input.length), "a part is within its log"));
        return found.condition() != RecordFile.Condition.DAMAGED;
    }

    @Override
    public List<byte[]> seeds() {
        return records.subList(1, records.size());
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(64 * 1024, 100);
    }
}
