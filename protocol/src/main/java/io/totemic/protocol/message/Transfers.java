/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

/**
 * Carries large contents from one node to another, beside the ring and whatever becomes of it. Safe from any thread.
 * The listeners run on the ring loop, and must only pass the news on.
 */
public interface Transfers {

    /** Makes the bytes of a transfer. */
    interface Source {

        /** About so many further bytes are needed. Called again only after {@link #append}. */
        void onWanted(int bytes);

        /** The target has all bytes, has given up, or has been silent for too long. */
        void onEnded();
    }

    /** Receives the bytes of a transfer. */
    interface Sink {

        /** The next bytes. The total is {@link Segment#UNKNOWN} until the source knows it. */
        void onBytes(byte[] bytes, int totalBytes);

        /** The source has forgotten the transfer, or has been silent for too long. */
        void onLost();
    }

    /** Lets the target fetch this transfer. */
    void offer(TransferId id, Source source);

    /** Adds bytes to an offer. The total is {@link Segment#UNKNOWN} if it is not known yet. */
    void append(TransferId id, byte[] bytes, int totalBytes);

    /** Ends an offer. */
    void withdraw(TransferId id);

    /** Begins to fetch a transfer, which its source may not have offered yet. */
    void fetch(TransferId id, Sink sink);

    /** Gives up fetching it. */
    void cancel(TransferId id);
}
