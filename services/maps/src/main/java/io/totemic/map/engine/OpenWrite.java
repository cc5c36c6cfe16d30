/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.LockScope;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.core.Fences;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.memory.core.Padding;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.Revisable;
import io.totemic.replicated.engine.Spacers;
import io.totemic.spi.FencingTokens;
import io.totemic.spi.GuestCall;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** A write of this node that has no answer yet. If a guard of {@link OtherSpellings} fails, the write is revised. */
final class OpenWrite implements Revisable<MapState, MapCommand, MapResult> {
    private final EncodedWrites writes;
    private final KeyTypeGuard keyTypes;
    private final Hints hints;
    private final ToLongFunction<MapState> limit;
    private final FencingTokens tokens;
    private final boolean isAdmitted;
    private final Optional<GuestCall> guest;
    private final Consumer<Answer<MapResult>> client;
    private int revisions;

    // What was sent since the last result: a repetition may get the answer to any of it.
    private boolean hadGuards;

    /** The changes that count on an entry under the spelling that they have chosen. */
    private final BitSet found = new BitSet(0);

    OpenWrite(
            final EncodedWrites writes,
            final Hints hints,
            final ToLongFunction<MapState> limit,
            final FencingTokens tokens,
            final boolean isAdmitted,
            final Optional<GuestCall> guest,
            final KeyTypeGuard keyTypes,
            final Consumer<Answer<MapResult>> client) {
        this.writes = writes;
        this.keyTypes = keyTypes;
        this.hints = hints;
        this.limit = limit;
        this.tokens = tokens;
        this.isAdmitted = isAdmitted;
        this.guest = guest;
        this.client = client;
    }

    @Override
    public MapCommand command(final Observation<MapState> replica) {
        final MapState state = replica.view().state();
        final List<Change> changes = new ArrayList<>(writes.changes().size());
        final List<Change> guards = new ArrayList<>(0);
        // Other spellings may be those of another release of the application, to which ours are not canonical.
        boolean areCanonical = hints.hasCanonicalKeys() && state.spellings().isEmpty();
        for (int i = 0; i < writes.changes().size(); i++) {
            final EncodedKey key = writes.keys().get(i);
            Change change = writes.changes().get(i);
            if (!key.isPlainIn(state)) {
                final int before = guards.size();
                change = OtherSpellings.underStoredKey(writes, change, key, state, guards);
                if (guards.size() > before && state.entries().containsKey(change.key())) {
                    found.set(i);
                }
            } else if (key.isExact() && change.action() == Change.Action.REMOVE) {
                OtherSpellings.removeSuperseded(key.bytes(), state, guards);
            }
            areCanonical &= !key.isExact() && change.key().equals(key.bytes());
            changes.add(change.withSpareTicks(hints.spareTicks()));
        }
        hadGuards |= changes.addAll(guards);
        final Fence fence = fenceOn(replica);
        return new MapCommand.Write(
                changes,
                limit.applyAsLong(state),
                hints.withCanonicalKeys(areCanonical),
                fence,
                testimonyOn(fence, replica),
                writes.extras(),
                writes.extras().isEmpty() ? 0 : replica.view().self().node().value());
    }

    private Fence fenceOn(final Observation<MapState> replica) {
        final Fence fence = writes.fence();
        if (fence == null || fence.former() == null) {
            return fence;
        }
        return isSharedWithRelease06(fence)
                ? fence.asOfRelease06()
                : replica.view().state().fences().underStoredName(fence);
    }

    /** A former holder on a node of 0.6 may yet write for the first time, and must then meet our token. */
    @MixedWith(Level.V0_6)
    private boolean isSharedWithRelease06(final Fence fence) {
        return fence.former().isGiven() && tokens.olderNodes().mayExist();
    }

    /** The state was observed before the lock is checked, so the lock was held after each sweep that it shows. */
    private Testimony testimonyOn(final Fence fence, final Observation<MapState> replica) {
        if (fence == null || fence.isRemoval()) {
            return Testimony.NONE;
        }
        final Fences fences = replica.view().state().fences();
        final boolean isOfKey = tokens.isHeld(fence.text(), fence.token());
        return isOfKey || (fences.mayHaveSwept(fence.name()) && tokens.isCurrent(fence.token()))
                ? new Testimony(fences.sweeps().count(), isOfKey)
                : Testimony.NONE;
    }

    @Override
    public Optional<GuestCall> guest() {
        return guest;
    }

    @Override
    public Optional<Spacers<MapCommand>> spacers() {
        return writes.spareRevisions() == 0
                ? Optional.empty()
                : Optional.of(new Spacers<>(writes.spareRevisions(), new MapCommand.Tick(0)));
    }

    @Override
    public LockScope scope() {
        return writes.scope();
    }

    @Override
    public Optional<String> refusalOn(final Observation<MapState> replica) {
        if (!replica.level().addsToNumbers() && Change.isAnyAddition(writes.changes())) {
            return Optional.of("add needs release 0.7 on all nodes: use update until they are upgraded");
        }
        if (!replica.level().hasTransactions() && writes.extras().needTransactions(writes.changes())) {
            return Optional.of(
                    "a write with pages, counts, jobs, events or the removal of a prefix needs release 0.7 on"
                            + " all nodes: finish the upgrade first");
        }
        return keyTypes.refusalOn(replica.view().state());
    }

    @Override
    public boolean isProvisional() {
        return hadGuards;
    }

    @Override
    public boolean needsRevision(final MapResult result) {
        final boolean isOutdated = result instanceof MapResult.Unmet unmet
                && (unmet.change() >= writes.changes().size()
                        || (unmet.current() == null && found.get(unmet.change())));
        hadGuards = false;
        found.clear();
        revisions += isOutdated ? 1 : 0;
        return isOutdated;
    }

    @Override
    public int revisions() {
        return revisions;
    }

    @Override
    public long bytes() {
        return writes.bytes();
    }

    /** The entries with their padding, and the one in the result: the former one, or one that fails a condition. */
    @Override
    public long addedBytes(final MapState state) {
        long bytes = 0;
        Padding padding = Padding.NONE;
        for (final Change change : writes.changes()) {
            padding = padding.plus(EncodedWrites.bytesOf(change));
            if (hints.wantsFormer() || change.condition().kind() != Condition.Kind.ANY) {
                final Stored current = state.entries().get(change.key());
                bytes = Math.max(bytes, current == null ? 0 : current.value().length());
            }
        }
        bytes += Math.max(padding.inSmallRegions(), padding.inLargeRegions());
        return bytes + (long) MapState.ENTRY_BYTES * writes.changes().size();
    }

    @Override
    public boolean isAdmitted() {
        return isAdmitted;
    }

    @Override
    public void answer(final Answer<MapResult> answer) {
        client.accept(answer);
    }
}
