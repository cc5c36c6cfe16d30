/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.LogTail;
import io.totemic.replicated.engine.core.Provenance;
import io.totemic.replicated.engine.core.Recovered;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.storage.LifeStore;
import io.totemic.storage.RecordFile;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;

/** Builds the state of a durable replica from the file that {@link StateLog} has written. Blocks. */
final class LogReplay<S, C> {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** What was found in the file at {@code path}. */
    record Loaded<S>(S state, Recovered recovered, LogTail tail, String path, long fileBytes) {}

    private final String group;
    private final StateMachine<S, C, ?> machine;
    private final ReplicationSettings<S, C> settings;
    private final LogTail tail;
    private StateLabel label;
    private S state;
    private Version version = Version.UNKNOWN;
    private int replicas;
    private long snapshotBytes;
    private long entries;

    LogReplay(final String group, final StateMachine<S, C, ?> machine, final ReplicationSettings<S, C> settings) {
        this.group = group;
        this.machine = machine;
        this.settings = settings;
        state = machine.initialState();
        tail = new LogTail(settings.chunkBytes());
    }

    /**
     * Reads the file.
     *
     * @param life what the node has noted apart from the file
     * @param stray the file of this group that another node id has left
     * @param isFirst whether this is the first replica of its group since the node was started
     * @throws IllegalStateException if the file is intact, but this build or this state machine does not understand it
     */
    Loaded<S> read(
            final RecordFile file,
            final NodeId self,
            final LifeStore.Life life,
            final Optional<Path> stray,
            final boolean isFirst) {
        final RecordFile.Found found;
        try {
            found = file.readInPieces(this::onRecord);
        } catch (final RuntimeException e) {
            throw new IllegalStateException(
                    file + " cannot be used, and is left as it is: " + Objects.requireNonNullElse(e.getMessage(), e),
                    e);
        }
        final ReplicaSet set = version.isKnown() ? label.set() : ReplicaSet.NONE;
        final Provenance.Origin origin;
        if (found.condition() == RecordFile.Condition.ABSENT && stray.isPresent()) {
            REPLICA.warn("{}: {}", group, Reasons.ofStray(stray.get()));
            // So that no state begins from nothing beside it.
            origin = Provenance.Origin.DAMAGED;
        } else if (found.condition() == RecordFile.Condition.ABSENT) {
            origin = Provenance.Origin.VOLATILE;
        } else if (found.condition() == RecordFile.Condition.DAMAGED) {
            REPLICA.error(
                    "{}: {} is damaged: {}. The state is fetched from the other nodes", group, file, found.detail());
            origin = Provenance.Origin.DAMAGED;
        } else if (version.isKnown() && !label.node().orElse(self).equals(self)) {
            REPLICA.error(
                    "{}: {} is a copy from node {}. The state is fetched from the other nodes",
                    group,
                    file,
                    label.node().orElseThrow());
            origin = Provenance.Origin.DAMAGED;
        } else if (life.ringSeq() != 0 && RingId.isYounger(life.ringSeq(), version.epoch())) {
            REPLICA.error(
                    "{}: {} is older than a state that this node has had. The state is fetched from the other nodes",
                    group,
                    file);
            origin = Provenance.Origin.DAMAGED;
        } else {
            if (found.condition() == RecordFile.Condition.TORN) {
                REPLICA.info(
                        "{}: the last write to {} was interrupted, and is cut off: {}", group, file, found.detail());
            }
            REPLICA.atLevel(NodeLoggers.routine())
                    .log(
                            "{}: read {}: a snapshot of {} bytes, and {} later steps",
                            group,
                            file,
                            snapshotBytes,
                            entries);
            origin = isFirst ? Provenance.Origin.INTACT : Provenance.Origin.REOPENED;
        }
        if (origin == Provenance.Origin.DAMAGED) {
            file.keepAs(RecordFile.DAMAGED_ENDING);
        }
        return new Loaded<>(
                state,
                new Recovered(version, origin, version.isKnown() && label.isAdopted() ? 0 : replicas, set),
                tail,
                file.toString(),
                file.lengthBytes());
    }

    private void onRecord(final ByteSource content) {
        if (label == null) {
            label = StateLabel.decode(content.takeRest());
        } else if (!version.isKnown()) {
            onSnapshot(content);
        } else {
            LogEntry.read(content, this::apply);
        }
    }

    private void onSnapshot(final ByteSource snapshot) {
        if (!label.group().equals(group)) {
            throw new IllegalArgumentException("it has the state of " + label.group());
        }
        snapshotBytes = snapshot.remainingBytes();
        state = StreamingCodec.of(settings.states()).read(snapshot);
        // Only now, because the disk may fail in the middle of the snapshot.
        version = label.version();
        state = InspectableMachine.beginningAt(machine, state, version.place());
        replicas = label.replicas();
        tail.restartAt(version);
        tail.onStateBytes(snapshotBytes);
    }

    private void apply(final LogEntry entry) {
        final Version before = version;
        version = entry.version();
        entries++;
        tail.add(entry);
        state = after(entry, state, before, machine, settings.commands());
        if (entry instanceof LogEntry.Agreed agreed) {
            replicas = agreed.replicas();
        }
    }

    /** The state after an entry whose result nobody awaits. {@code before} is the version of {@code state}. */
    static <S, C> S after(
            final LogEntry entry,
            final S state,
            final Version before,
            final StateMachine<S, C, ?> machine,
            final PayloadCodec<C> commands) {
        final Place place = entry.version().place();
        if (entry instanceof LogEntry.Executed executed) {
            return machine.apply(state, commands.decode(executed.command()), executed.sender(), place)
                    .state();
        }
        final S retained = machine.retain(state, ((LogEntry.Agreed) entry).stayed(), place);
        final boolean isNext = place.life() == before.life() && place.index() == before.index() + 1;
        return isNext ? retained : InspectableMachine.beginningAt(machine, retained, place);
    }
}
