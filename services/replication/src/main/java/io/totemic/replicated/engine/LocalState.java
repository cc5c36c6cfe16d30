/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.LogEntry;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.StateEffect;
import io.totemic.replicated.engine.core.TransferStep;
import io.totemic.replicated.engine.core.Version;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The state of one replica: applies the effects on it, and passes each step to the file and to the clients.
 *
 * <p>While a snapshot is decoded, the effects that follow it wait here. The replica has all that makes up its state
 * then, so it takes part in rounds and keeps nobody waiting.
 */
final class LocalState<S, C, R> implements StateEffect.StateHandler {

    /** About the memory that a waiting effect needs beside its command. */
    private static final int EFFECT_BYTES = 128;

    /** A replica takes part in no round while it replays, so after this time at most it asks for a snapshot. */
    private static final long REPLAY_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private record Versioned<S>(S state, Version version) {}

    private final StateMachine<S, C, R> machine;
    private final ReplicationSettings<S, C> settings;
    private final Clients<S, R> clients;
    private final Snapshots<S> snapshots;
    private final TransferLine<S> transfers;
    private final ReplicaMemory<S> memory;
    private final ReplicaReport report;

    /** Null if this replica stores nothing. */
    private final StateLog<S> log;

    private final ArrayDeque<StateEffect> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long decodingBytes;
    private Version decodingVersion;
    private boolean isDecoding;
    private S state;

    /** The version of {@link #state}, by the steps that were really applied to it. */
    private Version version;

    private Versioned<S> checkpoint;
    private StateEffect.Replay dueReplay;
    private long replacements;

    /** Begins with the state that the clients see. */
    LocalState(
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final Clients<S, R> clients,
            final Snapshots<S> snapshots,
            final TransferLine<S> transfers,
            final ReplicaMemory<S> memory,
            final ReplicaReport report,
            final StateLog<S> log) {
        this.machine = machine;
        this.settings = settings;
        this.clients = clients;
        this.snapshots = snapshots;
        this.transfers = transfers;
        this.memory = memory;
        this.report = report;
        this.log = log;
        state = clients.state();
        version = clients.version();
    }

    S state() {
        return state;
    }

    /** How often the state has been replaced by one that may not continue it. */
    long replacements() {
        return replacements;
    }

    /** Whether the state is about to be replaced by a snapshot. */
    boolean isDecoding() {
        return isDecoding;
    }

    /** Whether so much waits for a snapshot that the replica should be handed no more. */
    boolean isFull() {
        return waitingBytes > settings.heldBackBytesMax() || (isDecoding && memory.unapplied.isTooLarge());
    }

    /** Counts what this replica keeps in memory, and lets it ask for a newer state if too many commands wait. */
    void account(final Replica core, final Effects<ReplicaEffect> out) {
        memory.update(state);
        memory.incoming.set(core.incomingBytes() + (isDecoding ? decodingBytes : 0));
        // A further snapshot counts as a backlog, so that it arrives no faster than the one before it is decoded.
        memory.unapplied.set(
                core.rounds().heldBackHeapBytes() + waitingBytes + (isDecoding ? core.incomingBytes() : 0));
        if (!isDecoding && memory.unapplied.isTooLarge()) {
            core.onShortOfMemory(out);
        }
    }

    void on(final StateEffect effect) {
        if (isDecoding) {
            waiting.addLast(effect);
            waitingBytes += bytesOf(effect);
        } else {
            effect.applyTo(this);
        }
    }

    private static long bytesOf(final StateEffect effect) {
        if (effect instanceof StateEffect.InstallSnapshot install) {
            return install.snapshot().remainingBytes();
        }
        return EFFECT_BYTES
                + (effect instanceof StateEffect.Apply apply ? apply.entry().command().length : 0L);
    }

    void onDecoded(final S decoded) {
        replace(decoded, decodingVersion);
        isDecoding = false;
        while (!isDecoding && !waiting.isEmpty()) {
            waitingBytes -= bytesOf(waiting.getFirst());
            waiting.removeFirst().applyTo(this);
        }
    }

    /** The replica has ended, and its state is not for clients. */
    void discard() {
        state = machine.initialState();
        checkpoint = null;
        waiting.clear();
        waitingBytes = 0;
        transfers.close();
        clients.hide(state);
    }

    @Override
    public void apply(final StateEffect.Apply effect) {
        final LogEntry.Executed entry = effect.entry();
        Invariants.check(
                entry.version().isCommandAfter(version), "command %s cannot follow %s", entry.version(), version);
        final Place place = entry.version().place();
        final S before = state;
        final C command = settings.commands().decode(entry.command());
        final StateMachine.Applied<S, R> applied = machine.apply(state, command, entry.sender(), place);
        state = applied.state();
        store(entry);
        if (report.isWatched()) {
            report.onApplied(AppliedEntries.of(version, effect.isCertain(), before, command, entry.sender(), applied));
        }
        // The others may give the place of an uncertain command to another one. A durable state waits for the disks
        // anyway.
        if (!effect.isSpacer() && (effect.isCertain() || clients.isDurable())) {
            clients.onApplied(
                    state,
                    entry.version(),
                    effect.isCertain() ? effect.ownRequest() : 0,
                    applied.result(),
                    entry.command().length);
        }
        if (!effect.isCertain()) {
            clients.answer(effect.ownRequest(), new Unknown<>(), new Unknown<>());
        }
    }

    /** After it was applied, so that a command at which the state machine fails does not fail each start too. */
    private void store(final LogEntry entry) {
        memory.onApplied(entry.sizeBytes());
        if (log != null && clients.isDurable()) {
            log.add(version, entry);
        }
        version = entry.version();
    }

    @Override
    public void retain(final StateEffect.Retain effect) {
        final LogEntry.Agreed entry = effect.entry();
        Invariants.check(
                effect.base().isSameState(version),
                "the round continues from %s, but this replica has the state %s",
                effect.base(),
                version);
        if (entry.replicas() > 0) {
            clients.becomeDurable();
        }
        if (clients.isDurable() != settings.isDurable()) {
            report.onOtherDurability(settings.isDurable());
        }
        checkpoint = null;
        final S before = state;
        state = LogReplay.after(entry, state, version, machine, settings.commands());
        store(entry);
        if (report.isWatched()) {
            report.onApplied(
                    AppliedEntries.of(version, true, before, null, null, new StateMachine.Applied<>(state, null)));
        }
        clients.onApplied(state, entry.version(), 0, null, 0);
    }

    /** No entry of the log says this, so the file begins again with a snapshot. */
    @Override
    public void renumber(final StateEffect.Renumber effect) {
        if (machine instanceof InspectableMachine<S, C, R> inspectable) {
            replace(inspectable.renumbered(state, place -> effect.renumbering().of(place)), version);
        }
    }

    @Override
    public void confirm(final StateEffect.Confirm effect) {
        clients.confirm(effect.index());
    }

    @Override
    public void abandon(final StateEffect.Abandon effect) {
        clients.abandon(report.answerTo(ReplicaEffect.Refusal.RING_CHANGED));
    }

    @Override
    public void keepCheckpoint(final StateEffect.KeepCheckpoint effect) {
        checkpoint = effect.isOfClients()
                ? new Versioned<>(clients.state(), clients.version())
                : new Versioned<>(state, version);
    }

    @Override
    public void replay(final StateEffect.Replay effect) {
        dueReplay = effect;
    }

    /** Whether {@link #runReplay} must be called before the next input. */
    boolean isReplayDue() {
        return dueReplay != null;
    }

    /** Applies all missed entries or none, and tells the core. */
    void runReplay(
            final Replica core, final LongSupplier nowNs, final Duration timeLimit, final Effects<ReplicaEffect> out) {
        final long allowedNs = Math.min(REPLAY_MAX_NS, timeLimit.toNanos() / 2);
        final StateEffect.Replay replay = dueReplay;
        dueReplay = null;
        final Versioned<S> base = replay.isFromCheckpoint() ? checkpoint : new Versioned<>(state, version);
        Invariants.check(
                replay.base().equals(base.version),
                "the entries after %s cannot be applied to %s",
                replay.base(),
                base.version);
        S next = base.state;
        Version reached = base.version;
        final long beganNs = nowNs.getAsLong();
        for (final LogEntry entry : replay.entries()) {
            if (nowNs.getAsLong() - beganNs > allowedNs && core.onReplayFailed(out)) {
                report.onReplaySlow();
                return;
            }
            try {
                next = LogReplay.after(entry, next, reached, machine, settings.commands());
                reached = entry.version();
            } catch (final Exception | LinkageError | AssertionError | StackOverflowError e) {
                // Otherwise a durable replica would meet the same command at each start.
                if (!core.onReplayFailed(out)) {
                    throw e;
                }
                report.onReplayFailed(e);
                return;
            }
        }
        if (replay.isFromCheckpoint()) {
            replace(next, replay.end());
        } else {
            state = next;
            replay.entries().forEach(this::store);
        }
        report.onReplayed(replay.entries());
        core.onReplayed(out);
    }

    @Override
    public void takeSnapshot(final StateEffect.TakeSnapshot effect) {
        transfers.beginInOrder(effect.round(), state);
    }

    @Override
    public void encodeChunk(final StateEffect.EncodeChunk effect) {
        transfers.encodeInOrder();
    }

    @Override
    public void dropSnapshot(final StateEffect.DropSnapshot effect) {
        transfers.endInOrder();
    }

    @Override
    public void transfer(final TransferStep effect) {
        if (effect instanceof TransferStep.Start(var transfer)) {
            report.onFetching(transfer.source().node());
        }
        transfers.on(effect, state);
    }

    @Override
    public void installSnapshot(final StateEffect.InstallSnapshot effect) {
        isDecoding = true;
        decodingVersion = effect.end();
        decodingBytes = effect.snapshot().remainingBytes();
        memory.onStateBytes(decodingBytes);
        report.onSnapshot(effect.snapshot().remainingBytes());
        snapshots.decode(effect.snapshot(), decoded -> {
            S next = InspectableMachine.beginningAt(
                    machine, decoded, effect.version().place());
            Version reached = effect.version();
            for (final LogEntry entry : effect.entries()) {
                next = LogReplay.after(entry, next, reached, machine, settings.commands());
                reached = entry.version();
            }
            return next;
        });
    }

    @Override
    public void read(final StateEffect.Read effect) {
        clients.onRead(effect.ownRequest());
    }

    @Override
    public void forget(final StateEffect.Forget effect) {
        replace(machine.initialState(), Version.UNKNOWN);
    }

    private void replace(final S other, final Version ofOther) {
        state = other;
        version = ofOther;
        replacements++;
        memory.onReplaced();
        if (log != null) {
            log.startOver();
        }
    }

    @Override
    public void relabel(final StateEffect.Relabel effect) {
        report.onReplicas(effect.set().nodes(), settings.replicas());
        if (log != null && clients.isDurable()) {
            log.label(effect.set());
        }
    }

    @Override
    public void keepFile(final StateEffect.KeepFile effect) {
        if (log != null) {
            log.keepFile();
        }
    }
}
