/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.Unmet;
import io.totemic.map.ReplicatedMap.WriteReply;
import io.totemic.map.ReplicatedMap.Written;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import io.totemic.map.core.Condition;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.protocol.Capability;
import io.totemic.replicated.Observation;
import io.totemic.replicated.Repeater;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A write of this node that has not been answered yet.
 *
 * <p>An entry that is stored under the former bytes of its key keeps them, and so does a new one while a node of the
 * ring knows no others. Source: {@code docs/decisions/0060-values-and-keys.md}.
 */
final class OpenWrite implements Repeater.Request<MapState, MapCommand, MapResult> {
    private final EncodedWrites writes;
    private final long limitBytes;
    private final Consumer<Answer<MapResult>> client;

    /** The changes that were sent with a guard since the last result: a repetition may get the answer to those. */
    private final BitSet guarded = new BitSet(0);

    OpenWrite(final EncodedWrites writes, final long limitBytes, final Consumer<Answer<MapResult>> client) {
        this.writes = writes;
        this.limitBytes = limitBytes;
        this.client = client;
    }

    @Override
    public MapCommand command(final Observation<MapState> replica) {
        final MapCommand.Write write = underStoredKeys(replica);
        return replica.capabilities().has(Capability.KEPT_LIFETIMES)
                ? write
                : new MapCommand.Write(
                        write.changes().stream()
                                .map(replica.view().state()::withExplicitLifetime)
                                .toList(),
                        limitBytes);
    }

    private MapCommand.Write underStoredKeys(final Observation<MapState> replica) {
        if (writes.formerKeys().isEmpty()) {
            return new MapCommand.Write(writes.changes(), limitBytes);
        }
        final boolean isCanonical = replica.capabilities().has(Capability.CANONICAL_KEYS);
        final List<Change> changes = new ArrayList<>(writes.changes());
        writes.formerKeys().forEach((index, former) -> {
            final Change change = changes.get(index);
            final Bytes created = isCanonical ? change.key() : former;
            final Bytes found = EntryCodec.present(replica.view().state(), change.key(), former)
                    .orElse(created);
            changes.set(
                    index,
                    new Change(
                            found,
                            change.condition(),
                            change.action(),
                            change.value(),
                            change.ticks(),
                            change.isOwned()));
            if (!found.equals(created)) {
                // If the entry is removed meanwhile, another node may create it under the other bytes.
                changes.add(new Change(found, Condition.PRESENT, Change.Action.CHECK, null, Change.FOR_EVER, false));
                guarded.set(index);
            }
        });
        return new MapCommand.Write(changes, limitBytes);
    }

    @Override
    public boolean isProvisional() {
        return !guarded.isEmpty();
    }

    @Override
    public boolean needsRevision(final MapResult result) {
        final boolean isGone = result instanceof MapResult.Unmet unmet
                && unmet.current() == null
                && (unmet.change() >= writes.changes().size() || guarded.get(unmet.change()));
        guarded.clear();
        return isGone;
    }

    @Override
    public long bytes() {
        return writes.bytes();
    }

    @Override
    public void answer(final Answer<MapResult> answer) {
        client.accept(answer);
    }

    /** What the client is told of a result. Calls the codec. */
    static <K, V> WriteReply<K, V> replyTo(
            final List<K> keys, final Done<MapResult> done, final EntryCodec<K, V> codec, final long limitBytes) {
        if (done.result() instanceof MapResult.Unmet unmet) {
            final K key = keys.get(unmet.change());
            try {
                return new Unmet<>(key, Optional.ofNullable(unmet.current()).map(codec::entry));
            } catch (final RuntimeException e) {
                return new NotDone<>(
                        Reason.REFUSED,
                        "the condition for key " + key + " does not hold, and its entry cannot be read here: "
                                + e.getMessage());
            }
        }
        if (done.result() instanceof MapResult.Full full) {
            return new NotDone<>(
                    Reason.FULL, "the map would have " + full.bytes() + " bytes, its limit is " + limitBytes);
        }
        return new Written<>(((MapResult.Written) done.result()).version());
    }
}
