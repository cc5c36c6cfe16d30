/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

/**
 * Keeps writers from outrunning a transfer for ever. Its receiver holds all requests back, and asks for a new transfer
 * if they become too many. All members see that in the order. From then on they send requests only in step with the
 * chunks, until a transfer is complete.
 */
final class Pacing {

    private final long heldBackBytesMax;
    private long requestBytes;
    private boolean wasOutrun;

    Pacing(final long heldBackBytesMax) {
        this.heldBackBytesMax = heldBackBytesMax;
    }

    void onBegun() {
        requestBytes = 0;
    }

    /** A request was delivered during a transfer. */
    void onRequest(final int bytes) {
        requestBytes += bytes;
    }

    void onGivenUp() {
        wasOutrun |= requestBytes > heldBackBytesMax;
    }

    void onComplete() {
        requestBytes = 0;
        wasOutrun = false;
    }

    /** With this share of the transfer delivered. Half of the receiver's room is for requests that are under way. */
    boolean allowsRequests(final double share) {
        return !wasOutrun || requestBytes <= share * heldBackBytesMax / 2;
    }
}
