/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * Keeps writers from outrunning a transfer for ever. Its receiver holds all requests back, and asks for a new transfer
 * if they become too many. All members see that in the order. From then on they send requests only in step with its
 * reports, until a transfer is complete.
 */
final class Pacing {

    private final long heldBackBytesMax;
    private long roomBytes;
    private long requestBytes;
    private boolean wasOutrun;

    Pacing(final long heldBackBytesMax) {
        this.heldBackBytesMax = heldBackBytesMax;
        roomBytes = heldBackBytesMax;
    }

    void onBegun() {
        requestBytes = 0;
    }

    /** A request was delivered during a transfer. */
    void onRequest(final int bytes) {
        requestBytes += bytes;
    }

    /** The receiver gives up earlier than the setting says, because its node is short of memory. */
    void onOutrun(final long receiverBytes) {
        wasOutrun = true;
        roomBytes = Math.min(roomBytes, Math.max(0, receiverBytes));
    }

    void onGivenUp() {
        wasOutrun |= requestBytes > heldBackBytesMax;
    }

    void onComplete() {
        requestBytes = 0;
        wasOutrun = false;
        roomBytes = heldBackBytesMax;
    }

    /**
     * With this share of the transfer delivered. Half of the receiver's room is for requests that are under way.
     *
     * @param sentBytes what would be delivered in the end if each member had sent as much as this one
     */
    boolean allowsRequests(final double share, final long sentBytes) {
        return !wasOutrun || (requestBytes <= share * roomBytes / 2 && sentBytes <= share * roomBytes);
    }
}
