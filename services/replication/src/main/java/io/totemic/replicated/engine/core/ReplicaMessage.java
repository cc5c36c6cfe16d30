/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.core.NewLife;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * What replicas multicast to each other. All messages that decide something are safe: once one replica on a ring has
 * received such a message, all nodes of that ring have it, and every replica that continues from there decides the
 * same. Requests may be sent with less; see {@link Confirmation}.
 */
public sealed interface ReplicaMessage {

    /** Requests, in the order in which their sender received them. */
    record Requests(List<Entry> entries) implements ReplicaMessage {}

    /**
     * Asks all members to report which state they have.
     *
     * @param roster by which all of them count in this round; {@link AgreedRoster#NONE} to count by the expected votes
     */
    record Open(long ringSeq, long number, AgreedRoster roster) implements ReplicaMessage {}

    /**
     * Reports the state of the sender. The last three components are left out from the end while they say nothing.
     *
     * @param isWitnessed whether no other state can have been in force since; see {@link Witnesses}
     * @param newLife the setting of the sender. All members follow the most cautious setting among them, so that all
     *     decide the same
     * @param provenance where the state comes from
     * @param counting how the sender is counted
     * @param bases the versions from which the sender could replay entries; empty if it needs a snapshot
     * @param hasLeasedReads the setting of the sender
     * @param isKeeper whether the sender goes by the settings of the other members
     * @param confirmed how far the sender has seen its entries confirmed; {@link Mark#NONE} if it cannot tell
     * @param novelty what the census of its node says, if that was taken with the roster of this round
     */
    record Tell(
            Round round,
            Version version,
            boolean isWitnessed,
            NewLife newLife,
            Provenance provenance,
            Counting counting,
            List<Version> bases,
            boolean hasLeasedReads,
            boolean isKeeper,
            Mark confirmed,
            Novelty novelty)
            implements ReplicaMessage {
        Tell with(final Provenance other) {
            return new Tell(
                    round,
                    version,
                    isWitnessed,
                    newLife,
                    other,
                    counting,
                    bases,
                    hasLeasedReads,
                    isKeeper,
                    confirmed,
                    novelty);
        }
    }

    /** The sender has the state of this round on its disk, with all entries up to {@code index}. */
    @MixedWith(Level.V0_6)
    record Stored(Round round, long index) implements ReplicaMessage {}

    /** Comes before a report. Transfers of earlier rounds will lead the sender to these versions, the latest first. */
    record Resuming(Round round, List<Version> versions) implements ReplicaMessage {}

    /** The sender has fetched so many thousandths of what leads it to the state that this round has chosen. */
    record Fetched(Round round, int thousandths) implements ReplicaMessage {

        /** From here on the sender counts among those that have the state. */
        public static final int ALL = 1000;
    }

    /** The sender continues from the state that this round has chosen. */
    record CaughtUp(Round round) implements ReplicaMessage {}

    /** The sender gives up the transfer of this round, because it can hold back only so many bytes of requests. */
    record Outrun(Round round, long roomBytes) implements ReplicaMessage {}

    /** The sender is about to leave. Members leave in the order of these messages. */
    record Depart() implements ReplicaMessage {}

    /**
     * An operator tells the members to continue with what was reported in this round, even if others may have a more
     * recent state.
     */
    record Begin(Round round) implements ReplicaMessage {}

    /** The members of this round, which are on all nodes, erase their state and end. */
    record Destroy(Round round) implements ReplicaMessage {}

    /** The sender has erased its file and its life after the {@link Destroy} of this round, or has failed to. */
    record Erased(Round round, boolean isComplete) implements ReplicaMessage {}

    /**
     * Says who takes part in rounds, or who keeps them waiting. A replica that stands aside still receives these.
     */
    sealed interface Notice extends ReplicaMessage {}

    /**
     * The sender has waited too long.
     *
     * @param awaited the members that it waits for
     * @param canBeSpared whether the other members can continue without these
     */
    record Overdue(List<GroupMember> awaited, boolean canBeSpared) implements Notice {}

    /** From the node of a replica that others wait for: it does not respond. Holds until the replica sends anything. */
    record Stalled() implements Notice {}

    /** From the node of a replica that does not respond: continue without it. The node counts these from 1. */
    record Aside(long number) implements Notice {}

    /** The sender has stood aside, and takes part again. */
    record Back() implements Notice {}

    /** What the sender cannot get done, although it responds. */
    record Troubles(boolean cannotStore, boolean cannotEncode) implements Notice {
        /** All is well. */
        public static final Troubles NONE = new Troubles(false, false);
    }

    /**
     * A chunk of the state that the round has chosen.
     *
     * @param isTail whether it is part of a {@link LogTail#since tail} that leads to that state, and not of a snapshot
     * @param offset offset of the chunk in the state
     * @param totalBytes length of the state
     * @param bytes must not be modified
     */
    @MixedWith(Level.V0_6)
    record Chunk(Round round, boolean isTail, int offset, int totalBytes, byte[] bytes) implements ReplicaMessage {
        boolean isLast() {
            return offset + bytes.length >= totalBytes;
        }
    }

    /** The guarantee with which the message must be sent. */
    default Guarantee guarantee() {
        final boolean decidesNothing = this instanceof Open
                || this instanceof Stored
                || this instanceof CaughtUp
                || this instanceof Resuming
                || (this instanceof Fetched fetched && fetched.thousandths < Fetched.ALL)
                || this instanceof Outrun
                || this instanceof Erased
                || this instanceof Notice
                || (this instanceof Chunk chunk && !chunk.isLast());
        return decidesNothing ? Guarantee.AGREED : Guarantee.SAFE;
    }

    /** Encodes the message. */
    default byte[] encode() {
        if (this instanceof Requests requests) {
            final int bytes = requests.entries.stream().mapToInt(Entry::bytes).sum();
            final ByteBuffer buffer = ByteBuffer.allocate(1 + bytes).put((byte) 1);
            for (final Entry entry : requests.entries) {
                buffer.putLong(entry.request()).put((byte) (entry.isRead() ? 1 : 0));
                buffer.putInt(entry.command().length).put(entry.command());
            }
            return buffer.array();
        }
        if (this instanceof Open open) {
            final AgreedRoster roster = open.roster;
            final ByteBuffer buffer = ByteBuffer.allocate(2
                    + 4 * Long.BYTES
                    + Short.BYTES
                    + Integer.BYTES
                    + 2 * Integer.BYTES * roster.votes().size());
            buffer.put((byte) 2).putLong(open.ringSeq).putLong(open.number);
            buffer.putLong(roster.cluster().bits()).put((byte) (roster.isSettled() ? 1 : 0));
            buffer.putLong(roster.number()).putChar((char) roster.votes().size());
            roster.votes().forEach((node, votes) -> buffer.putInt(node.value()).putInt(votes));
            return buffer.putInt(roster.expectedVotes()).array();
        }
        if (this instanceof Tell tell) {
            final boolean isNew = tell.novelty != Novelty.UNKNOWN;
            final boolean hasMark = !tell.confirmed.equals(Mark.NONE) || isNew;
            final ByteBuffer buffer = begin(
                    3,
                    tell.round,
                    Version.BYTES
                            + 2
                            + Provenance.BYTES
                            + tell.counting.sizeBytes()
                            + 2
                            + tell.bases.size() * Version.BYTES
                            + (tell.isKeeper || hasMark ? 1 : 0)
                            + (hasMark ? Mark.BYTES : 0)
                            + (isNew ? 1 : 0));

            tell.version.encode(buffer).put((byte) (tell.isWitnessed ? 1 : 0)).put(tell.newLife.number());
            putVersions(tell.counting.encode(tell.provenance.encode(buffer)), tell.bases);
            buffer.put((byte) (tell.hasLeasedReads ? 1 : 0));
            if (tell.isKeeper || hasMark) {
                buffer.put((byte) (tell.isKeeper ? 1 : 0));
            }
            if (hasMark) {
                tell.confirmed.encode(buffer);
            }
            return (isNew ? buffer.put(tell.novelty.number) : buffer).array();
        }
        if (this instanceof Stored stored) {
            return begin(7, stored.round, Long.BYTES).putLong(stored.index).array();
        }
        if (this instanceof Outrun outrun) {
            return begin(20, outrun.round, Long.BYTES).putLong(outrun.roomBytes).array();
        }
        if (this instanceof Depart) {
            return new byte[] {5};
        }
        if (this instanceof Begin begin) {
            return begin(6, begin.round, 0).array();
        }
        if (this instanceof Destroy destroy) {
            return begin(10, destroy.round, 0).array();
        }
        if (this instanceof CaughtUp caughtUp) {
            return begin(22, caughtUp.round, 0).array();
        }
        if (this instanceof Resuming resuming) {
            return putVersions(
                            begin(23, resuming.round, 1 + resuming.versions.size() * Version.BYTES), resuming.versions)
                    .array();
        }
        if (this instanceof Fetched fetched) {
            return begin(24, fetched.round, Character.BYTES)
                    .putChar((char) fetched.thousandths)
                    .array();
        }
        if (this instanceof Erased erased) {
            return begin(21, erased.round, 1)
                    .put((byte) (erased.isComplete ? 1 : 0))
                    .array();
        }
        if (this instanceof Notice notice) {
            return NoticeCodec.encode(notice);
        }
        final Chunk chunk = (Chunk) this;
        return begin(chunk.isTail ? 11 : 4, chunk.round, 2 * Integer.BYTES + chunk.bytes.length)
                .putInt(chunk.offset)
                .putInt(chunk.totalBytes)
                .put(chunk.bytes)
                .array();
    }

    /** Length of an encoded round. */
    int ROUND_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private static ByteBuffer begin(final int type, final Round round, final int furtherBytes) {
        return ByteBuffer.allocate(1 + ROUND_BYTES + furtherBytes)
                .put((byte) type)
                .putLong(round.ringSeq())
                .putInt(round.opener().node().value())
                .putInt(round.opener().number())
                .putLong(round.number());
    }

    private static Round getRound(final ByteBuffer buffer) {
        final long ringSeq = buffer.getLong();
        final GroupMember opener = new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
        return new Round(ringSeq, opener, buffer.getLong());
    }

    /** Decodes a message. Null if the bytes are not a valid message, which is the same at all receivers. */
    static ReplicaMessage decode(final byte[] bytes) {
        try {
            final ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return switch (buffer.get()) {
                case 1 -> requests(buffer);
                case 2 -> new Open(buffer.getLong(), buffer.getLong(), roster(buffer));
                case 3 ->
                    new Tell(
                            getRound(buffer),
                            Version.decode(buffer),
                            buffer.get() != 0,
                            NewLife.of(buffer.get()),
                            Provenance.decode(buffer),
                            Counting.decode(buffer),
                            bases(buffer),
                            buffer.get() != 0,
                            buffer.hasRemaining() && buffer.get() != 0,
                            buffer.hasRemaining() ? Mark.decode(buffer) : Mark.NONE,
                            buffer.hasRemaining() ? Novelty.of(buffer.get()) : Novelty.UNKNOWN);
                case 4, 11 ->
                    new Chunk(getRound(buffer), bytes[0] == 11, buffer.getInt(), buffer.getInt(), rest(buffer));
                case 5 -> new Depart();
                case 6 -> new Begin(getRound(buffer));
                case 7 -> new Stored(getRound(buffer), buffer.getLong());
                case 10 -> new Destroy(getRound(buffer));
                case 20 -> new Outrun(getRound(buffer), buffer.getLong());
                case 21 -> new Erased(getRound(buffer), buffer.get() != 0);
                case 22 -> new CaughtUp(getRound(buffer));
                case 23 -> new Resuming(getRound(buffer), bases(buffer));
                case 24 -> new Fetched(getRound(buffer), Math.min(Fetched.ALL, buffer.getChar()));
                default -> NoticeCodec.decode(bytes[0], buffer);
            };
        } catch (final BufferUnderflowException | IllegalArgumentException e) {
            return null;
        }
    }

    private static ByteBuffer putVersions(final ByteBuffer buffer, final List<Version> versions) {
        buffer.put((byte) versions.size());
        versions.forEach(version -> version.encode(buffer));
        return buffer;
    }

    private static List<Version> bases(final ByteBuffer buffer) {
        final List<Version> bases = new ArrayList<>();
        for (int left = buffer.get(); left > 0; left--) {
            bases.add(Version.decode(buffer));
        }
        return bases;
    }

    private static AgreedRoster roster(final ByteBuffer buffer) {
        final ClusterId cluster = new ClusterId(buffer.getLong());
        final boolean isSettled = buffer.get() != 0;
        final long number = buffer.getLong();
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        for (int left = buffer.getChar(); left > 0; left--) {
            votes.put(new NodeId(buffer.getInt()), buffer.getInt());
        }
        return new AgreedRoster(cluster, isSettled, number, votes, buffer.getInt());
    }

    private static Requests requests(final ByteBuffer buffer) {
        final List<Entry> entries = new ArrayList<>();
        while (buffer.hasRemaining()) {
            final long request = buffer.getLong();
            final boolean isRead = buffer.get() != 0;
            final int length = buffer.getInt();
            if (length < 0 || length > buffer.remaining()) {
                throw new IllegalArgumentException(
                        "a command has " + length + " bytes, must be 0.." + buffer.remaining());
            }
            final byte[] command = new byte[length];
            buffer.get(command);
            entries.add(new Entry(request, isRead, command));
        }
        return new Requests(entries);
    }

    private static byte[] rest(final ByteBuffer buffer) {
        final byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
