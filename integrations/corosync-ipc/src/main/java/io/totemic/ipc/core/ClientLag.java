/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.group.Lag;

/** Decides from the events that wait for a client of cpg who has to wait for it. Not thread-safe. */
public final class ClientLag {

    /** With this much waiting, the group of the client is paused. */
    private static final long GROUP_BYTES = 8L * 1024 * 1024;

    /** The same while the budget is tight. The client has another 1 MiB in its shared memory. */
    private static final long TIGHT_GROUP_BYTES = 64L * 1024;

    /** The client may send until this much waits: some read only after they have sent. */
    private static final long OWN_SENDS_BYTES = 24L * 1024 * 1024;

    /** The pause has not helped, because a sender is behind itself. */
    private static final long RING_BYTES = 32L * 1024 * 1024;

    /** How much room the budget has for events. */
    public enum Room {
        AMPLE,
        TIGHT,
        /** Too little to end the throttling of the ring. */
        SCARCE,
        NONE
    }

    private Lag lag = Lag.NONE;

    /** Takes new figures, and returns whether the lag has changed. Each level ends at half of its threshold. */
    public boolean update(final long waitingBytes, final Room room) {
        final Lag before = lag;
        final boolean isOutOfRoom = room == Room.NONE || (room == Room.SCARCE && before == Lag.RING);
        if (waitingBytes >= RING_BYTES / (before == Lag.RING ? 2 : 1) || (isOutOfRoom && waitingBytes > 0)) {
            lag = Lag.RING;
        } else if (waitingBytes >= groupBytes(room) / (before == Lag.NONE ? 1 : 2)) {
            lag = room == Room.AMPLE ? Lag.GROUP : Lag.WHOLE_GROUP;
        } else {
            lag = Lag.NONE;
        }
        return lag != before;
    }

    /** With how much waiting a client is expected to read. */
    public static long groupBytes(final Room room) {
        return room == Room.AMPLE ? GROUP_BYTES : TIGHT_GROUP_BYTES;
    }

    /** Who waits for the client. */
    public Lag lag() {
        return lag;
    }

    /** Whether the client must read before it sends more, since its own messages come back to it. */
    public boolean mustRead(final long waitingBytes, final Room room) {
        return lag != Lag.NONE && (room != Room.AMPLE || waitingBytes >= OWN_SENDS_BYTES);
    }
}
