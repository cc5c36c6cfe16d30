/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * One request in a message.
 *
 * @param request number that its sender has given to it; 0 for a spacer
 * @param isRead whether it is a read, which changes nothing and has no command
 * @param command the encoded command, which must not be modified
 */
public record Entry(long request, boolean isRead, byte[] command) {

    private static final byte[] NOTHING = new byte[0];

    /** Length of an encoded entry without its command. */
    static final int OVERHEAD_BYTES = Long.BYTES + 1 + Integer.BYTES;

    static Entry read(final long request) {
        return new Entry(request, true, NOTHING);
    }

    static Entry write(final long request, final byte[] command) {
        return new Entry(request, false, command);
    }

    /** A command without an effect, which takes a place before the next entry of its message. */
    static Entry spacer(final byte[] command) {
        return new Entry(0, false, command);
    }

    boolean isSpacer() {
        return request == 0;
    }

    int bytes() {
        return OVERHEAD_BYTES + command.length;
    }

    ReplicaEffect.Refuse refused(final ReplicaEffect.Refusal refusal) {
        // A read that is not answered has left no trace.
        final boolean isHarmless = isRead && refusal == ReplicaEffect.Refusal.UNKNOWN;
        return new ReplicaEffect.Refuse(request, isHarmless ? ReplicaEffect.Refusal.RING_CHANGED : refusal);
    }
}
