/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Where the state that a replica reports comes from, which determines what it proves.
 *
 * @param origin how the replica came by its state
 * @param hasDisk whether the replica is set to store its state
 * @param hasServed whether its node remembers that there was a state for clients
 * @param isRestarted whether the state may still contain what belonged to an earlier replica of this name
 * @param replicas for a durable state, the number of replicas when it was last in force; otherwise 0
 * @param hasStoodAside whether the replica has missed rounds of the current ring; then it proves as little as a
 *     {@link Origin#REOPENED} one
 * @param mayBeBehind whether it has stood aside since its state was last in force, on whichever ring
 */
public record Provenance(
        Origin origin,
        boolean hasDisk,
        boolean hasServed,
        boolean isRestarted,
        int replicas,
        boolean hasStoodAside,
        boolean mayBeBehind) {

    /** Length of an encoded provenance. */
    static final int BYTES = 2 + Integer.BYTES;

    /** How a replica came by its state. */
    public enum Origin {
        /** It has none, or one that was never durable. */
        VOLATILE(0),
        /** It has a durable state, with all that it has ever reported as stored. */
        INTACT(1),
        /**
         * Like {@link #INTACT}, but an earlier replica of its node may have got further on the current ring. If such
         * replicas continued by themselves, one ring would have two histories, which versions cannot order.
         */
        REOPENED(2),
        /** It may lack something that it has reported as stored. */
        DAMAGED(3);

        private final byte number;

        Origin(final int number) {
            this.number = (byte) number;
        }

        /** An unknown number stands for the origin that proves least. */
        private static Origin of(final byte number) {
            return Arrays.stream(values())
                    .filter(origin -> origin.number == number)
                    .findFirst()
                    .orElse(DAMAGED);
        }
    }

    boolean isDurable() {
        return origin != Origin.VOLATILE;
    }

    ByteBuffer encode(final ByteBuffer buffer) {
        return buffer.put(origin.number)
                .put((byte) ((hasDisk ? 1 : 0)
                        | (hasServed ? 2 : 0)
                        | (isRestarted ? 4 : 0)
                        | (hasStoodAside ? 8 : 0)
                        | (mayBeBehind ? 16 : 0)))
                .putInt(replicas);
    }

    static Provenance decode(final ByteBuffer buffer) {
        final Origin origin = Origin.of(buffer.get());
        final int flags = buffer.get();
        return new Provenance(
                origin,
                (flags & 1) != 0,
                (flags & 2) != 0,
                (flags & 4) != 0,
                buffer.getInt(),
                (flags & 8) != 0,
                (flags & 16) != 0);
    }

    /** What the replica would report on the next ring. */
    Provenance onNextRing() {
        return new Provenance(
                origin == Origin.REOPENED ? Origin.INTACT : origin,
                hasDisk,
                hasServed,
                isRestarted,
                replicas,
                false,
                mayBeBehind);
    }

    Provenance withoutDisk() {
        return new Provenance(origin, false, hasServed, isRestarted, replicas, hasStoodAside, mayBeBehind);
    }
}
