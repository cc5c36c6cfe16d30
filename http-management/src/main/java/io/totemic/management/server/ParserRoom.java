/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.ClientBudget;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Counts the stream of one connection, and the bytes that Pekko's parser holds of a request. Safe from any thread. */
@InternalApi
public final class ParserRoom implements AutoCloseable {
    /** The stream, with the head of an ordinary request and a short response. */
    private static final int STREAM_BYTES = 28 * 1024;

    private static final int PREPAID_BYTES = 8 * 1024;

    /** Longer heads would also cost the parser more time than probes can wait. */
    private static final int HEAD_MAX_BYTES = 64 * 1024;

    /** Ends a body in chunks for which there is no room. */
    public static final class NoRoomException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoRoomException() {
            super(ClientBudget.refusalOf("a chunk of the body"), null, false, false);
        }
    }

    private final ConnectionRoom room;

    /** The parser keeps a chunk until it is whole. That may be a whole body, so it counts like one. */
    private final ClientBudget.Account chunk;

    /** Null unless a request with chunks is being answered. */
    private SharedKillSwitch chunks;

    private boolean isAnswering;
    private boolean hasDroppedBytes;
    private long lastBytes;
    private long headBytes;

    ParserRoom(final ConnectionRoom room, final ClientBudget budget) {
        this.room = room;
        chunk = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
    }

    /** Whether the parser may have these bytes from the client. */
    synchronized boolean tryToReceive(final int bytes) {
        lastBytes = bytes;
        if (chunks != null) {
            return chunk.tryTake(bytes);
        }
        // A body passes through, and the parser asks for more only when it has passed on what it had.
        final boolean isTooLong = headBytes > HEAD_MAX_BYTES;
        headBytes += isAnswering ? 0 : bytes;
        return !isTooLong && hold(Math.max(headBytes, bytes));
    }

    private boolean hold(final long bytes) {
        return room.tryToHold(ConnectionRoom.Part.REQUEST, STREAM_BYTES + Math.max(0, bytes - PREPAID_BYTES));
    }

    /** Fails the body whose bytes were not taken, so that its route can say why. Returns false if it has no chunks. */
    synchronized boolean tryToRefuseChunks() {
        hasDroppedBytes = true;
        if (chunks != null) {
            chunks.abort(new NoRoomException());
        }
        return chunks != null;
    }

    /** Whether no further request can be read. */
    synchronized boolean hasDroppedBytes() {
        return hasDroppedBytes;
    }

    /** The head of this request is complete. Returns the request for the routes. */
    synchronized HttpRequest onRequest(final HttpRequest request) {
        isAnswering = true;
        headBytes = 0;
        room.onRequest();
        if (!request.entity().isChunked()) {
            return request;
        }
        chunks = KillSwitches.shared("totemic-chunks");
        return request.transformEntityDataBytes(
                Flow.<ByteString>create().via(chunks.flow()).map(this::onChunk));
    }

    /** The bytes that came last may belong to the next chunk. */
    private synchronized ByteString onChunk(final ByteString whole) {
        chunk.release(Math.max(0, chunk.heldBytes() - lastBytes));
        return whole;
    }

    /** The request is answered. The bytes that came last may belong to the next one. */
    synchronized void onResponse(final boolean isStream) {
        room.onResponse(isStream);
        isAnswering = false;
        chunks = null;
        chunk.release(chunk.heldBytes());
        final var _ = hold(lastBytes);
    }

    @Override
    public void close() {
        chunk.close();
    }
}
