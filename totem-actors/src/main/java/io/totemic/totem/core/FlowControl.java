/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.OrfToken;

/**
 * Calculates how many frames a node may send in a visit: from its own limit, the rest of the window, and its share of
 * the messages that wait at all members.
 *
 * <p>A node that throttles the ring adds two whole windows to the count, more than the frames of a rotation can be. So
 * every node can tell throttling from frames: no other node numbers new frames, but the nodes that throttle go on,
 * however many they are, and missing frames are sent again.
 *
 * <p>Source: paper section 4.4.
 */
final class FlowControl {

    private int windowSizeMessages;
    private int maxMessages;
    private int lastSent;
    private int lastReserved;
    private int lastBacklog;

    FlowControl(final int windowSizeMessages, final int maxMessages) {
        this.windowSizeMessages = windowSizeMessages;
        this.maxMessages = maxMessages;
    }

    /**
     * Changes the limits. For a rotation or two, nodes may take each other's throttling for frames or the reverse, and
     * so send fewer or more, but none sends more than its own limit.
     */
    void limit(final int newWindowSizeMessages, final int newMaxMessages) {
        windowSizeMessages = newWindowSizeMessages;
        maxMessages = newMaxMessages;
    }

    /** Frames sent in the last rotation, according to the count on {@code token}. */
    static int sentInRotation(final OrfToken token, final int windowSizeMessages) {
        return sentOf(token.fccMessages(), windowSizeMessages);
    }

    private static int sentOf(final int counted, final int windowSizeMessages) {
        return counted % reservationOf(windowSizeMessages);
    }

    private static int reservationOf(final int windowSizeMessages) {
        return 2 * windowSizeMessages;
    }

    /** Frames that may be sent in this visit, including retransmissions. */
    int allowed(final OrfToken token, final int backlog) {
        return allowed(token, backlog, maxMessages);
    }

    /** Frames that may still be sent in a visit whose token was kept; {@code token} is as it will be passed on. */
    int allowedMore(final OrfToken token, final int backlog) {
        return allowed(token, backlog, Math.max(0, maxMessages - lastSent));
    }

    /** Whether the count can take another frame beyond the window, and still not be mistaken for throttling. */
    boolean canCountOneMore(final OrfToken token) {
        return token.fccMessages() + 1 < reservationOf(windowSizeMessages);
    }

    /** Frames sent in the last visit, including retransmissions. */
    int sentInVisit() {
        return lastSent;
    }

    private int allowed(final OrfToken token, final int backlog, final int ownLimit) {
        // The count on the token was written by another node; it may exceed the window.
        final int others = token.fccMessages() - lastReserved;
        final int sent = lastReserved == 0 ? others : sentOf(others, windowSizeMessages);
        int allowed = Math.min(ownLimit, Math.max(0, windowSizeMessages - sent));
        final long waitingEverywhere = (long) token.backlogMessages() + backlog - lastBacklog;
        if (waitingEverywhere > 0) {
            final long share = (long) windowSizeMessages * lastBacklog / waitingEverywhere;
            if (share > 0 && share < allowed) {
                allowed = (int) share;
            }
        }
        return allowed;
    }

    /**
     * Writes this visit into the token: {@code sent} frames, and {@code backlog} frames that waited before them. If
     * this node throttles the ring, it also counts two windows that it does not use.
     */
    void account(
            final OrfToken.Draft draft,
            final OrfToken token,
            final int sent,
            final int backlog,
            final boolean isThrottling) {
        final int reserved = isThrottling ? reservationOf(windowSizeMessages) : 0;
        draft.fccMessages(Math.max(0, token.fccMessages() + sent + reserved - lastSent - lastReserved));
        lastReserved = reserved;
        draft.backlogMessages(Math.max(0, token.backlogMessages() + backlog - lastBacklog));
        lastSent = sent;
        lastBacklog = backlog;
    }

    /**
     * Adds to a visit that {@link #account} has written: {@code sent} more frames, and {@code backlog} that waited
     * before them.
     */
    void accountMore(final OrfToken.Draft draft, final OrfToken token, final int sent, final int backlog) {
        draft.fccMessages(Math.max(0, token.fccMessages() + sent));
        draft.backlogMessages(Math.max(0, token.backlogMessages() + backlog - lastBacklog));
        lastSent += sent;
        lastBacklog = backlog;
    }
}
