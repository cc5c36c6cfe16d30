/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.journal.ClientBudget;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * What one connection takes of the budget: its stream, and the bytes that the parser holds of the next request. Safe
 * from any thread.
 */
final class ConnectionRoom implements AutoCloseable {

    private static final int PLAIN_BYTES = 32 * 1024;
    private static final int SECURE_BYTES = 96 * 1024;

    /** The head of an ordinary request, and a handshake of TLS, are paid for with the connection. */
    private static final int PREPAID_BYTES = 8 * 1024;

    private final ClientBudget budget;
    private final ClientBudget.Account connection;
    private final ClientBudget.Account received;
    private final boolean isForProbes;
    private boolean isAnswering;
    private long lastBytes;

    private ConnectionRoom(
            final ClientBudget budget, final ClientBudget.Account connection, final boolean isForProbes) {
        this.budget = budget;
        this.connection = connection;
        this.isForProbes = isForProbes;
        received = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
    }

    /** Empty if there is no room for another connection. */
    static Optional<ConnectionRoom> of(final ClientBudget budget, final boolean isSecure) {
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
        final int bytes = isSecure ? SECURE_BYTES : PLAIN_BYTES;
        if (account.tryTake(bytes)) {
            return Optional.of(new ConnectionRoom(budget, account, false));
        }
        if (account.tryTake(bytes, true)) {
            return Optional.of(new ConnectionRoom(budget, account, true));
        }
        budget.onRefused("a connection of HTTP");
        return Optional.empty();
    }

    /** Whether it has the room that is kept for probes and other small requests, and must give that back soon. */
    boolean isForProbes() {
        return isForProbes;
    }

    /** Counts bytes from the client. Throws if there is no room for them, which closes the connection. */
    synchronized ByteString onReceived(final ByteString bytes) {
        if (isAnswering) {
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

    /** The head of a request is complete. */
    synchronized void onRequest() {
        isAnswering = true;
    }

    /** The request is answered. The bytes that came last may belong to the next one. */
    synchronized void onResponse() {
        isAnswering = false;
        received.release(received.heldBytes() - lastBytes);
    }

    @Override
    public void close() {
        connection.close();
        received.close();
    }
}
