/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.NamePrefix;
import io.totemic.async.Deadline;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.ThreadLocks;
import io.totemic.map.Reason;
import java.time.Duration;
import java.util.ArrayList;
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
 * The requests of a client for locks. They move with the session. When a session ends, holders lose their locks,
 * and those that wait ask again in the next one. Part of the loop, except for the methods that make a request.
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

    // Those of the current node. A release must not wait behind a request for the same lock.
    private Lane requests;
    private Lane releases;

    private final LeaseGaps gaps = new LeaseGaps();
    private long lastId;
    private boolean isClosed;

    ClientLocks(final Loop loop, final Attachment attachment, final NamePrefix prefix) {
        super(prefix, true);
        this.loop = loop;
        this.attachment = attachment;
        requests = new Lane(loop, attachment);
        releases = new Lane(loop, attachment);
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
            refuseAsClosed(lock);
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
                attachment.isServing() ? "the node has not answered in time" : attachment.obstacles());
        if (lock.isAccepted && attachment.session() != null) {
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
            acquire(lock);
        }
    }

    private void acquire(final LeasedLock lock) {
        final long id = lock.id;
        final LeasedLock.Wish wish = lock.wish;
        final Lane lane = requests;
        call(
                requests,
                (session, timeoutMs) -> new LockCall.Acquire(
                        session.id,
                        id,
                        wish.key(),
                        wish.election(),
                        wish.mode() == Mode.SHARED,
                        timeLeftMs(lock).orElse(null),
                        waiting.size() == 1 ? GRANT_WAIT_MS : 0),
                result -> {
                    if (lane.equals(requests)) {
                        onAcquired(id, result);
                    }
                });
    }

    private void call(final Lane lane, final Lane.Draft draft, final Consumer<Lane.Result> onResult) {
        final var terms = new Terms(loop.nowNs() + ANSWERED_WITHIN.toNanos(), true);
        final var _ = lane.add(Lane.Kind.REPEATABLE, 0, terms, draft)
                .thenAccept(result -> loop.run(() -> onResult.accept(result)));
    }

    private void onAcquired(final long id, final Lane.Result result) {
        final LeasedLock lock = byId.get(id);
        if (result.answer() instanceof Answer.Lock status) {
            onLock(status, result.sentNs());
        } else if (lock != null && !lock.isAccepted && result.answer() instanceof Answer.NotDone notDone) {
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
            noteLease(lock, status, sentNs);
            if (lock.wasGranted() && waiting.remove(lock)) {
                lock.session.addUser();
                lock.outcome.complete(new Granted(lock));
            }
        } else if (status.state() != Answer.LockState.WAITING) {
            onEnded(lock, status);
        } else if (lock.wasGranted()) {
            gaps.clear();
        }
    }

    private void noteLease(final LeasedLock lock, final Answer.Lock status, final long sentNs) {
        if (status.leaseMs() == 0) {
            gaps.clear();
        } else if (lock.grant() != 0) {
            gaps.onLease(loop.nowNs());
        } else if (!lock.isLost()) {
            gaps.onLateLease(sentNs, loop.nowNs(), lock.session.timeout);
            giveUpIfHopeless();
        }
    }

    /** The lease of a lock has ended at this time. */
    void onLeaseOver(final long atNs) {
        if (attachment.session() != null) {
            gaps.onGap(atNs, attachment.session().timeout);
            giveUpIfHopeless();
        }
    }

    private void giveUpIfHopeless() {
        final Session session = attachment.session();
        if (gaps.isHopeless(loop.nowNs(), session.timeout)) {
            loop.run(() -> {
                if (session.equals(attachment.session())) {
                    attachment.giveUp(
                            "this client cannot keep its leases, because its network is slow or it keeps pausing");
                }
            });
        }
    }

    void onClusterFault() {
        gaps.clear();
    }

    String whyUnleased() {
        return attachment.whyUnleased();
    }

    private void onEnded(final LeasedLock lock, final Answer.Lock status) {
        if (lock.wasGranted()) {
            lock.revoke("the lock has passed on");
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

    private void refuseAsClosed(final LeasedLock lock) {
        lock.refusal = LockTable.Reason.NOT_SERVING;
        refuseForGood(lock, TotemicClient.CLOSED);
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
        final Runnable withdrawal = () -> refuse(lock, LockTable.Reason.NOT_SERVING, "the request was withdrawn");
        if (!lock.wasGranted()) {
            withdrawal.run();
            return;
        }
        final Session session = lock.session;
        lock.afterWrites(() -> {
            lock.onReleasing();
            withdrawal.run();
            session.removeUser();
        });
    }

    private void withdraw(final LeasedLock lock, final Runnable onDone) {
        final Session session = lock.session;
        byId.remove(lock.id);
        lock.session = null;
        lock.isAccepted = false;
        if (session != null && session.equals(attachment.session())) {
            // If a move interrupts the release, the next node releases the lock, because the client does not list it.
            sendRelease(lock.id, onDone);
            return;
        }
        // The node would go on with the open writes after a release. The end of the session stops them first.
        if (session != null && !lock.hasOpenWrites()) {
            tellFormerNode(session, lock.id);
        }
        onDone.run();
    }

    private void sendRelease(final long id, final Runnable onDone) {
        if (releasing.add(id)) {
            call(releases, (session, timeoutMs) -> new LockCall.Release(session.id, id), result -> {
                releasing.remove(id);
                onDone.run();
            });
        }
    }

    /** A few locks pass on earlier by this. All others do when the session is closed or runs out. */
    private static void tellFormerNode(final Session session, final long id) {
        if (session.hasRoom()) {
            session.send(List.of(new LockCall.Release(session.id, id)), Attachment.GRACE, response -> {});
        }
    }

    void downgrade(final LeasedLock lock, final Runnable onDone) {
        if (!byId.containsKey(lock.id)) {
            onDone.run();
            return;
        }
        final Lane lane = releases;
        call(lane, (session, timeoutMs) -> new LockCall.Downgrade(session.id, lock.id), result -> {
            if (!lane.equals(releases)) {
                downgrade(lock, onDone);
                return;
            }
            if (result.answer() instanceof Answer.Lock status) {
                onLock(status, result.sentNs());
            }
            onDone.run();
        });
    }

    /** Each node is told, because the last one may have ended before the replicas had the value. */
    void publish(final LeasedLock lock, final String value) {
        lock.value = value;
        if (lock.equals(byId.get(lock.id)) && !lock.isLost()) {
            final Lane lane = releases;
            call(lane, (session, timeoutMs) -> new LockCall.PublishValue(session.id, lock.id, lock.value), result -> {
                if (lane.equals(releases) && result.answer() instanceof Answer.NotDone notDone) {
                    if (notDone.reason() == Reason.REFUSED) {
                        Loop.LOG.warn(
                                "The leader of {} cannot publish its value: {}", lock.key(), notDone.explanation());
                    } else {
                        publish(lock, lock.value);
                    }
                }
            });
        }
    }

    /**
     * The requests that the next node is to take over. It releases all others. No answer of the last node counts any
     * more, since a lease from there could outlast the timeout that the next node counts from this move.
     */
    List<SessionCall.KeptLock> onMoving() {
        replaceLanes("the client has moved");
        final List<SessionCall.KeptLock> kept = new ArrayList<>();
        for (final LeasedLock lock : List.copyOf(byId.values())) {
            final LeasedLock.Wish wish = lock.wish;
            if (lock.session.attachmentTo(lock.table()) != 0) {
                kept.add(new SessionCall.KeptLock(
                        lock.id,
                        wish.key(),
                        wish.election(),
                        wish.mode() == Mode.SHARED,
                        timeLeftMs(lock).orElse(null),
                        lock.wasGranted()));
            }
            if (!lock.isAccepted) {
                acquire(lock);
            } else if (lock.value != null) {
                publish(lock, lock.value);
            }
        }
        return kept;
    }

    private void replaceLanes(final String why) {
        final List<Lane> old = List.of(requests, releases);
        requests = new Lane(loop, attachment);
        releases = new Lane(loop, attachment);
        old.forEach(lane -> lane.abort(why));
    }

    void onResumed() {
        requests.send();
        releases.send();
    }

    /** The table has nothing of the session any more. */
    void onLost(final StateName table, final String why) {
        for (final LeasedLock lock : List.copyOf(byId.values())) {
            if (lock.table().equals(table) && lock.wasGranted()) {
                byId.remove(lock.id);
                lock.revoke(why);
            } else if (lock.table().equals(table)) {
                askAgain(lock, why);
            }
        }
    }

    void onOpened() {
        gaps.clear();
        waiting.forEach(this::begin);
    }

    void onStatus(final Answer.Status status, final long sentNs) {
        status.locks().forEach(lock -> onLock(lock, sentNs));
        requests.send();
        releases.send();
    }

    void onLeft(final String why) {
        for (final LeasedLock lock : List.copyOf(byId.values())) {
            if (lock.wasGranted()) {
                lock.revoke(why);
            } else {
                withdraw(lock, () -> {});
            }
        }
        byId.clear();
        replaceLanes("the client has left its node");
    }

    void close() {
        isClosed = true;
        List.copyOf(waiting).forEach(this::refuseAsClosed);
        byId.values().forEach(lock -> lock.retire(TotemicClient.CLOSED));
    }
}
