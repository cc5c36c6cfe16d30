/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.ByteSource;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The one file in which the durable states of a node store their latest writes, so that these share a sync. One task
 * writes all that waits. When the log has grown by its nominal length, the states take their parts into their own
 * files. It is then replaced by a log with only the parts that those files still lack.
 *
 * <pre>
 * record 1   version u8 = 1, and a number i64 that grows with each replacement
 * others     any number of {@link LogPart}
 * </pre>
 *
 * <p>A file is marked as continued only after its anchor is synced here, and the anchor stays until the mark is gone.
 * So a marked file without an anchor proves that its log is missing, damaged or another one.
 *
 * <p>Safe from any thread. Source: {@code docs/decisions/0184-one-log-for-a-node.md}.
 */
final class NodeLog {

    static final String NAME = "log";

    /** A longer part goes straight to its file: writing it twice would cost more than a sync of its own. */
    private static final int PART_MAX_BYTES = 64 * 1024;

    /** After a failure, the log is tried again when it has refused so many parts. */
    private static final int REFUSALS = 64;

    private static final byte VERSION = 1;
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** Hears what has become of a part, on the thread of the disk. */
    interface Outcome {
        void onOver(boolean isSynced);
    }

    private final Disk disk;
    private final int nominalBytes;

    // Guarded by this.
    private final LogTails tails = new LogTails();
    private final Map<String, Runnable> checkpoints = new TreeMap<>();
    private List<LogPart> waiting = new ArrayList<>();
    private List<Outcome> outcomes = new ArrayList<>();
    private final List<CompletableFuture<Void>> ends = new ArrayList<>();
    private boolean isWriting;
    private boolean isEnded;
    private volatile boolean isAbandoned;
    private int refusalsLeft;

    /** What an earlier process has left; null until it is read. */
    private LogTails inherited;

    /** Why some of that may be missing; empty if nothing is. */
    private String damage = "";

    // Used by the task that writes, and by the one that reads before it.
    private final Object reading = new Object();
    private boolean isRead;
    private RecordFile file;
    private long number;
    private long grownBytes;
    private boolean isReplacementDue = true;
    private boolean areCheckpointsAsked;

    /** Touches nothing yet. */
    NodeLog(final Disk disk, final int nominalBytes) {
        this.disk = disk;
        this.nominalBytes = nominalBytes;
    }

    /**
     * Passes on the records that follow this position of a continued file. Blocks, and changes nothing.
     *
     * @return why some may be missing; empty if none is
     */
    Optional<String> readRest(
            final String name, final int salt, final long position, final Consumer<ByteSource> records) {
        read(false);
        final List<byte[]> rest;
        final String problem;
        synchronized (this) {
            final LogTails source = tails.has(name, salt) ? tails : inherited;
            rest = source.after(name, salt, position);
            if (tails.has(name, salt) || (damage.isEmpty() && inherited.has(name, salt))) {
                problem = "";
            } else {
                problem = damage.isEmpty() ? "is missing, or does not have them" : "is damaged: " + damage;
            }
        }
        rest.forEach(bytes -> records.accept(ByteSource.of(bytes)));
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of("its last writes went to " + disk.pathOf(NAME) + ", which " + problem);
    }

    /** An error of the disk may pass, so the log is tried again until it is about to be changed. */
    private void read(final boolean isLastTry) {
        synchronized (reading) {
            if (isRead) {
                return;
            }
            final RecordFile found = new RecordFile(disk, NAME, this);
            final LogTails parts = new LogTails();
            final AtomicBoolean isFirst = new AtomicBoolean(true);
            String problem;
            try {
                final RecordFile.Found result = found.readInPieces(record -> {
                    if (isFirst.getAndSet(false)) {
                        number = numberIn(ByteBuffer.wrap(record.takeRest()));
                    }
                    while (record.remainingBytes() > 0) {
                        parts.add(LogPart.take(record));
                    }
                });
                problem = result.condition() == RecordFile.Condition.DAMAGED ? result.detail() : "";
            } catch (final BufferUnderflowException e) {
                found.keepAs(RecordFile.DAMAGED_ENDING);
                problem = "a part is longer than its record";
            }
            file = found;
            isRead = isLastTry || found.fault() != RecordFile.Fault.UNREADABLE;
            synchronized (this) {
                inherited = parts;
                damage = problem;
            }
        }
    }

    private long numberIn(final ByteBuffer first) {
        final int version = first.get();
        if (version != VERSION) {
            throw new IllegalStateException(disk.pathOf(NAME) + " has version " + version + ", must have " + VERSION
                    + "; a later build has written it");
        }
        return first.getLong();
    }

    /**
     * Offers the anchor of a file.
     *
     * @param checkpoint makes the file take its parts
     */
    synchronized boolean offerAnchor(final LogPart anchor, final Runnable checkpoint, final Outcome outcome) {
        final boolean isTaken = offer(anchor, outcome);
        if (isTaken) {
            checkpoints.put(anchor.name(), checkpoint);
        }
        return isTaken;
    }

    /** Whether the log takes this part. If not, or if it fails, the part must go to its file. */
    synchronized boolean offer(final LogPart part, final Outcome outcome) {
        if (refusalsLeft > 0) {
            refusalsLeft--;
            return false;
        }
        if (isEnded
                || part.bytes().length > Math.min(PART_MAX_BYTES, nominalBytes / 4)
                || tails.bytes() > 2L * nominalBytes) {
            return false;
        }
        tails.add(part);
        waiting.add(part);
        outcomes.add(outcome);
        begin();
        return true;
    }

    /** The file has synced all that comes before this position. */
    synchronized void onFiled(final String name, final long position) {
        tails.trim(name, position);
    }

    /** The file on the medium is not continued, or is gone. */
    synchronized void release(final String name) {
        tails.remove(name);
        checkpoints.remove(name);
        if (inherited != null) {
            inherited.remove(name);
        }
    }

    /** Takes no more parts. */
    synchronized void end() {
        isEnded = true;
    }

    /** Takes no more parts, and begins no more writes. The directory may belong to another process from now on. */
    synchronized void abandon() {
        isEnded = true;
        isAbandoned = true;
        waiting.clear();
        outcomes.clear();
        checkpoints.clear();
        try {
            final var _ = close();
        } catch (final RejectedExecutionException threadsHaveEnded) {
            closeFile();
        }
    }

    /** Closes the log after {@link #end}, and deletes it if no file needs it. */
    synchronized CompletionStage<Void> close() {
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        ends.add(closed);
        begin();
        return closed;
    }

    private void begin() {
        if (!isWriting) {
            isWriting = true;
            disk.execute(this::writeNext);
        }
    }

    private void writeNext() {
        final List<LogPart> parts;
        final List<Outcome> told;
        final List<CompletableFuture<Void>> closed;
        synchronized (this) {
            parts = waiting;
            told = outcomes;
            waiting = new ArrayList<>();
            outcomes = new ArrayList<>();
            closed = List.copyOf(ends);
            ends.clear();
        }
        try {
            final boolean isSynced = !parts.isEmpty() && write(parts);
            told.forEach(outcome -> outcome.onOver(isSynced));
            askForCheckpoints();
            if (!closed.isEmpty()) {
                closeFile();
            }
        } finally {
            closed.forEach(future -> future.complete(null));
            synchronized (this) {
                isWriting = false;
                if (!waiting.isEmpty() || !ends.isEmpty()) {
                    begin();
                }
            }
        }
    }

    private boolean write(final List<LogPart> parts) {
        try {
            if (isReplacementDue || isWorthReplacing()) {
                replace();
            } else {
                final byte[] record = LogPart.encode(parts);
                file.append(List.of(record));
                grownBytes += record.length;
            }
            return true;
        } catch (final IOException | RuntimeException | OutOfMemoryError e) {
            // The states write to their own files meanwhile, and report a disk that fails.
            REPLICA.debug("{} cannot be written: {}", disk.pathOf(NAME), e.toString());
            isReplacementDue = true;
            synchronized (this) {
                refusalsLeft = REFUSALS;
            }
            return false;
        }
    }

    private synchronized boolean isWorthReplacing() {
        return grownBytes >= 2L * nominalBytes || (areCheckpointsAsked && tails.bytes() < nominalBytes / 4);
    }

    /** The tails include the parts that wait. */
    private void replace() throws IOException {
        read(true);
        dropInheritedInVain();
        final List<LogPart> carried = new ArrayList<>();
        synchronized (this) {
            // The files that a damaged log has continued get no anchor, so that they stay in doubt.
            if (damage.isEmpty()) {
                carried.addAll(inherited.all());
            }
            carried.addAll(tails.all());
        }
        final byte[] first = ByteBuffer.allocate(1 + Long.BYTES)
                .put(VERSION)
                .putLong(++number)
                .array();
        file.replace(List.of(first, LogPart.encode(carried)));
        isReplacementDue = false;
        areCheckpointsAsked = false;
        grownBytes = 0;
    }

    private void dropInheritedInVain() throws IOException {
        final List<LogPart> anchors;
        synchronized (this) {
            anchors = inherited.anchors();
        }
        for (final LogPart anchor : anchors) {
            if (!new RecordFile(disk, anchor.name(), this).needsLog(anchor.salt())) {
                synchronized (this) {
                    inherited.remove(anchor.name());
                }
            }
        }
    }

    private void askForCheckpoints() {
        if (!areCheckpointsAsked && grownBytes >= nominalBytes) {
            areCheckpointsAsked = true;
            final List<Runnable> asked;
            synchronized (this) {
                asked = List.copyOf(checkpoints.values());
            }
            asked.forEach(Runnable::run);
        }
    }

    private void closeFile() {
        try {
            if (!isAbandoned && isUnneeded()) {
                file.delete();
            } else if (file != null) {
                file.close();
                if (!isAbandoned) {
                    REPLICA.info(
                            "{} stays, because it has writes that the files of some states lack", disk.pathOf(NAME));
                }
            }
        } catch (final IOException | IllegalStateException e) {
            REPLICA.debug("{} is left as it is: {}", disk.pathOf(NAME), e.toString());
        }
    }

    /** A damaged log is kept for the operator. */
    private boolean isUnneeded() throws IOException {
        read(true);
        dropInheritedInVain();
        synchronized (this) {
            return tails.isEmpty() && inherited.isEmpty() && (damage.isEmpty() || !isReplacementDue);
        }
    }
}
