/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.lock.engine.TableCalls;
import io.totemic.map.EncodedKey;
import io.totemic.map.Reason;
import io.totemic.map.data.Bytes;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.HostedSessions;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** What a node holds for one client, and the calls of that client that wait for news. Part of the actor. */
final class ClientSession {
    /** Beyond this, a watcher is told that any entry may have changed. */
    private static final int NOTED_BYTES_MAX = 16 * 1024;

    private static final int NOTE_BYTES = 48;

    /** A call that is answered when its condition holds, or its time is over. */
    private record Parked(Question question, long untilNs, BooleanSupplier isReady, LongFunction<Answer> answerAt) {}

    /** What a heartbeat tells the client about its node. {@code unserved} has the groups that do not serve there. */
    record NodeCondition(boolean isServing, boolean isLeaving, boolean isOverloaded, Set<String> unserved) {}

    private record Heartbeat(Question question, long arrivedNs, long untilNs) {}

    final String id;
    final SessionOwner owner;

    /** This session as the types know it. Its news lead to {@link #review}. */
    final ClientRequests.Session ofTypes;

    /** Empty if the session ends with this node. */
    final Optional<Visits> visits;

    /** Whether the client is asked to move, because the node is going to leave. */
    boolean isDismissed;

    private final Duration timeout;
    private final Watches allWatches;
    private final Map<Long, SessionLock> locks = new LinkedHashMap<>();
    private final Map<Long, Watches.Watch> watches = new LinkedHashMap<>();

    /** The changed keys of each watch that has changes; none if any key may have changed. */
    private final Map<Long, Set<Bytes>> changes = new LinkedHashMap<>();

    private final QuietTimes quietTimes;
    private final Inboxes inboxes;
    private final List<Parked> parked = new ArrayList<>();
    private Heartbeat heartbeat;
    private boolean isToldServing = true;
    private boolean hasLostState;
    private long lastStatus;
    private long notedBytes;
    private long activeAtNs;
    private final long openedAtNs;
    private String address = "";
    private boolean isRevoked;
    private boolean isToldToMove;

    ClientSession(
            final String id,
            final Rights rights,
            final ClientRequests.Session ofTypes,
            final Optional<Visit.Identity> lasting,
            final Watches allWatches,
            final Collection<ClientRequests> types,
            final long nowNs) {
        this.id = id;
        owner = new SessionOwner(rights);
        this.ofTypes = ofTypes;
        visits = lasting.map(identity -> new Visits(identity, ofTypes.onNews()));
        timeout = lasting.map(Visit.Identity::timeout).orElse(Limits.SESSION_TIMEOUT);
        this.allWatches = allWatches;
        quietTimes = new QuietTimes(allWatches, nowNs);
        inboxes = new Inboxes(types, ofTypes);
        activeAtNs = nowNs;
        openedAtNs = nowNs;
    }

    /** Null waits as long as a node allows. A session must not run out while its heartbeat waits. */
    private long waitNs(final Long waitMs) {
        final long mostMs = Math.min(Limits.WAIT_MAX.toMillis(), timeout.toMillis() / 2);
        return TimeUnit.MILLISECONDS.toNanos(waitMs == null ? mostMs : Math.max(0, Math.min(waitMs, mostMs)));
    }

    void onHeartbeat(final Question question, final SessionCall.Heartbeat call, final long nowNs) {
        if (heartbeat != null) {
            heartbeat.question.refuse(Refusal.HEARTBEAT_REPLACED, "a later heartbeat has replaced this one");
        }
        address = address.isEmpty() ? question.address().get() : address;
        inboxes.onHeartbeat(call, nowNs);
        heartbeat = new Heartbeat(question, nowNs, nowNs + waitNs(call.waitMs()));
        activeAtNs = nowNs;
    }

    void onAcquire(final Question question, final LockCall.Acquire call, final TableCalls table, final long arrivedNs) {
        if (!locks.containsKey(call.id()) && locks.size() >= Limits.LOCKS_IN_SESSION_MAX) {
            question.refuse(
                    Refusal.TOO_MANY_LOCKS,
                    "a session can hold or request at most " + Limits.LOCKS_IN_SESSION_MAX + " locks");
            return;
        }
        final Optional<ProxyLock.OfGuest> guest = visits.flatMap(all -> all.find(call.table()))
                .map(visit -> new ProxyLock.OfGuest(visit, call.id(), false));
        final SessionLock lock =
                locks.computeIfAbsent(call.id(), absent -> new SessionLock(call, table, guest, ofTypes.onNews()));
        if (!lock.isRepeatedBy(call)) {
            question.refuse(Refusal.ID_IN_USE, "id " + call.id() + " is in use for another lock: choose a new one");
            return;
        }
        final long untilNs = arrivedNs + waitNs(call.waitMs());
        parked.add(new Parked(
                question,
                untilNs,
                () -> lock.state() != Answer.LockState.WAITING,
                nowNs -> lock.report(arrivedNs, nowNs)));
    }

    /** Takes over a request that the client has made on an earlier node. */
    void keep(final SessionCall.KeptLock kept, final TableCalls table, final Visit visit) {
        final var guest = Optional.of(new ProxyLock.OfGuest(visit, kept.id(), kept.held()));
        locks.computeIfAbsent(kept.id(), absent -> new SessionLock(kept.toCall(id), table, guest, ofTypes.onNews()));
    }

    Answer onPublish(final LockCall.PublishValue call) {
        final SessionLock lock = locks.get(call.id());
        if (lock == null || lock.call.election() == null) {
            return Refusal.NO_SUCH_ID.because("the session stands in no election with id " + call.id());
        }
        if (lock.state() != Answer.LockState.GRANTED) {
            return new Answer.NotDone(Reason.NOT_READY, "the request does not lead on this node yet");
        }
        lock.proxy.publish(call.value());
        return new Answer.Done();
    }

    void onRelease(final Question question, final long lockId, final long nowNs) {
        final SessionLock lock = locks.remove(lockId);
        if (lock == null) {
            question.answer(new Answer.Done());
        } else {
            park(question, lock.proxy.release(), atNs -> new Answer.Done(), nowNs);
        }
    }

    void onDowngrade(final Question question, final long lockId, final long nowNs) {
        final SessionLock lock = locks.get(lockId);
        if (lock == null || lock.call.election() != null) {
            question.refuse(Refusal.NO_SUCH_ID, "the session has no lock with id " + lockId);
        } else if (visits.isPresent() && lock.state() == Answer.LockState.WAITING) {
            question.refuse(Reason.NOT_READY, "the lock is not granted on this node yet");
        } else {
            park(question, lock.proxy.downgrade(), atNs -> lock.report(nowNs, atNs), nowNs);
        }
    }

    private void park(
            final Question question,
            final CompletableFuture<?> until,
            final LongFunction<Answer> answerAt,
            final long nowNs) {
        parked.add(new Parked(question, nowNs + Limits.WAIT_MAX.toNanos(), until::isDone, answerAt));
        final var _ = until.thenRun(ofTypes.onNews());
    }

    void onWaiting(final Question question, final ClientRequests.Waiting call, final long nowNs) {
        if (call.isReady().getAsBoolean()) {
            question.answer(call.answer().get());
        } else {
            parked.add(new Parked(
                    question,
                    nowNs + waitNs(call.waitMs()),
                    call.isReady(),
                    atNs -> call.answer().get()));
        }
    }

    Answer onWatch(final Watches.Watch watch) {
        if (watch.equals(watches.get(watch.id()))) {
            return new Answer.Done();
        }
        onUnwatch(watch.id());
        if (watches.size() >= Limits.WATCHES_IN_SESSION_MAX) {
            return Refusal.TOO_MANY_WATCHES.because("a client can have at most " + Limits.WATCHES_IN_SESSION_MAX
                    + " watches: watch a prefix instead of its keys");
        }
        if (!allWatches.add(watch)) {
            return Refusal.TOO_MANY_WATCHES.because("the node has no room for another watch of its clients:"
                    + " watch a prefix instead of its keys, or add a node");
        }
        watches.put(watch.id(), watch);
        quietTimes.add(watch);
        return new Answer.Done();
    }

    void onUnwatch(final long watchId) {
        final Watches.Watch watch = watches.remove(watchId);
        if (watch != null) {
            quietTimes.remove(watch);
            allWatches.remove(watch);
        }
        changes.remove(watchId);
    }

    /** The key has changed by the time of this place. It is null if any key may have. */
    void onChanged(final Watches.Watch watch, final Bytes key, final Place now) {
        final long watchId = watch.id();
        quietTimes.onChanged(watch, now);
        if (key == null
                || notedBytes + key.length() > NOTED_BYTES_MAX
                || Set.of().equals(changes.get(watchId))) {
            changes.put(watchId, Set.of());
        } else if (changes.computeIfAbsent(watchId, absent -> new TreeSet<>()).add(key)) {
            notedBytes += NOTE_BYTES + key.length();
        }
    }

    boolean hasChanges() {
        return !changes.isEmpty();
    }

    /** Whether the client is looking for its next node. A dead client must not hold up the others. */
    boolean isMoving(final long nowNs) {
        return isDismissed && nowNs - activeAtNs < Limits.WAIT_MAX.toNanos();
    }

    /** Whether the node serves this dismissed session until it has moved. Only its states can tell when it has. */
    boolean isDraining() {
        return isDismissed && visits.filter(all -> !all.states().isEmpty()).isPresent();
    }

    /** Answers the calls that need not wait any longer. Each answer that may carry a lease prolongs the session. */
    void review(final NodeCondition node, final long nowNs) {
        final Optional<String> end = endedBecause();
        if (end.isPresent()) {
            answerAll(new Answer.SessionEnded(end.get()));
            return;
        }
        for (final Parked call : parked) {
            if (node.isLeaving || nowNs - call.untilNs >= 0 || call.isReady.getAsBoolean()) {
                call.question.answer(call.answerAt.apply(nowNs));
                activeAtNs = call.question.call() instanceof Call.ToType ? activeAtNs : nowNs;
            }
        }
        parked.removeIf(call -> call.question.isAnswered());
        if (heartbeat != null
                && (inboxes.takeAlarms()
                        || node.isLeaving
                        || isDismissed != isToldToMove
                        || nowNs - heartbeat.untilNs >= 0
                        || hasLostState
                        || (visits.isPresent() && node.isServing != isToldServing)
                        || hasChanges()
                        || locks.values().stream().anyMatch(lock -> lock.hasNews(nowNs)))) {
            heartbeat.question.answer(new Answer.Status(
                    ++lastStatus,
                    node.isServing,
                    node.isLeaving || isDismissed,
                    locks.values().stream()
                            .map(lock -> lock.report(heartbeat.arrivedNs, nowNs))
                            .toList(),
                    takeChanges(),
                    quietTimes.take(node.isLeaving || isDismissed, nowNs),
                    visits.map(all -> statesIn(node.unserved, all))
                            .filter(all -> !all.isEmpty())
                            .orElse(null),
                    visits.map(all -> List.copyOf(all.lost()))
                            .filter(all -> !all.isEmpty())
                            .orElse(null),
                    inboxes.due(),
                    node.isOverloaded ? Boolean.TRUE : null,
                    (isDraining() && !node.isLeaving) ? Boolean.TRUE : null));
            heartbeat = null;
            isToldServing = node.isServing;
            isToldToMove = isDismissed;
            hasLostState = false;
            activeAtNs = nowNs;
        }
    }

    /** Returns whether this node should let the session go, because it goes on elsewhere, or must. */
    boolean reviewVisits() {
        if (visits.isEmpty()) {
            return false;
        }
        hasLostState |= visits.get().review(this::uses);
        return visits.get().isDisplaced() && endedBecause().isEmpty();
    }

    private List<StateName> statesIn(final Set<String> groups, final Visits all) {
        return groups.isEmpty()
                ? List.of()
                : Stream.concat(all.states().stream(), watches.values().stream().map(Watches.Watch::state))
                        .filter(state -> groups.contains(state.group()))
                        .distinct()
                        .toList();
    }

    private List<Answer.Changed> takeChanges() {
        final List<Answer.Changed> taken = new ArrayList<>();
        changes.forEach((watchId, keys) -> taken.add(new Answer.Changed(
                watchId, keys.stream().map(EncodedKey::exactly).toList())));
        changes.clear();
        notedBytes = 0;
        return taken;
    }

    boolean hasRunOut(final long nowNs) {
        return (parked.isEmpty() || visits.isPresent()) && nowNs - activeAtNs >= timeout.toNanos();
    }

    /** What operators know the session by. It does not allow anybody to use the session. */
    long key() {
        return visits.map(all -> all.identity.key()).orElse(ofTypes.number());
    }

    /** The session gets no more leases, and so runs out. */
    void revoke() {
        isRevoked = true;
    }

    /** Why the session serves no more calls; empty if it lasts. */
    Optional<String> endedBecause() {
        return isRevoked ? Optional.of(Visits.REVOKED) : visits.flatMap(Visits::endedBecause);
    }

    HostedSessions.Session view(final NodeId node, final long nowNs) {
        return new HostedSessions.Session(
                key(),
                node,
                visits.map(all -> all.identity.name()),
                timeout,
                address,
                Duration.ofNanos(nowNs - openedAtNs),
                Duration.ofNanos(nowNs - activeAtNs),
                locks.size(),
                endedBecause().isPresent());
    }

    Duration timeout() {
        return timeout;
    }

    /** Whether the client may still believe that it holds a lock which is lost. */
    boolean hasUntoldLoss() {
        return visits.isEmpty() && locks.values().stream().anyMatch(SessionLock::isLostUntold);
    }

    int locks() {
        return locks.size();
    }

    /** Whether a lock of this session is in one of these groups. */
    boolean dependsOnAny(final Set<String> groups) {
        return locks.values().stream()
                .anyMatch(lock -> groups.contains(lock.call.table().group()));
    }

    boolean uses(final OpenState table) {
        return locks.values().stream().anyMatch(lock -> lock.table.equals(table));
    }

    /** Unless the client has moved, it has closed the session, or all its leases are over. */
    void end(final Visit.Ending how) {
        if (visits.isPresent()) {
            visits.get().end(how);
        } else {
            locks.values().forEach(lock -> {
                final var _ = lock.proxy.release();
            });
        }
        watches.values().forEach(allWatches::remove);
        answerAll(Answer.SessionEnded.HERE);
    }

    private void answerAll(final Answer answer) {
        parked.forEach(call -> call.question.answer(answer));
        parked.clear();
        if (heartbeat != null) {
            heartbeat.question.answer(answer);
            heartbeat = null;
        }
    }
}
