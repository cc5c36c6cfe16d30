/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.StoredSizes;
import io.totemic.memory.core.Announcement;
import io.totemic.memory.core.DiskLimits;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The file in which a node notes how much memory its large durable states need, so that they count after a restart
 * even before they are opened. It is only a hint: without it, a state counts once it is open. Safe from any thread.
 */
@InternalApi
public final class SizesFile implements StoredSizes {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");
    private static final String NAME = "sizes";

    private final RecordFiles files;

    /** What the file has, or is about to have. */
    private SortedMap<String, Long> noted = new TreeMap<>();

    private boolean isWriting;
    private boolean isWriteDue;

    public SizesFile(final RecordFiles files) {
        this.files = files;
    }

    @Override
    public CompletionStage<SortedMap<String, Long>> read() {
        return files.withOther(NAME, this::readFrom)
                .thenCombine(files.names(), (sizes, names) -> {
                    sizes.keySet().removeIf(group -> !names.contains(RecordFiles.nameOf(group)));
                    return sizes;
                })
                .exceptionally(failure -> {
                    REPLICA.warn(
                            "Durable states count in the budget only once they are open: {}", failure.getMessage());
                    return new TreeMap<>();
                });
    }

    private SortedMap<String, Long> readFrom(final RecordFile file) {
        final SortedMap<String, Long> sizes = new TreeMap<>();
        file.read(record -> Announcement.decode(record).ifPresent(found -> sizes.putAll(found.states())));
        synchronized (this) {
            noted = new TreeMap<>(sizes);
        }
        return sizes;
    }

    @Override
    public synchronized void note(final SortedMap<String, Long> sizes, final long toleranceBytes) {
        final long difference = Stream.concat(sizes.keySet().stream(), noted.keySet().stream())
                .distinct()
                .mapToLong(group -> Math.abs(sizes.getOrDefault(group, 0L) - noted.getOrDefault(group, 0L)))
                .sum();
        if (difference > toleranceBytes || (sizes.isEmpty() && !noted.isEmpty())) {
            noted = sizes;
            isWriteDue = true;
            writeIfDue();
        }
    }

    private synchronized void writeIfDue() {
        if (isWriteDue && !isWriting) {
            isWriteDue = false;
            isWriting = true;
            final SortedMap<String, Long> sizes = noted;
            // The replicas report a disk that fails.
            files.withOther(NAME, file -> write(sizes, file)).whenComplete((done, failure) -> onWritten());
        }
    }

    private static Void write(final SortedMap<String, Long> sizes, final RecordFile file) throws IOException {
        if (sizes.isEmpty()) {
            file.delete();
        } else {
            file.replace(List.of(new Announcement(new TreeMap<>(), sizes, 0, DiskLimits.NONE).encode()));
        }
        return null;
    }

    private synchronized void onWritten() {
        isWriting = false;
        writeIfDue();
    }
}
