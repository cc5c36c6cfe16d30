/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.calls.PendingCalls;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Reason;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.replicated.Place;
import io.totemic.spi.GuestCall;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * A map that is open on this node, as bytes, for the clients that the node acts for. Futures complete on the actor of
 * the map. The caller bounds its calls, and ends one early by cancelling its {@code interest}. Safe from any thread.
 */
final class ProxyMap {

    /** After more changes at once, it is cheaper to wake all watchers. */
    private static final int NAMED_KEYS_MAX = 2_000;

    private final MapCalls<?, ?> calls;

    /** Null until the actor has started, which is before it answers a read. */
    private volatile KeptMoments moments;

    /** The place up to which changes were taken; null if any entry may have changed since. */
    private Place taken;

    private Snapshot<?, ?> shown;
    private boolean isAnnounced;

    ProxyMap(final MapCalls<?, ?> calls) {
        this.calls = calls;
    }

    void onAttached(final KeptMoments ofActor) {
        moments = ofActor;
    }

    /** Keeps the answer to a read for as long as the node has room for it. */
    KeptMoments.Moment keep(final Snapshot<?, ?> map) {
        return moments.keep(map);
    }

    boolean isClosed() {
        return calls.isClosed();
    }

    /** The entries as this node knows them, which may be out of date. */
    MapContent local() {
        return calls.latest().state();
    }

    /** The same, unless the map does not serve here. */
    Optional<Snapshot<?, ?>> localIfServing() {
        return Optional.<Snapshot<?, ?>>of(calls.latest()).filter(Snapshot::isServing);
    }

    /** A read that follows the earlier writes of this session, and all writes that have been answered. */
    CompletionStage<Snapshot<?, ?>> read(final OptionalLong writer, final Reply<?> interest) {
        return calls.pending()
                .callBlockingWithoutLimit(
                        PendingCalls.notDone(Reason.NOT_READY),
                        call -> calls.tell(new MapSignal.ClientRead<>(
                                writer, interest, reply -> call.answer(() -> MapCalls.orThrow(reply)))));
    }

    /** A read that is answered when other writers of these keys give way to the session. */
    CompletionStage<Snapshot<?, ?>> reserve(
            final long session, final Reach reach, final int turnMs, final Reply<?> interest) {
        return calls.pending()
                .callBlockingWithoutLimit(
                        PendingCalls.notDone(Reason.NOT_READY),
                        call -> calls.tell(new MapSignal.Reserve<>(
                                session,
                                reach,
                                turnMs,
                                interest,
                                reply -> call.answer(() -> MapCalls.orThrow(reply)))));
    }

    CompletionStage<MapResult> write(
            final EncodedWrites writes, final Optional<GuestCall> guest, final Reply<?> interest) {
        // The locks of a session that ends with this node are locks of the node.
        final Optional<PendingWrite> write =
                calls.terms().filter(locks -> guest.isEmpty()).map(OpenTerms::beginWrite);
        final Reply<MapResult> reply = calls.pending()
                .callBlockingWithoutLimit(
                        PendingCalls.notDone(Reason.UNKNOWN),
                        call -> calls.tell(new MapSignal.CallWrite<>(
                                () -> writes,
                                MapSignal.Writer.UNCOUNTED,
                                guest.map(GuestCall::scope).or(() -> write.map(PendingWrite::scope)),
                                interest,
                                guest,
                                outcome -> call.answer(outcome::orThrow))));
        final var _ = reply.whenComplete((result, failure) -> write.ifPresent(PendingWrite::end));
        return reply;
    }

    CompletionStage<?> destroy(final Reply<?> interest) {
        return calls.destroy(own -> interest);
    }

    /** Removes ephemeral entries of a session that has ended. Repeat this until it completes with true. */
    CompletionStage<Boolean> evict(final long session) {
        return calls.pending()
                .callBlockingWithoutLimit(
                        (cause, explanation) -> true,
                        call -> calls.tell(new MapSignal.Evict<>(session, isDone -> call.answer(() -> isDone))));
    }

    /** Runs {@code onChanged} after the next change, and again after each change that follows {@link #takeChanges}. */
    synchronized void follow(final Runnable onChanged) {
        unfollow();
        calls.follow(map -> {
            if (note(map)) {
                onChanged.run();
            }
        });
    }

    synchronized void unfollow() {
        calls.follow(map -> {});
        taken = null;
        shown = null;
        isAnnounced = false;
    }

    private synchronized boolean note(final Snapshot<?, ?> map) {
        shown = map.isServing() ? map : null;
        taken = map.isServing() ? taken : null;
        final boolean isNews = map.isServing() && !isAnnounced;
        isAnnounced |= isNews;
        return isNews;
    }

    /**
     * The keys that have changed since the last call; empty if any may have. They include a key that has come and gone
     * meanwhile, because a client may have read the map in between.
     */
    synchronized Optional<SortedSet<Bytes>> takeChanges() {
        final Optional<SortedSet<Bytes>> keys = Optional.ofNullable(taken)
                .flatMap(before -> shown.state().keysChangedAfter(before, Bytes.of(new byte[0])))
                .<SortedSet<Bytes>>map(changed ->
                        new TreeSet<>(changed.limit(NAMED_KEYS_MAX + 1).toList()))
                .filter(changed -> changed.size() <= NAMED_KEYS_MAX);
        taken = shown == null ? null : shown.place();
        isAnnounced = false;
        return keys;
    }

    /** The place up to which changes were taken; {@link Place#NONE} if the map has not served since. */
    synchronized Place takenAt() {
        return taken == null ? Place.NONE : taken;
    }
}
