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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/**
 * Keeps the file of a durable replica up to date. One write is under way at a time, and the entries that are applied
 * meanwhile go into the next one together. At first, and when the entries outgrow the state, a snapshot replaces the
 * file; so a slow disk falls behind, but does not fill the memory.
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
    private static final int ENTRY_BYTES = 24;

    /** Beyond this, or if the node is short of memory, a snapshot is written instead of the entries that wait. */
    private static final int WAITING_BYTES_MAX = 64 * 1024 * 1024;

    /** The state of this version is on disk, in a file with a snapshot of that length. */
    record Written(Version version, long snapshotBytes) {}

    private final RecordFiles.Turn turn;
    private final String group;
    private final NodeId node;
    private final String path;
    private final ReplicaMemory<S> memory;
    private final long logBytes;
    private final long stagger;
    private List<byte[]> waiting = new ArrayList<>();
    private long waitingBytes;
    private long underWayBytes;
    private Version version;

    /** The version that the first waiting entry follows. */
    private Version waitingBase;

    /** The version of the last write that has succeeded; null after a failure, when the end of the file is unknown. */
    private Version onDisk;

    private int replicas;
    private ReplicaSet set = ReplicaSet.NONE;
    private long snapshotBytes;
    private long entryBytes;
    private boolean isSnapshotDue = true;
    private boolean isBehind;
    private boolean isBusy;
    private String trouble = "";

    StateLog(
            final RecordFiles.Turn turn,
            final ByteGroup group,
            final ReplicationSettings<S, ?> settings,
            final ReplicaMemory<S> memory,
            final String path) {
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
        final byte[] bytes = entry.encode();
        waiting.add(bytes);
        waitingBytes += ENTRY_BYTES + bytes.length;
        memory.unwritten.set(underWayBytes + waitingBytes);
        entryBytes += bytes.length;
        final long leastBytes = Math.max(logBytes, snapshotBytes);
        if (entryBytes - leastBytes > leastBytes / STAGGERS * stagger
                || waitingBytes > WAITING_BYTES_MAX
                || memory.unwritten.isTooLong()) {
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
        memory.unwritten.set(underWayBytes);
    }

    /** Whether there is something to write, and nothing to wait for. */
    boolean isWriteDue() {
        return isBehind && !isBusy;
    }

    /**
     * Begins a write, whose outcome must be passed to {@link #onWritten} or {@link #onFailed}.
     *
     * @param state the state after the last entry
     */
    CompletionStage<Written> write(final S state) {
        isBusy = true;
        isBehind = false;
        return isSnapshotDue ? writeSnapshot(state, version) : writeEntries(new Written(version, snapshotBytes));
    }

    private CompletionStage<Written> writeEntries(final Written written) {
        Invariants.check(
                waitingBase.equals(onDisk),
                "the entries after %s cannot be appended to a file that ends at %s",
                waitingBase,
                onDisk);
        final List<byte[]> entries = waiting;
        waiting = new ArrayList<>();
        underWayBytes = waitingBytes;
        waitingBytes = 0;
        return turn.submit(file -> {
            file.append(entries);
            return written;
        });
    }

    private CompletionStage<Written> writeSnapshot(final S state, final Version ofState) {
        isSnapshotDue = false;
        entryBytes = 0;
        final StateLabel label = StateLabel.of(ofState, replicas, node, set, group);
        // States are immutable, so the replica continues meanwhile.
        final FrozenState frozen = memory.freeze(state, true);
        return turn.submit(file -> frozen.awaitTurn(), file -> {
            try (frozen) {
                final ByteSource snapshot = frozen.encode();
                final int length = snapshot.remainingBytes();
                file.replace(label.encode(), List.of(snapshot));
                return new Written(ofState, length);
            } catch (final FrozenState.GivenUp e) {
                throw e.getCause();
            }
        });
    }

    void onWritten(final Written written) {
        onDisk = written.version();
        snapshotBytes = written.snapshotBytes();
        memory.onStateBytes(snapshotBytes + entryBytes);
        underWayBytes = 0;
        memory.unwritten.set(waitingBytes);
        isBusy = false;
        if (!trouble.isEmpty()) {
            trouble = "";
            REPLICA.info("{}: {} is up to date again", group, path);
        }
    }

    /** Nothing is written until {@link #resume}. */
    void onFailed(final IOException failure) {
        onDisk = null;
        underWayBytes = 0;
        final String now = path + " cannot be written: " + failure;
        if (!now.equals(trouble)) {
            trouble = now;
            REPLICA.error("{}: {}. Until it can, commands depend on the disks of the other nodes", group, trouble);
        }
        isBehind = true;
        startOver();
    }

    void resume() {
        isBusy = false;
    }
}
