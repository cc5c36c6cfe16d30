/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.memory.ClientBudget;
import org.apache.pekko.util.ByteString;

/**
 * What one connection takes of the budget: its stream, and the bytes that the parser holds of the next request. Safe
 * from any thread.
 */
final class ConnectionRoom implements AutoCloseable {

    /** The head of an ordinary request, and a handshake of TLS, are paid for with the connection. */
    private static final int PREPAID_BYTES = 8 * 1024;

    /** Longer heads would also cost the parser more time than probes can wait. */
    private static final int HEAD_MAX_BYTES = 64 * 1024;

    private final ClientBudget budget;
    private final ClientBudget.Account connection;
    private final ClientBudget.Account received;
    private final Occupancy port;
    private final Runnable cutOff;
    private boolean isAnswering;
    private boolean isChunked;
    private long lastBytes;
    private long headBytes;

    ConnectionRoom(
            final Occupancy port,
            final ClientBudget budget,
            final ClientBudget.Account connection,
            final Runnable cutOff) {
        this.port = port;
        this.budget = budget;
        this.connection = connection;
        this.cutOff = cutOff;
        received = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
    }

    /** Counts bytes from the client. Throws if there is no room for them, which closes the connection. */
    synchronized ByteString onReceived(final ByteString bytes) {
        if (isAnswering && !isChunked) {
            // A body passes through, and the parser asks for more only when it has passed on what it had.
            received.release(lastBytes);
        }
        lastBytes = 0;

        if (!received.tryTake(bytes.size())) {
            budget.onRefused("the head of a request");
            throw new IllegalStateException("the budget for clients has no room for this request");
        }
        lastBytes = bytes.size();
        return bytes;
    }

    /** Counts bytes that reach the parser. TLS reads ahead, so those from the client may already be a long body. */
    synchronized void onDecrypted(final int bytes) {
        if (headBytes > HEAD_MAX_BYTES) {
            throw new IllegalStateException("the head of a request must have at most " + HEAD_MAX_BYTES + " bytes");
        }
        headBytes += isAnswering ? 0 : bytes;
    }

    /** The head of a request is complete. */
    synchronized void onRequest(final boolean hasChunks) {
        isAnswering = true;
        isChunked = hasChunks;
        headBytes = 0;
        port.onRequest(this);
    }

    /** The request is answered. The bytes that came last may belong to the next one. */
    synchronized void onResponse(final boolean isStream) {
        port.onResponse(this, isStream);
        isAnswering = false;
        received.release(received.heldBytes() - lastBytes);
    }

    /** The parser keeps a chunk until it is whole, so its bytes count until now. */
    synchronized ByteString onChunk(final ByteString chunk) {
        received.release(received.heldBytes() - lastBytes);
        return chunk;
    }

    /** Closes the connection, to make room for another. */
    void cutOff() {
        close();
        cutOff.run();
    }

    @Override
    public void close() {
        port.onClosed(this);
        connection.close();
        received.close();
    }
}
