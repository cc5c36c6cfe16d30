/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * All locks of a table that somebody holds or waits for. The same at all replicas. Immutable.
 *
 * <p>If a node is lost, its locks pass to those that wait for them, but the table remembers which ones these were until
 * a node says that nobody can still act as their holder. All other locks are granted meanwhile.
 */
public final class TableState {

    /** Maximum size of a table, so that it can be sent to other nodes: 64 MiB. */
    public static final long BYTES_MAX = 64L * 1024 * 1024;

    /** What a request takes when the table is sent, without its key. */
    static final int WISH_BYTES = 2 * Integer.BYTES + Long.BYTES + 1;

    /** What a lock takes when the table is sent, without its key and its requests. */
    static final int QUEUE_BYTES = 4 * Long.BYTES + 1 + 2 * Integer.BYTES;

    /** About the memory that a lock needs, without its key and its requests. */
    private static final int QUEUE_HEAP_BYTES = 400;

    /** About the memory that a request needs on the node of its owner. */
    private static final int WISH_HEAP_BYTES = 1_100;

    /** The table without locks, before its first life. */
    public static final TableState EMPTY =
            new TableState(TreePMap.empty(), Weight.NONE, 0, Place.NONE, 0, LastChanges.UNKNOWN, Place.NONE);

    /** What became of a request. */
    public enum Outcome {
        /** The owner holds the lock, or waits for it. */
        QUEUED,
        /** Refused, since others hold the lock or wait for it, and the owner does not want to wait. */
        BUSY,
        /** Refused, since the table has reached its maximum size. */
        FULL,
        /** The lock was released, or the request withdrawn. */
        GONE,
        /** Refused, since the lock is free, but the table has just begun, and the owner does not want to wait. */
        STARTING
    }

    /** The table after a change, and what became of the request. */
    public record Changed(TableState state, Outcome outcome) {}

    private record Weight(long bytes, long heapBytes) {
        private static final Weight NONE = new Weight(0, 0);
    }

    private final TreePMap<String, LockQueue> queues;
    private final Weight weight;
    private final long life;
    private final Place pastUntil;
    private final int contested;
    private final LastChanges recent;
    private final Place clientLostAt;

    private TableState(
            final TreePMap<String, LockQueue> queues,
            final Weight weight,
            final long life,
            final Place pastUntil,
            final int contested,
            final LastChanges recent,
            final Place clientLostAt) {
        this.queues = queues;
        this.weight = weight;
        this.life = life;
        this.pastUntil = pastUntil;
        this.contested = contested;
        this.recent = recent;
        this.clientLostAt = clientLostAt;
    }

    /** Number of locks that somebody holds or has lost. */
    public int size() {
        return queues.size();
    }

    /** Size of the table when it is sent to another node. */
    public long bytes() {
        return weight.bytes;
    }

    /** About the memory that the table needs on a node that has made all its requests. */
    public long heapBytes() {
        return weight.heapBytes;
    }

    /** The most by which a request for this lock adds to {@link #heapBytes}. */
    public static long heapBytesOfRequest(final String key) {
        return QUEUE_HEAP_BYTES + 2L * key.length() + WISH_HEAP_BYTES;
    }

    /** The number of the life in which the table was last changed by an agreement of the replicas. */
    long life() {
        return life;
    }

    /** Until when anybody may have been granted any lock in an earlier life; {@link Place#NONE} if that is over. */
    public Place pastUntil() {
        return pastUntil;
    }

    /** The nodes of the owners that hold this lock, in the order of their requests. */
    public List<NodeId> holders(final String key) {
        return queue(key)
                .line()
                .holderStream()
                .map(owner -> owner.replica().node())
                .toList();
    }

    /** The nodes of the owners that wait for this lock, in the order of their requests. */
    public List<NodeId> waiters(final String key) {
        final WaitingLine line = queue(key).line();
        return line.stream()
                .skip(line.holders())
                .map(wish -> wish.owner().replica().node())
                .toList();
    }

    /** The nodes of the holders of this lock, followed by those of the owners that wait. */
    public List<NodeId> line(final String key) {
        return queue(key).line().stream()
                .map(wish -> wish.owner().replica().node())
                .toList();
    }

    /** The replicas and guests that hold this lock, followed by those that wait. */
    public List<GroupMember> owners(final String key) {
        return queue(key).line().stream().map(wish -> wish.owner().replica()).toList();
    }

    /** Whether the holders of this lock may act, because no earlier holder can. */
    public boolean isGranted(final String key) {
        return !queue(key).line().isEmpty() && isUncontested(queue(key), isShared(key));
    }

    /** What the holder of this lock has published. */
    public Optional<String> value(final String key) {
        return Optional.ofNullable(queue(key).value());
    }

    /** The keys whose queues have changed after {@code seen}; empty if any may have. */
    public Optional<List<String>> keysChangedSince(final Place seen) {
        return Optional.ofNullable(changedSince(seen))
                .map(all -> all.stream().map(LastChanges.Touched::key).toList());
    }

    /** The token of those that hold this lock. */
    public Place token(final String key) {
        return queue(key).token();
    }

    /** Whether this lock is held in shared mode. */
    public boolean isShared(final String key) {
        return queue(key).line().isShared();
    }

    /** The keys of the locks in use, from this one on. */
    public Stream<String> keysFrom(final String first) {
        return queues.tailMap(first).entrySet().stream().map(Map.Entry::getKey);
    }

    /** Number of owners that hold this lock or wait for it. */
    public int requests(final String key) {
        return queue(key).line().size();
    }

    /** The queue of this lock; {@link LockQueue#FREE} if nobody has asked for it. */
    LockQueue queue(final String key) {
        final LockQueue queue = queues.get(key);
        return queue == null ? LockQueue.FREE : queue;
    }

    /** The locks in the order of their keys. */
    SortedMap<String, LockQueue> queues() {
        return queues;
    }

    /** Whether no lock is granted yet, because holders of an earlier life of the table may still act. */
    public boolean isStarting() {
        return !pastUntil.equals(Place.NONE);
    }

    /** The last place at which a client lost a lock with its node; {@link Place#NONE} once that loss is settled. */
    public Place clientLostAt() {
        return clientLostAt;
    }

    /** What may have changed after {@code seen}; null if everything may have. */
    List<LastChanges.Touched> changedSince(final Place seen) {
        return recent.since(seen);
    }

    /** Whether a holder that has lost its lock may not have noticed that yet. */
    boolean hasContested() {
        return contested > 0 || !pastUntil.equals(Place.NONE);
    }

    /** Whether nobody else can still act as a holder that excludes this one. */
    boolean isUncontested(final LockQueue queue, final boolean isShared) {
        return pastUntil.equals(Place.NONE) && !queue.isContested(isShared);
    }

    /**
     * The table after {@code owner} has requested a lock, at the place {@code now}. Unchanged if it had already.
     *
     * @param isPatient whether the owner waits if others have the lock
     */
    public Changed acquire(
            final String key, final Owner owner, final boolean isShared, final boolean isPatient, final Place now) {
        final LockQueue before = queue(key);
        if (before.line().contains(owner)) {
            return new Changed(this, Outcome.QUEUED);
        }
        if (!isPatient && (!before.isFreeFor(isShared) || isStarting())) {
            return new Changed(this, before.isFreeFor(isShared) ? Outcome.STARTING : Outcome.BUSY);
        }
        final LockQueue after = before.with(new Wish(owner, isShared), now);
        if (weight.bytes - bytesOf(key, before) + bytesOf(key, after) > BYTES_MAX) {
            return new Changed(this, Outcome.FULL);
        }
        return new Changed(after(key, owner, after, now), Outcome.QUEUED);
    }

    /** The table after {@code owner} has released a lock, or withdrawn its request. */
    public Changed release(final String key, final Owner owner, final Place now) {
        final LockQueue before = queue(key);
        return new Changed(
                before.line().contains(owner) ? after(key, owner, before.without(owner, now), now) : this,
                Outcome.GONE);
    }

    /**
     * The table in which {@code owner} shares the lock that it has held alone. Unchanged unless the lock is still held
     * under {@code token}: a request that was sent twice can hold the lock again after it has lost it.
     */
    public Changed downgrade(final String key, final Owner owner, final Place token, final Place now) {
        final LockQueue before = queue(key);
        final boolean isHeldAlone = before.line().isHeldBy(owner)
                && !before.line().isShared()
                && before.token().equals(token);
        return new Changed(isHeldAlone ? after(key, owner, before.downgraded(owner, now), now) : this, Outcome.QUEUED);
    }

    /** The table in which the holder under this token shows this value. Unchanged if the lock has passed on. */
    public Changed publish(
            final String key, final Owner owner, final Place token, final String value, final Place now) {
        final LockQueue before = queue(key);
        final boolean isHeld = before.line().isHeldBy(owner) && before.token().equals(token);
        return new Changed(isHeld ? after(key, owner, before.showing(value), now) : this, Outcome.QUEUED);
    }

    /** The same locks, after {@code owner} has asked whether a holder of this one has yet to unlock. */
    public Changed doubt(final String key, final Owner owner, final Place now) {
        return remark(new LastChanges.Touched(key, owner, false, new LastChanges.Doubt(now)), now);
    }

    /** The same locks, after the answer of a node that had seen this place. */
    public Changed vouch(final String key, final Owner sender, final Place seen, final Place now) {
        return remark(new LastChanges.Touched(key, sender, false, new LastChanges.Vouch(seen)), now);
    }

    private Changed remark(final LastChanges.Touched touched, final Place now) {
        return new Changed(
                new TableState(queues, weight, life, pastUntil, contested, recent.with(touched, now), clientLostAt),
                Outcome.GONE);
    }

    /** False if only this replica has requests for the lock. A long line is not searched. */
    public boolean mayHaveOwnerBeside(final String key, final GroupMember replica) {
        final WaitingLine line = queue(key).line();
        return line.size() > 2
                || line.stream().anyMatch(wish -> !wish.owner().replica().equals(replica));
    }

    /** The table without the requests of a guest whose leases are all over, so its locks pass on at once. */
    public TableState without(final GroupMember guest, final Place now) {
        TableState all = this;
        for (final Map.Entry<String, Owner> request : requestsOf(guest)) {
            all = all.release(request.getKey(), request.getValue(), now).state();
        }
        return all;
    }

    /** The key and the owner of each request of this replica or guest. */
    List<Map.Entry<String, Owner>> requestsOf(final GroupMember member) {
        final List<Map.Entry<String, Owner>> found = new ArrayList<>();
        queues.forEach(
                (key, queue) -> queue.line().ownersAt(member).forEach(owner -> found.add(Map.entry(key, owner))));
        return found;
    }

    /** The table without the owners at replicas that have not stayed. */
    public TableState retain(final SortedSet<GroupMember> stayed, final Place now) {
        final TableState all = replaceAll(queue -> queue.retain(owner -> stayed.contains(owner.replica()), now), now);
        final boolean isClientLost = queues.values().stream()
                .flatMap(queue -> queue.line().holderStream())
                .anyMatch(owner -> owner.isClient() && !stayed.contains(owner.replica()));
        final Place past = life == now.life() ? pastUntil : now;
        return new TableState(
                all.queues, all.weight, now.life(), past, all.contested, all.recent, isClientLost ? now : clientLostAt);
    }

    /** The table when all holders that were lost up to {@code until} have certainly stopped. */
    public TableState settle(final Place until, final Place now) {
        final boolean isPastOver = pastUntil.compareTo(until) <= 0;
        final TableState all = contested == 0 ? this : replaceAll(queue -> queue.settle(until), now);
        return new TableState(
                all.queues,
                all.weight,
                life,
                isPastOver ? Place.NONE : pastUntil,
                all.contested,
                LastChanges.none(now),
                clientLostAt.compareTo(until) <= 0 ? Place.NONE : clientLostAt);
    }

    private interface Change {
        LockQueue of(LockQueue queue);
    }

    private TableState replaceAll(final Change change, final Place now) {
        final List<Map.Entry<String, LockQueue>> changed = new ArrayList<>();
        queues.forEach((key, queue) -> {
            final LockQueue after = change.of(queue);
            if (!after.equals(queue)) {
                changed.add(Map.entry(key, after));
            }
        });
        TableState all = this;
        for (final Map.Entry<String, LockQueue> each : changed) {
            all = all.with(each.getKey(), each.getValue(), recent);
        }
        return new TableState(
                all.queues, all.weight, life, pastUntil, all.contested, LastChanges.none(now), clientLostAt);
    }

    private TableState after(final String key, final Owner owner, final LockQueue after, final Place now) {
        final boolean isNewsForHolders =
                after.line().isNewsForHolders(queue(key).line());
        return with(key, after, recent.with(new LastChanges.Touched(key, owner, isNewsForHolders, null), now));
    }

    private TableState with(final String key, final LockQueue after, final LastChanges changes) {
        final LockQueue before = queue(key);
        return new TableState(
                after.isForgettable() ? queues.minus(key) : queues.plus(key, after),
                new Weight(
                        weight.bytes - bytesOf(key, before) + bytesOf(key, after),
                        weight.heapBytes - heapBytesOf(key, before) + heapBytesOf(key, after)),
                life,
                pastUntil,
                contested - contested(before) + contested(after),
                changes,
                clientLostAt);
    }

    private static int contested(final LockQueue queue) {
        return queue.lostAt().equals(Place.NONE) ? 0 : 1;
    }

    private static long bytesOf(final String key, final LockQueue queue) {
        return queue.isForgettable()
                ? 0
                : QUEUE_BYTES
                        + 3L * key.length()
                        + valueBytesOf(queue)
                        + (long) WISH_BYTES * queue.line().size();
    }

    private static long valueBytesOf(final LockQueue queue) {
        return queue.value() == null ? 0 : Integer.BYTES + 3L * queue.value().length();
    }

    private static long heapBytesOf(final String key, final LockQueue queue) {
        return queue.isForgettable()
                ? 0
                : heapBytesOfRequest(key)
                        + valueBytesOf(queue)
                        + WISH_HEAP_BYTES * (queue.line().size() - 1L);
    }

    /** A table that was received. */
    static TableState received(final Map<String, LockQueue> queues, final long life, final Place pastUntil) {
        TableState all =
                new TableState(TreePMap.empty(), Weight.NONE, life, pastUntil, 0, LastChanges.UNKNOWN, Place.NONE);
        for (final Map.Entry<String, LockQueue> each : queues.entrySet()) {
            all = all.with(each.getKey(), each.getValue(), LastChanges.UNKNOWN);
        }
        // The sender does not say who the lost holders were, so any of them may be a client.
        final Place lastLoss = queues.values().stream()
                .map(LockQueue::lostAt)
                .max(Place::compareTo)
                .orElse(Place.NONE);
        return new TableState(all.queues, all.weight, life, pastUntil, all.contested, LastChanges.UNKNOWN, lastLoss);
    }
}
