/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.LockScope;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Fence;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Stored;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes as they were at their call.
 *
 * @param keys the key of each change
 * @param wantsFormer whether the caller needs the entry that was under the first key
 * @param hasChosenVersions whether the application has named the versions in the conditions, and with them one of the
 *     entries of a key that has several
 * @param session the session of the client that writes; 0 for the node itself
 * @param fence null unless the call carries a fencing token
 * @param scope the locks that the node held at the call
 * @param spareRevisions so many revisions directly before that of the write go to no other write
 * @param rewrites the puts that wait for the entries under {@link #awaitedKeys}
 */
@InternalApi
public record EncodedWrites(
        List<Change> changes,
        List<EncodedKey> keys,
        boolean wantsFormer,
        boolean hasChosenVersions,
        long session,
        Fence fence,
        LockScope scope,
        int spareRevisions,
        Rewrites rewrites,
        Extras extras) {
    public static final EncodedWrites NONE = new EncodedWrites(List.of(), List.of(), false, false);

    /** About the memory that a change needs beside its key and value. */
    private static final int CHANGE_BYTES = 128;

    /** Without a fence, and under no lock. */
    public EncodedWrites(
            final List<Change> changes,
            final List<EncodedKey> keys,
            final boolean wantsFormer,
            final boolean hasChosenVersions,
            final long session) {
        this(
                changes,
                keys,
                wantsFormer,
                hasChosenVersions,
                session,
                null,
                LockScope.NONE,
                0,
                Rewrites.NONE,
                Extras.NONE);
    }

    EncodedWrites(
            final List<Change> changes,
            final List<EncodedKey> keys,
            final boolean wantsFormer,
            final boolean hasChosenVersions) {
        this(changes, keys, wantsFormer, hasChosenVersions, 0);
    }

    public static EncodedWrites of(final EncodedKey key, final Change change) {
        return new EncodedWrites(List.of(change), List.of(key), false, false);
    }

    EncodedWrites wantingFormer() {
        return new EncodedWrites(
                changes, keys, true, hasChosenVersions, session, fence, scope, spareRevisions, rewrites, extras);
    }

    /** The same changes with this fence, or without one if that is null. */
    public EncodedWrites fencedBy(final Fence other) {
        return new EncodedWrites(
                changes, keys, wantsFormer, hasChosenVersions, session, other, scope, spareRevisions, rewrites, extras);
    }

    public EncodedWrites under(final LockScope locks) {
        return locks.holdings().isEmpty()
                ? this
                : new EncodedWrites(
                        changes,
                        keys,
                        wantsFormer,
                        hasChosenVersions,
                        session,
                        fence,
                        locks,
                        spareRevisions,
                        rewrites,
                        extras);
    }

    public EncodedWrites sparing(final int revisions) {
        return new EncodedWrites(
                changes, keys, wantsFormer, hasChosenVersions, session, fence, scope, revisions, rewrites, extras);
    }

    EncodedWrites with(final List<Change> others, final Rewrites open) {
        return new EncodedWrites(
                others, keys, wantsFormer, hasChosenVersions, session, fence, scope, spareRevisions, open, extras);
    }

    public EncodedWrites with(final Extras others) {
        return new EncodedWrites(
                changes, keys, wantsFormer, hasChosenVersions, session, fence, scope, spareRevisions, rewrites, others);
    }

    /** A write with the conditions of this one, which changes nothing. */
    public EncodedWrites onlyConditions() {
        final List<Change> checks = changes.stream()
                .map(change -> Change.of(change.key(), change.condition(), Change.Action.CHECK, null))
                .toList();
        return new EncodedWrites(checks, keys, false, false).with(new Extras(extras.ranges(), List.of()));
    }

    /** The keys that this write changes. */
    public Reach changed() {
        return Change.reachOf(changes.stream()
                .filter(change -> change.action() != Change.Action.CHECK)
                .toList());
    }

    /** The keys that this write changes or checks. */
    public Reach reach() {
        final Reach ofChanges = Change.reachOf(changes);
        return extras.ranges().isEmpty()
                ? ofChanges
                : Reach.ofAll(Stream.of(
                        ofChanges,
                        new Reach(
                                Set.of(),
                                extras.ranges().stream()
                                        .map(RangeCondition::span)
                                        .toList())));
    }

    /** Whether the write can be sent as it is. */
    public boolean isComplete() {
        return rewrites.indexes().isEmpty();
    }

    /** The keys whose entries {@link #completedBy} needs. */
    public List<EncodedKey> awaitedKeys() {
        return rewrites.indexes().stream().map(keys::get).toList();
    }

    /**
     * The same write, with the unknown fields of the entries that it replaces. Runs code of the application.
     *
     * @param current gives an entry that was read after the call
     * @throws NotDoneException if a field would be lost
     */
    public EncodedWrites completedBy(final Function<EncodedKey, Optional<Stored>> current) {
        return isComplete() ? this : rewrites.complete(this, current);
    }

    /** The same as far as entries of any age allow that, which usually saves the read. */
    public EncodedWrites completedIfKnown(final Function<EncodedKey, Optional<Stored>> recent) {
        return isComplete() ? this : rewrites.completeKnown(this, recent);
    }

    /** A write that only names these keys, and so is always made. */
    public static EncodedWrites naming(final Collection<Bytes> keys) {
        return new EncodedWrites(
                keys.stream()
                        .map(key -> Change.of(key, Condition.ANY, Change.Action.CHECK, null))
                        .toList(),
                keys.stream().map(EncodedKey::exactly).toList(),
                false,
                false);
    }

    public long bytes() {
        long bytes = extras.bytes()
                + (fence == null ? 0 : CHANGE_BYTES + fence.name().length());
        for (final Change change : changes) {
            bytes += bytesOf(change);
        }
        return bytes;
    }

    public static long bytesOf(final Change change) {
        return (long) CHANGE_BYTES
                + change.key().length()
                + (change.value() == null ? 0 : change.value().length());
    }
}
