/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

/**
 * The limits of the group service of one node.
 *
 * @param creditBytes maximum number of bytes that its members may have waiting for the token
 * @param backlogOfNodeBytes if more than this waits for members that do not keep up, messages of the other members on
 *     this node are refused
 * @param backlogOfRingBytes if more than this waits for them, the ring is throttled; must be above
 *     {@code backlogOfNodeBytes}
 * @param stallNs a member that has consumed nothing for this long, while something waits for it, is evicted from its
 *     group
 */
public record CpgSettings(long creditBytes, long backlogOfNodeBytes, long backlogOfRingBytes, long stallNs) {

    /** Credit of 4 MiB; backlogs of 4 and 16 MiB; one minute. */
    public static final CpgSettings DEFAULT = new CpgSettings(4L << 20, 4L << 20, 16L << 20, 60_000_000_000L);

    /**
     * Minimum credit: a message in one piece and its frame must fit, and capacity is announced when a quarter of it is
     * free.
     */
    private static final long CREDIT_MIN_BYTES = 2L << 20;

    public CpgSettings {
        if (creditBytes < CREDIT_MIN_BYTES) {
            throw new IllegalArgumentException(
                    "creditBytes is " + creditBytes + ", must be at least " + CREDIT_MIN_BYTES);
        }
        if (backlogOfNodeBytes < 0 || stallNs <= 0) {
            throw new IllegalArgumentException("backlogOfNodeBytes is " + backlogOfNodeBytes + " and stallNs " + stallNs
                    + ", must be at least 0 and 1");
        }
        if (backlogOfRingBytes <= backlogOfNodeBytes) {
            throw new IllegalArgumentException("backlogOfRingBytes is " + backlogOfRingBytes
                    + ", must be above backlogOfNodeBytes, " + backlogOfNodeBytes);
        }
    }

    /** The same, with other memory for messages that wait for the token. At least 2 MiB. */
    public CpgSettings withCreditBytes(final long bytes) {
        return new CpgSettings(bytes, backlogOfNodeBytes, backlogOfRingBytes, stallNs);
    }

    /** The same, with other limits for what may wait for slow members, on this node and on the ring. */
    public CpgSettings withBacklogBytes(final long ofNodeBytes, final long ofRingBytes) {
        return new CpgSettings(creditBytes, ofNodeBytes, ofRingBytes, stallNs);
    }
}
