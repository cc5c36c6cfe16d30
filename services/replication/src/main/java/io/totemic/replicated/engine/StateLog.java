/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.FrozenState;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Keeps the file of a durable replica up to date. The entries of each step are appended at once, and the replica does
 * not wake when they are synced. At first, and when the entries outgrow the state, a snapshot replaces the file; so a
 * slow disk falls behind, but does not fill the memory.
 *
 * <pre>
 * record 1   a {@link StateLabel}
 * record 2   the snapshot, as the codec of the state has encoded it
 * others     one or more of {@link LogEntry}
 * </pre>
 *
 * <p>Called only by the actor of the replica.
 */
final class StateLog<S> {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** How long after a failure a write is repeated. */
    static final Duration WRITTEN_AGAIN_AFTER = Duration.ofSeconds(2);

    /** Nodes write their snapshots at so many different lengths, so that a majority continues meanwhile. */
    private static final int STAGGERS = 7;

    private static final String SUPERSEDED = ".superseded";

    /** About the memory that a waiting entry needs beside its bytes. */
    private static final int ENTRY_BYTES = 64;

    /** Beyond this, or if the node is short of memory, a snapshot is written instead of the entries that wait. */
    private static final int WAITING_BYTES_MAX = 64 * 1024 * 1024;

    /** Beyond this, entries wait here, where a snapshot can still take their place. */
    private static final int UNDER_WAY_BYTES_MAX = 256 * 1024;

    /** On a disk that is nearly full, a file may hold this much waste, and a quarter of its state. */
    private static final int WASTE_LEAST_BYTES = 16 * 1024;

    /** About the memory that an append needs beside its entries. */
    private static final int APPEND_BYTES = 256;

    /**
     * A write is over for which the replica has waited, or which has failed.
     *
     * @param file counts the snapshots that had been begun, including this write
     * @param snapshotBytes the length of the snapshot; -1 for entries
     * @param failure null if there is none
     */
    record Written(long file, long snapshotBytes, Throwable failure) {}

    private final Consumer<Written> wake;
    private final Ticks.Work work;
    private final RecordFiles.Turn turn;
    private final String group;
    private final NodeId node;
    private final String path;
    private final ReplicaMemory<S> memory;
    private final long logBytes;
    private final long stagger;
    private List<LogEntry> waiting = new ArrayList<>();
    private long waitingBytes;
    // The memory of all appends so far, and of those that are over. The disk's threads raise the second.
    private long appendedBytes;
    private final AtomicLong overBytes = new AtomicLong();
    private long seenOverBytes;
    private long files;
    private Version version;

    /** The version that the first waiting entry follows. */
    private Version waitingBase;

    /** The version of the last write; null after a failure, when the end of the file is unknown. */
    private Version written;

    private int replicas;
    private ReplicaSet set = ReplicaSet.NONE;
    private long snapshotBytes;
    private long entryBytes;

    /** The estimate of the state's length when its snapshot was begun. */
    private long estimatedBytes;

    private boolean isSnapshotDue = true;
    private boolean isBehind;
    private boolean isBusy;
    private String trouble = "";

    StateLog(
            final RecordFiles.Turn turn,
            final ByteGroup group,
            final ReplicationSettings<S, ?> settings,
            final ReplicaMemory<S> memory,
            final String path,
            final Ticks.Work work,
            final Consumer<Written> wake) {
        this.work = work;
        this.wake = wake;
        this.turn = turn;
        this.group = group.name();
        node = group.self().node();
        this.path = path;
        this.memory = memory;
        logBytes = settings.logBytes();
        stagger = node.unsigned() % STAGGERS;
    }

    /** Why the last write has failed; empty if it has not. */
    String trouble() {
        return trouble;
    }

    /** This entry was applied to the state of version {@code base}. */
    void add(final Version base, final LogEntry entry) {
        Invariants.check(
                isSnapshotDue || base.equals(version),
                "entry %s follows %s, and cannot be appended to a log that ends at %s",
                entry.version(),
                base,
                version);
        if (waiting.isEmpty()) {
            waitingBase = base;
        }
        version = entry.version();
        isBehind = true;
        if (entry instanceof LogEntry.Agreed agreed) {
            replicas = agreed.replicas();
        }
        if (isSnapshotDue) {
            return;
        }
        waiting.add(entry);
        waitingBytes += ENTRY_BYTES + entry.sizeBytes();
        account();
        entryBytes += entry.sizeBytes();
        final long leastBytes = Math.max(logBytes, snapshotBytes);
        if (entryBytes - leastBytes > leastBytes / STAGGERS * stagger
                || waitingBytes > WAITING_BYTES_MAX
                || memory.unwritten.isTooLarge()) {
            startOver();
        }
    }

    /** The disk is nearly full. A snapshot is due if it would be much shorter than the file, as after removals. */
    void dropWaste(final S state) {
        final long nowBytes = memory.estimatedBytes(state);
        if (!isSnapshotDue
                && entryBytes > 0
                && estimatedBytes + entryBytes - nowBytes > WASTE_LEAST_BYTES + nowBytes / 4) {
            isBehind = true;
            startOver();
        }
    }

    /** The state belongs to this cluster and these nodes. Only a label can say so. */
    void label(final ReplicaSet now) {
        if (!now.equals(set)) {
            set = now;
            isBehind = true;
            startOver();
        }
    }

    /** The file will be replaced by a state that does not follow from it. */
    void keepFile() {
        REPLICA.warn(
                "{}: the other nodes continue without the state in {}. It is kept with the ending {}",
                group,
                path,
                SUPERSEDED);
        turn.submit(file -> {
            file.keepAs(SUPERSEDED);
            return null;
        });
    }

    /** The next write must be a snapshot: the state does not follow from the file and the entries since. */
    void startOver() {
        isSnapshotDue = true;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        account();
    }

    private long underWayBytes() {
        return appendedBytes - seenOverBytes;
    }

    private void account() {
        memory.unwritten.set(underWayBytes() + waitingBytes);
    }

    /** Takes note of the appends that are over. */
    void look() {
        final long nowOverBytes = overBytes.get();
        if (nowOverBytes != seenOverBytes) {
            seenOverBytes = nowOverBytes;
            account();
            if (!isBusy) {
                work.end(false);
            }
        }
        if (underWayBytes() > 0 && !work.isUnderWay() && !isBusy) {
            work.begin();
        }
    }

    /** Whether there is something to write, and nothing to wait for. */
    boolean isWriteDue() {
        return isBehind && !isBusy && (isSnapshotDue || underWayBytes() < UNDER_WAY_BYTES_MAX);
    }

    /** The version that the next write has. */
    Version version() {
        return version;
    }

    /**
     * Begins a write.
     *
     * @param state the state after the last entry
     * @param mayShare whether entries may go to the log of the node
     * @param onStored runs on any thread when the write survives a power failure
     */
    void write(final S state, final boolean mayShare, final Runnable onStored) {
        isBehind = false;
        if (isSnapshotDue) {
            writeSnapshot(state, onStored);
        } else {
            writeEntries(mayShare, onStored);
        }
        written = version;
        if (!work.isUnderWay()) {
            work.begin();
        }
    }

    private void writeEntries(final boolean mayShare, final Runnable onStored) {
        Invariants.check(
                waitingBase.equals(written),
                "the entries after %s cannot be appended to a file that ends at %s",
                waitingBase,
                written);
        final ByteBuffer entries =
                ByteBuffer.allocate(Math.toIntExact(waitingBytes - (long) ENTRY_BYTES * waiting.size()));
        waiting.forEach(entry -> entry.encode(entries));
        waiting.clear();
        waitingBytes = 0;
        appendedBytes += APPEND_BYTES + entries.capacity();
        account();
        final long upToBytes = appendedBytes;
        final long file = files;
        final boolean isAwaited = underWayBytes() >= UNDER_WAY_BYTES_MAX;
        turn.append(entries.array(), mayShare).whenComplete((stored, failure) -> {
            if (failure == null) {
                overBytes.accumulateAndGet(upToBytes, Math::max);
                onStored.run();
            }
            if (isAwaited || failure != null) {
                wake.accept(new Written(file, -1, failure));
            }
        });
    }

    private void writeSnapshot(final S state, final Runnable onStored) {
        isSnapshotDue = false;
        isBusy = true;
        entryBytes = 0;
        estimatedBytes = memory.estimatedBytes(state);
        final long file = ++files;
        final StateLabel label = StateLabel.of(version, replicas, node, set, group);
        // States are immutable, so the replica continues meanwhile.
        final FrozenState frozen = memory.freeze(state, true);
        turn.submit(stored -> frozen.awaitTurn(), stored -> {
                    try (frozen) {
                        final ByteSource snapshot = frozen.encode();
                        final int length = snapshot.remainingBytes();
                        turn.replace(stored, label.encode(), List.of(snapshot));
                        return length;
                    } catch (final FrozenState.GivenUp e) {
                        throw e.getCause();
                    }
                })
                .whenComplete((length, failure) -> {
                    wake.accept(new Written(file, failure == null ? length : 0, failure));
                    if (failure == null) {
                        onStored.run();
                    }
                });
    }

    /** Returns whether the write has failed. Nothing is then written until {@link #resume}. */
    boolean onWritten(final Written outcome) {
        if (outcome.file() != files || written == null) {
            // A snapshot has taken the place of these entries, or is about to.
            return false;
        }
        if (outcome.failure() instanceof IOException refused) {
            onFailed(refused);
            return true;
        }
        if (outcome.failure() != null) {
            throw new IllegalStateException("the state of " + group + " cannot be stored", outcome.failure());
        }
        if (outcome.snapshotBytes() >= 0) {
            onSnapshotWritten(outcome.snapshotBytes());
        }
        return false;
    }

    private void onSnapshotWritten(final long lengthBytes) {
        snapshotBytes = lengthBytes;
        memory.onStateBytes(snapshotBytes + entryBytes);
        isBusy = false;
        overBytes.set(appendedBytes);
        work.end(false);
        if (!trouble.isEmpty()) {
            trouble = "";
            REPLICA.info("{}: {} is up to date again", group, path);
        }
    }

    long snapshotBytes() {
        return snapshotBytes;
    }

    private void onFailed(final IOException failure) {
        written = null;
        isBusy = true;
        overBytes.set(appendedBytes);
        work.end(true);
        final String now = path + " cannot be written: " + failure;
        if (!now.equals(trouble)) {
            trouble = now;
            REPLICA.error("{}: {}. Until it can, commands depend on the disks of the other nodes", group, trouble);
        }
        isBehind = true;
        startOver();
    }

    /** A snapshot is due, so this must lead to a write. */
    void resume() {
        isBusy = false;
        seenOverBytes = overBytes.get();
        account();
    }
}
