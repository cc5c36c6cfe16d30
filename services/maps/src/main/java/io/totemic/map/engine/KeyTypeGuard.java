/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.ForeignKeys;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps one write from missing an entry whose key has another type. Replicas do not judge that, so this node looks
 * before it sends the write, and again when it has the result, for a key that another node has written in between.
 */
final class KeyTypeGuard {
    private final EncodedWrites writes;

    /** The changes whose keys were not known to have an entry when they were sent. */
    private final BitSet unseen = new BitSet(0);

    private Set<Bytes> removed;

    KeyTypeGuard(final EncodedWrites writes) {
        this.writes = writes;
    }

    /** Why the write must not be sent to a map in this state; empty if it may. */
    Optional<String> refusalOn(final MapContent state) {
        for (int i = 0; i < writes.keys().size(); i++) {
            final EncodedKey key = writes.keys().get(i);
            if (ForeignKeys.areRuledOut(key, state)) {
                unseen.set(i);
            } else if (key.in(state).isEmpty()) {
                unseen.set(i);
                final Optional<String> refusal = ForeignKeys.refusalOf(key, state, this::stays);
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
        }
        return Optional.empty();
    }

    /** One write may move an entry to a key of another type. */
    private boolean stays(final Bytes stored) {
        if (removed == null) {
            removed = writes.changes().stream()
                    .filter(change -> change.action() == Change.Action.REMOVE)
                    .map(Change::key)
                    .collect(Collectors.toSet());
        }
        return !removed.contains(stored);
    }

    /**
     * Tells the client the outcome, or that the write has missed an entry.
     *
     * @param state contains the write
     * @param sender makes a further write
     */
    void settle(
            final WriteOutcome outcome,
            final MapContent state,
            final BiConsumer<EncodedWrites, Consumer<WriteOutcome>> sender,
            final Consumer<WriteOutcome> client) {
        if (outcome.result() instanceof MapResult.Written written) {
            final Optional<String> clash = clashBefore(written.version(), state);
            if (clash.isPresent()) {
                takeBack(written.version(), clash.get(), state, sender, client);
                return;
            }
        } else if (outcome.result() instanceof MapResult.Unmet unmet
                && unmet.current() == null
                && unseen.get(unmet.change())) {
            final EncodedKey key = writes.keys().get(unmet.change());
            final Optional<String> clash = ForeignKeys.twinOf(key, state, this::stays);
            if (clash.isPresent()) {
                client.accept(notDone(Reason.REFUSED, clash.get()));
                return;
            }
        }
        client.accept(outcome);
    }

    /** Of two writes that meet, the earlier one stands. */
    private Optional<String> clashBefore(final Place version, final MapContent state) {
        final Predicate<Bytes> isEarlier =
                stored -> state.entries().get(stored).version().compareTo(version) < 0;
        for (int i = unseen.nextSetBit(0); i >= 0; i = unseen.nextSetBit(i + 1)) {
            final Optional<String> clash = ForeignKeys.twinOf(writes.keys().get(i), state, isEarlier);
            if (clash.isPresent()) {
                return clash;
            }
        }
        return Optional.empty();
    }

    /** Only the creation of entries can be undone, because this node does not know what other changes have replaced. */
    private void takeBack(
            final Place version,
            final String clash,
            final MapContent state,
            final BiConsumer<EncodedWrites, Consumer<WriteOutcome>> sender,
            final Consumer<WriteOutcome> client) {
        final WriteOutcome made = notDone(
                Reason.UNKNOWN, "the write was made at the same time as one with another type of keys: " + clash);
        final List<Change> removals = new ArrayList<>();
        for (int i = 0; i < writes.changes().size(); i++) {
            final Change change = writes.changes().get(i);
            if (change.value() != null && change.condition().equals(Condition.ABSENT)) {
                final Bytes stored = writes.keys().get(i).storedIn(state).stream()
                        .findFirst()
                        .orElse(change.key());
                removals.add(Change.of(stored, Condition.version(version), Change.Action.REMOVE, null));
            } else if (change.action() != Change.Action.CHECK) {
                client.accept(made);
                return;
            }
        }
        final List<EncodedKey> keys =
                removals.stream().map(each -> EncodedKey.exactly(each.key())).toList();
        sender.accept(
                new EncodedWrites(removals, keys, false, true, 0),
                undone -> client.accept(
                        undone.result() instanceof MapResult.Written ? notDone(Reason.REFUSED, clash) : made));
    }

    private static WriteOutcome notDone(final Reason reason, final String explanation) {
        return WriteOutcome.of(new NotDone<>(reason, explanation));
    }
}
