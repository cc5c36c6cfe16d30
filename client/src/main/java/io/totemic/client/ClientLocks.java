/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Deadline;
import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Limits;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.ThreadLocks;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The requests of a client for locks. When the client moves to another node, holders lose their locks, and those that
 * wait ask again there. Part of the loop, except for the methods that make a request.
 */
final class ClientLocks extends ThreadLocks {
    /** How long a request waits for a node, however short its own timeout is. */
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(5);

    /** A node that has the request ends it itself, but later if its table is starting. */
    private static final Duration START_OF_TABLE = Duration.ofSeconds(20);

    /** A free lock is granted within this time. Later grants come with a heartbeat. */
    private static final long GRANT_WAIT_MS = 50;

    private static final Duration TIMEOUT_MAX = Duration.ofDays(200);

    private final Loop loop;
    private final Attachment attachment;
    private final Map<Long, LeasedLock> byId = new LinkedHashMap<>();
    private final Set<LeasedLock> waiting = new LinkedHashSet<>();
    private final Set<Long> releasing = new HashSet<>();

    // Those of the current session. A release must not wait behind a request for the same lock.
    private Lane requests;
    private Lane releases;

    private long lastId;
    private boolean isClosed;

    ClientLocks(final Loop loop, final Attachment attachment) {
        this.loop = loop;
        this.attachment = attachment;
    }

    LeasedLock request(final LeasedLock.Wish wish) {
        final LeasedLock lock = new LeasedLock(loop, this, wish);
        loop.run(() -> admit(lock));
        return lock;
    }

    @Override
    protected Outcome await(final String key, final Mode mode, final Duration timeout) {
        return request(new LeasedLock.Wish(key, null, mode, timeout)).outcome.join();
    }

    @Override
    protected Outcome awaitInterruptibly(final String key, final Mode mode, final Duration timeout)
            throws InterruptedException {
        final LeasedLock lock = request(new LeasedLock.Wish(key, null, mode, timeout));
        try {
            Deadline.NEVER.await(lock.outcome);
        } catch (final InterruptedException e) {
            lock.release();
            throw e;
        }
        return lock.outcome.join();
    }

    private void admit(final LeasedLock lock) {
        if (isClosed) {
            refuseForGood(lock, TotemicClient.CLOSED);
            return;
        }
        if (Math.max(byId.size(), waiting.size()) >= Limits.LOCKS_IN_SESSION_MAX) {
            refuse(
                    lock,
                    LockTable.Reason.FULL,
                    "a client can hold or request at most " + Limits.LOCKS_IN_SESSION_MAX + " locks");
            return;
        }
        waiting.add(lock);
        timeLeftMs(lock)
                .ifPresent(ms -> lock.cancelTimer =
                        loop.after(Duration.ofMillis(Math.max(ms, ANSWERED_WITHIN.toMillis())), () -> onOverdue(lock)));
        begin(lock);
    }

    /** Empty for an unlimited wait. */
    private Optional<Long> timeLeftMs(final LeasedLock lock) {
        return Optional.ofNullable(lock.wish.timeout())
                .filter(timeout -> timeout.compareTo(TIMEOUT_MAX) < 0)
                .map(timeout -> Math.max(
                        0, timeout.toMillis() - TimeUnit.NANOSECONDS.toMillis(loop.nowNs() - lock.requestedNs)));
    }

    private void onOverdue(final LeasedLock lock) {
        final Runnable end = () -> refuse(
                lock,
                LockTable.Reason.NOT_SERVING,
                attachment.session() == null ? attachment.obstacles() : "the node has not answered in time");
        if (lock.isAccepted && attachment.isServing()) {
            lock.cancelTimer = loop.after(START_OF_TABLE, end);
        } else {
            end.run();
        }
    }

    /** Asks the current node under a new id, so that no answer to an earlier attempt counts. */
    private void begin(final LeasedLock lock) {
        if (waiting.contains(lock) && lock.session == null && attachment.session() != null) {
            lock.session = attachment.session();
            lock.id = ++lastId;
            byId.put(lock.id, lock);
            final long id = lock.id;
            final LeasedLock.Wish wish = lock.wish;
            call(
                    requests,
                    (session, timeoutMs) -> new Call.Acquire(
                            session.id,
                            id,
                            wish.key(),
                            wish.election(),
                            wish.mode() == Mode.SHARED,
                            timeLeftMs(lock).orElse(null),
                            waiting.size() == 1 ? GRANT_WAIT_MS : 0),
                    result -> onAcquired(id, result));
        }
    }

    private void call(final Lane lane, final Lane.Draft draft, final Consumer<Lane.Result> onResult) {
        final var terms = new Terms(loop.nowNs() + ANSWERED_WITHIN.toNanos(), true);
        final var unused = lane.add(Lane.Kind.REPEATABLE, 0, terms, draft)
                .thenAccept(result -> loop.run(() -> onResult.accept(result)));
    }

    private void onAcquired(final long id, final Lane.Result result) {
        final LeasedLock lock = byId.get(id);
        if (result.answer() instanceof Answer.Lock status) {
            onLock(status, result.sentNs());
        } else if (lock != null && !lock.wasGranted() && result.answer() instanceof Answer.NotDone notDone) {
            switch (notDone.reason()) {
                case REFUSED -> refuseForGood(lock, notDone.explanation());
                case FULL -> refuse(lock, LockTable.Reason.FULL, notDone.explanation());
                default -> askAgain(lock, notDone.explanation());
            }
        }
    }

    private void onLock(final Answer.Lock status, final long sentNs) {
        final LeasedLock lock = byId.get(status.id());
        if (lock == null) {
            // A request that was given up may reach the node after its release.
            if (attachment.session() != null) {
                sendRelease(status.id(), () -> {});
            }
            return;
        }
        lock.isAccepted = true;
        if (status.state() == Answer.LockState.GRANTED) {
            lock.onLease(status, sentNs);
            if (lock.wasGranted() && waiting.remove(lock)) {
                lock.session.addUser();
                lock.outcome.complete(new Granted(lock));
            }
        } else if (status.state() != Answer.LockState.WAITING) {
            onEnded(lock, status);
        }
    }

    private void onEnded(final LeasedLock lock, final Answer.Lock status) {
        if (lock.wasGranted()) {
            lock.revoke();
        } else if (status.state() == Answer.LockState.BUSY) {
            refuse(lock, LockTable.Reason.BUSY, status.explanation());
        } else if (status.state() == Answer.LockState.FULL) {
            refuse(lock, LockTable.Reason.FULL, status.explanation());
        } else {
            askAgain(lock, status.explanation());
        }
    }

    private void askAgain(final LeasedLock lock, final String why) {
        if (timeLeftMs(lock).orElse(1L) == 0) {
            refuse(
                    lock,
                    LockTable.Reason.NOT_SERVING,
                    Objects.requireNonNullElse(why, "the node has lost the request"));
        } else {
            withdraw(lock, () -> {});
            loop.after(Attachment.PAUSE, () -> begin(lock));
        }
    }

    private void refuse(final LeasedLock lock, final LockTable.Reason reason, final String why) {
        lock.refusal = lock.outcome.isDone() ? lock.refusal : reason;
        end(lock, new Refused(why, false));
    }

    private void refuseForGood(final LeasedLock lock, final String why) {
        end(lock, new Refused(why, true));
    }

    private void end(final LeasedLock lock, final Refused refusal) {
        waiting.remove(lock);
        lock.cancelTimer.run();
        withdraw(lock, () -> lock.over.complete(null));
        lock.outcome.complete(refusal);
    }

    void release(final LeasedLock lock) {
        // The grant may have come after the application gave up.
        loop.heldLocks.remove(lock);
        final Session session = lock.session;
        refuse(lock, LockTable.Reason.NOT_SERVING, "the request was withdrawn");
        if (lock.wasGranted()) {
            final var unused = lock.over.thenRun(() -> lock.onReleased(session.equals(attachment.session())));
            session.removeUser();
        }
    }

    private void withdraw(final LeasedLock lock, final Runnable onDone) {
        final Session session = lock.session;
        byId.remove(lock.id);
        lock.session = null;
        lock.isAccepted = false;
        if (session != null && session.equals(attachment.session())) {
            sendRelease(lock.id, onDone);
            return;
        }
        if (session != null) {
            tellFormerNode(session, lock.id);
        }
        onDone.run();
    }

    private void sendRelease(final long id, final Runnable onDone) {
        if (releasing.add(id)) {
            call(releases, (session, timeoutMs) -> new Call.Release(session.id, id), result -> {
                releasing.remove(id);
                onDone.run();
            });
        }
    }

    /** A few locks pass on earlier by this. All others do when the session is closed or runs out. */
    private static void tellFormerNode(final Session session, final long id) {
        if (session.hasRoom()) {
            session.send(List.of(new Call.Release(session.id, id)), Attachment.GRACE, response -> {});
        }
    }

    void downgrade(final LeasedLock lock, final Runnable onDone) {
        if (!byId.containsKey(lock.id)) {
            onDone.run();
            return;
        }
        call(releases, (session, timeoutMs) -> new Call.Downgrade(session.id, lock.id), result -> {
            if (result.answer() instanceof Answer.Lock status) {
                onLock(status, result.sentNs());
            }
            onDone.run();
        });
    }

    void onOpened() {
        requests = new Lane(loop, attachment);
        releases = new Lane(loop, attachment);
        waiting.forEach(this::begin);
    }

    void onStatus(final Answer.Status status, final long sentNs) {
        status.locks().forEach(lock -> onLock(lock, sentNs));
        requests.send();
        releases.send();
    }

    void onLeft() {
        for (final LeasedLock lock : List.copyOf(byId.values())) {
            if (lock.wasGranted()) {
                lock.revoke();
            } else {
                withdraw(lock, () -> {});
            }
        }
        byId.clear();
        requests.abort("the client has left its node");
        releases.abort("the client has left its node");
    }

    void close() {
        isClosed = true;
        List.copyOf(waiting).forEach(lock -> refuseForGood(lock, TotemicClient.CLOSED));
        byId.values().forEach(LeasedLock::onClosing);
        byId.values().forEach(LeasedLock::revoke);
    }
}
