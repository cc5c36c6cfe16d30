/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.message.Pulse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;

/**
 * What a member says about leases when a ring is synchronised. It precedes the member's votes: its length
 * u8, then these fields as u64, little-endian, with times in ns. Readers skip further fields.
 *
 * @param silenceNs the silence after which it wants nodes excluded; 0 for none
 * @param patienceNs the longest silence that it can promise to wait for
 * @param noticeNs how long after a token its holders may still act
 * @param forgottenNs for how long promises of its previous process may still last
 * @param forgottenHoldersNs for how long holders that relied on them may still act
 * @param takeoverNs for how long holders on lost nodes may still act
 * @param clientLeaseNs the longest lease of a client for which it will wait, even after a restart
 * @param clientWaitNs the longest such lease that may rely on it now
 * @param isUnused whether its node has never been on a primary ring. Release 0.6 does not send this field
 */
public record Terms(
        long silenceNs,
        long patienceNs,
        long noticeNs,
        long forgottenNs,
        long forgottenHoldersNs,
        long takeoverNs,
        long clientLeaseNs,
        long clientWaitNs,
        Seniority seniority,
        boolean isUnused) {

    private static final int BYTES = 1 + 11 * Long.BYTES;

    @MixedWith(Level.V0_6)
    private static final int LEAST_BYTES = BYTES - Long.BYTES;

    /** These terms, followed by the rest of a contribution. */
    public byte[] before(final byte[] votes) {
        return ByteBuffer.allocate(BYTES + votes.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) BYTES)
                .putLong(silenceNs)
                .putLong(patienceNs)
                .putLong(noticeNs)
                .putLong(forgottenNs)
                .putLong(forgottenHoldersNs)
                .putLong(takeoverNs)
                .putLong(clientLeaseNs)
                .putLong(clientWaitNs)
                .putLong(seniority.ringSeq())
                .putLong(seniority.waitedNs())
                .putLong(isUnused ? 1 : 0)
                .put(votes)
                .array();
    }

    /** The terms in a contribution; empty if it is malformed. */
    public static Optional<Terms> of(final byte[] contribution) {
        if (lengthIn(contribution) == 0) {
            return Optional.empty();
        }
        final ByteBuffer buffer =
                ByteBuffer.wrap(contribution, 1, lengthIn(contribution) - 1).order(ByteOrder.LITTLE_ENDIAN);
        return Optional.of(new Terms(
                time(buffer),
                time(buffer),
                time(buffer),
                time(buffer),
                time(buffer),
                time(buffer),
                time(buffer),
                time(buffer),
                new Seniority(buffer.getLong(), time(buffer)),
                buffer.remaining() >= Long.BYTES && buffer.getLong() == 1));
    }

    /** What follows the terms in a contribution; nothing if it is malformed. */
    public static byte[] votesOf(final byte[] contribution) {
        final int length = lengthIn(contribution);
        return length == 0 ? new byte[0] : Arrays.copyOfRange(contribution, length, contribution.length);
    }

    /** The silence of a ring: the longest of its members, unless one of them wants none or cannot wait that long. */
    static long silenceOf(final Collection<Terms> all) {
        final long longestNs = all.stream().mapToLong(Terms::silenceNs).reduce(0, Math::max);
        return all.size() > 1 && all.stream().allMatch(each -> each.silenceNs > 0 && each.patienceNs >= longestNs)
                ? longestNs
                : 0;
    }

    private static int lengthIn(final byte[] contribution) {
        final int length = contribution.length == 0 ? 0 : Byte.toUnsignedInt(contribution[0]);
        return length >= LEAST_BYTES && length <= contribution.length ? length : 0;
    }

    private static long time(final ByteBuffer buffer) {
        return Math.max(0, Math.min(buffer.getLong(), Pulse.TIME_MAX_NS));
    }
}
