/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Position;
import io.totemic.replicated.Place;
import java.nio.ByteBuffer;
import java.util.Comparator;

/**
 * Identifies the state of a replica. When replicas meet again that have been apart, the greatest of their versions is
 * the one that the last quorum continued from, or a later one of the same history.
 *
 * @param life sequence number of the ring on which the state machine began, or began again after too many replicas had
 *     lost its state
 * @param epoch sequence number of the last ring on which this state was in force; 0 if it never was
 * @param index grows by one with each entry that is applied in this life, and skips ahead when the state is resumed
 * @param lineage digest of the applied entries, which distinguishes two states with the same index. For a state that
 *     was lost, the sequence number of the last ring on which it was in force
 */
public record Version(long life, long epoch, long index, long lineage) implements Comparable<Version> {

    /** The version of a replica that has just started: it does not even know whether there was a state. */
    public static final Version UNKNOWN = new Version(0, 0, 0, 0);

    /** A frame of 64 KiB can contain about 5 000 entries. */
    private static final int ENTRIES_OF_A_FRAME_BITS = 14;

    private static final int ROUND_BITS = 20;

    /** A ring's sequence counts milliseconds, and no ring orders so many entries in one. */
    private static final long ENTRIES_PER_MS = 1L << 10;

    /** More than a century. */
    private static final long SKIPPED_MS_MAX = 1L << 42;

    /** Length of an encoded version. */
    public static final int BYTES = 4 * Long.BYTES;

    private static final Comparator<Version> RECENT_LAST = Comparator.comparing(Version::isKnown)
            .thenComparing((a, b) -> compareEpochs(a.epoch, b.epoch))
            .thenComparing(Version::index, Long::compareUnsigned)
            .thenComparingLong(Version::lineage)
            .thenComparingLong(Version::life);

    private static int compareEpochs(final long a, final long b) {
        if (a == b) {
            return 0;
        }
        return RingId.isYounger(a, b) ? 1 : -1;
    }

    /**
     * The version of a replica that has lost its state, which was last in force on that ring; zeros if there was none.
     */
    static Version forgotten(final long life, final long ringSeq) {
        return new Version(life, 0, 0, ringSeq);
    }

    /** Whether this stands for a lost state that was in force on a later ring than {@code other}. */
    boolean isForgottenAfter(final Version other) {
        return !isKnown() && lineage != 0 && (!other.isKnown() || compareEpochs(lineage, other.epoch) > 0);
    }

    /** Whether this stands for a lost state that was last in force on the same ring as {@code other}. */
    boolean isForgottenBeside(final Version other) {
        return !isKnown() && other.isKnown() && lineage == other.epoch;
    }

    /** Appends this version to the buffer. */
    public ByteBuffer encode(final ByteBuffer buffer) {
        return buffer.putLong(life).putLong(epoch).putLong(index).putLong(lineage);
    }

    /** Reads a version from the buffer. */
    public static Version decode(final ByteBuffer buffer) {
        return new Version(buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong());
    }

    /** Whether there is a state. */
    public boolean isKnown() {
        return epoch != 0;
    }

    /**
     * The version with which this state is restored from a backup, at least so many places later. It names the backup
     * without a field of its own: its index is round, and its lineage is the time of the backup. Any other version
     * looks like that with a probability of 2^-40.
     */
    public Version restored(final long takenAtMs, final long skipped) {
        final long round = ((index + skipped) | ((1L << ROUND_BITS) - 1)) + 1;
        return new Version(life, epoch, round, Math.max(1, takenAtMs & (-1L >>> ROUND_BITS)));
    }

    /** When the backup was taken, if {@link #restored} has made this version; otherwise 0. */
    long backupMs() {
        return Long.numberOfTrailingZeros(index) >= ROUND_BITS && Long.numberOfLeadingZeros(lineage) >= ROUND_BITS
                ? lineage
                : 0;
    }

    /** Whether both versions stand for the same state. Each restore of one backup gives that state another version. */
    public boolean isSameState(final Version other) {
        return equals(other)
                || (!isKnown() && !other.isKnown())
                || (backupMs() != 0 && Restores.isSameBackup(this, other));
    }

    /** Whether this can be the version after one more command. */
    public boolean isCommandAfter(final Version before) {
        return life == before.life && epoch == before.epoch && index == before.index + 1;
    }

    /** The same state, in force on that ring. */
    Version inForceOn(final long ringSeq) {
        return new Version(life, ringSeq, index, lineage);
    }

    /**
     * The same state, read from disks and in force again on that ring. The disks may have been reverted to snapshots,
     * so it skips all places that it can have given out since it was stored.
     */
    public Version resumedOn(final long ringSeq) {
        return new Version(
                life, ringSeq, index + Math.clamp(ringSeq - epoch, 0, SKIPPED_MS_MAX) * ENTRIES_PER_MS, lineage);
    }

    /** Whether this can be the version after the next entry of the same life. */
    boolean isEntryAfter(final Version before) {
        return life == before.life && (index == before.index + 1 || index == before.resumedOn(epoch).index + 1);
    }

    /**
     * The same state at the start of a new life that begins at {@code position}. The places of a life that begins later
     * on the same ring are greater than all of this one, because a frame contains fewer entries than numbers are
     * reserved for it. They are also beyond all that an absent replica may have stored on this ring.
     */
    Version inNewLife(final Position position) {
        final long ringSeq = position.ringId().seq();
        final long first = (Integer.toUnsignedLong(position.seq()) + 1) << ENTRIES_OF_A_FRAME_BITS;
        return new Version(ringSeq, ringSeq, index + first, lineage);
    }

    /** The version after one more entry, to which {@code sender} has given the number {@code request}. */
    Version after(final GroupMember sender, final long request) {
        long digest = mix(lineage ^ epoch);
        digest = mix(digest ^ sender.node().unsigned());
        digest = mix(digest ^ sender.number());
        return new Version(life, epoch, index + 1, mix(digest ^ request));
    }

    /** The finaliser of Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators. */
    private static long mix(final long value) {
        long mixed = value + 0x9E37_79B9_7F4A_7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return mixed ^ (mixed >>> 31);
    }

    @Override
    public int compareTo(final Version other) {
        return RECENT_LAST.compare(this, other);
    }

    @Override
    public String toString() {
        return isKnown()
                ? Long.toHexString(life) + "/" + Long.toHexString(epoch) + "/" + Long.toUnsignedString(index)
                : "unknown";
    }

    /** The place of the last command; {@link Place#NONE} if the state is unknown. */
    public Place place() {
        return isKnown() ? new Place(life(), index()) : Place.NONE;
    }
}
