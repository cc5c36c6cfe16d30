/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.map.Subscription;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The keys, prefixes and topics that a client watches. Each new node is told of all of them. Part of the loop. */
final class ClientWatches {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** Makes the call that tells a session of a watch. */
    interface Request {
        Call toCall(String session, long id);
    }

    /** Hears of the news of one watch, on the loop. */
    interface Follower {
        /** Something may have changed, as at the beginning. */
        void onChanged();

        default void onQuiet(final Answer.Quiet time) {}
    }

    record Watch(StateCalls owner, Request request, Follower follower) {}

    private final Loop loop;
    private final Attachment attachment;
    private final Lane lane;
    private final Map<Long, Watch> byId = new LinkedHashMap<>();
    private final Set<Long> registering = new HashSet<>();
    private final Semaphore room = new Semaphore(Limits.WATCHES_IN_SESSION_MAX);
    private final AtomicLong lastId = new AtomicLong();

    ClientWatches(final Loop loop, final Attachment attachment) {
        this.loop = loop;
        this.attachment = attachment;
        lane = new Lane(loop, attachment);
    }

    /** Safe from any thread. */
    Subscription add(final Watch watch) {
        if (!room.tryAcquire()) {
            throw new IllegalStateException("a client can have at most " + Limits.WATCHES_IN_SESSION_MAX
                    + " watches: close some, or watch a prefix");
        }
        final long id = lastId.incrementAndGet();
        loop.run(() -> {
            byId.put(id, watch);
            register(id);
        });
        return () -> loop.run(() -> remove(id));
    }

    private void register(final long id) {
        final Watch watch = byId.get(id);
        final Session session = attachment.session();
        if (watch == null || session == null || !registering.add(id)) {
            return;
        }
        final String at = session.id;
        call((now, timeoutMs) -> watch.request.toCall(now.id, id), answer -> {
            registering.remove(id);
            if (!session.equals(attachment.session()) || !at.equals(session.id)) {
                register(id);
            } else if (!(answer instanceof Answer.Done)) {
                loop.after(RETRY_AFTER, () -> register(id));
            }
            // So a watch for which the node has no room still reads its entries each second.
            watch.follower.onChanged();
        });
    }

    private void call(final Lane.Draft draft, final Consumer<Answer> onAnswer) {
        final var terms = new Terms(loop.nowNs() + Limits.WAIT_MAX.toNanos(), false);
        final var _ =
                lane.add(Lane.Kind.REPEATABLE, 0, terms, draft).thenAccept(result -> onAnswer.accept(result.answer()));
    }

    private void remove(final long id) {
        if (byId.remove(id) != null) {
            room.release();
            unregister(id);
        }
    }

    private void unregister(final long id) {
        call((session, timeoutMs) -> new SessionCall.Unwatch(session.id, id), answer -> {});
    }

    void removeAllOf(final StateCalls owner) {
        byId.keySet().stream()
                .filter(id -> byId.get(id).owner.equals(owner))
                .toList()
                .forEach(this::remove);
    }

    void onOpened() {
        byId.keySet().forEach(this::register);
        lane.send();
    }

    /** Comes before {@link #onStatus}, and also from a node that is leaving. */
    void onQuiet(final List<Answer.Quiet> times) {
        for (final Answer.Quiet time : times) {
            Optional.ofNullable(byId.get(time.id())).ifPresent(watch -> watch.follower.onQuiet(time));
        }
    }

    void onStatus(final Answer.Status status, final boolean isAfterGap) {
        if (isAfterGap) {
            byId.values().forEach(watch -> watch.follower.onChanged());
        }
        for (final Answer.Changed changed : status.changes()) {
            final Watch watch = byId.get(changed.id());
            if (watch == null) {
                unregister(changed.id());
            } else {
                watch.follower.onChanged();
            }
        }
        lane.send();
    }
}
