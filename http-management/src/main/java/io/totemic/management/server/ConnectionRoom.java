/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.ClientBudget;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** What one connection takes of the {@link Occupancy} of its server. Safe from any thread. */
@InternalApi
public final class ConnectionRoom implements AutoCloseable {
    /** What holds bytes for a connection. */
    enum Part {
        /** The socket and the keys of TLS. */
        CONNECTION,
        /** Bytes on their way through the socket and TLS. */
        BUFFERS,
        /** A request that the routes answer. */
        REQUEST
    }

    final ClientBudget.Account account;
    final Runnable cutOff;

    /** The next three fields are guarded by the occupancy. The standing is null once the room is closed. */
    Occupancy.Standing standing = Occupancy.Standing.STRANGER;

    long sinceNs;
    boolean hasShownToken;

    private final Occupancy occupancy;
    private final Map<Part, Long> bytesByPart = Collections.synchronizedMap(new EnumMap<>(Part.class));

    ConnectionRoom(final Occupancy occupancy, final ClientBudget.Account account, final Runnable cutOff) {
        this.occupancy = occupancy;
        this.account = account;
        this.cutOff = cutOff;
    }

    /** Whether this part may hold so many bytes from now on. Other connections may have to give way for that. */
    boolean tryToHold(final Part part, final long bytes) {
        final long more = bytes - bytesByPart.getOrDefault(part, 0L);
        final boolean hasRoom = more == 0 || occupancy.tryToTake(this, more);
        if (hasRoom) {
            bytesByPart.put(part, bytes);
        }
        return hasRoom;
    }

    /** The head of a request is complete. */
    void onRequest() {
        occupancy.onRequest(this);
    }

    /** The request has the token of a client. */
    public void onToken() {
        occupancy.onToken(this);
    }

    /** Whether a whole call may be made, and keep this connection meanwhile. */
    public boolean tryToServe(final Occupancy.Purpose purpose) {
        return occupancy.tryToServe(this, purpose);
    }

    /** The request is answered, with a stream if {@code isLasting}. */
    void onResponse(final boolean isLasting) {
        occupancy.onResponse(this, isLasting);
    }

    boolean isClosed() {
        return occupancy.isClosed(this);
    }

    @Override
    public void close() {
        occupancy.onClosed(this);
    }
}
