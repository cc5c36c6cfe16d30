/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Window;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The events that wait for one member that reports how much it has consumed. It receives no more than a window ahead of
 * that; the rest waits here, in order.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
public final class Subscription {

    private final long windowBytes;
    private final Deque<MemberEvent> backlog = new ArrayDeque<>();
    private long backlogBytes;
    private long outstandingBytes;
    private long lastTakenNs;
    private boolean isClosed;

    /**
     * A subscription that has passed on no events yet.
     *
     * @param windowBytes how far the member may be behind; 0 if it does not report how far it is, and receives
     *     everything at once
     */
    Subscription(final long windowBytes) {
        this.windowBytes = windowBytes;
    }

    /** Whether to pass the event on now. If not, it waits, or is dropped because the subscription is closed. */
    boolean offer(final MemberEvent event, final long nowNs) {
        if (isClosed) {
            return false;
        }
        if (windowBytes == 0) {
            return true;
        }
        if (backlog.isEmpty()) {
            // A stall counts from when events begin to wait. An idle member need not have acknowledged its last ones.
            lastTakenNs = nowNs;
        }
        if (backlog.isEmpty() && outstandingBytes < windowBytes) {
            outstandingBytes += Window.bytesOf(event);
            return true;
        }
        backlog.addLast(event);
        backlogBytes += Window.bytesOf(event);
        return false;
    }

    /** The member has consumed {@code bytes} of its events. */
    void onConsumed(final long bytes, final long nowNs) {
        outstandingBytes = Math.max(0, outstandingBytes - bytes);
        lastTakenNs = nowNs;
    }

    /** The event to pass on next; null if there is none, or the window is full. */
    MemberEvent poll() {
        if (backlog.isEmpty() || outstandingBytes >= windowBytes) {
            return null;
        }
        final MemberEvent event = backlog.pollFirst();
        backlogBytes -= Window.bytesOf(event);
        outstandingBytes += Window.bytesOf(event);
        return event;
    }

    /** Takes all waiting events, to be passed on whatever the window is, because nothing follows. */
    List<MemberEvent> takeAll() {
        final List<MemberEvent> rest = List.copyOf(backlog);
        backlog.clear();
        backlogBytes = 0;
        return rest;
    }

    /** Drops the waiting events and accepts no more. Returns how many bytes were dropped. */
    long close() {
        final long droppedBytes = backlogBytes;
        isClosed = true;
        backlog.clear();
        backlogBytes = 0;
        return droppedBytes;
    }

    boolean isClosed() {
        return isClosed;
    }

    long backlogBytes() {
        return backlogBytes;
    }

    /** How long the member has consumed nothing while events wait for it here; 0 if none do. */
    long stalledNs(final long nowNs) {
        return backlog.isEmpty() ? 0 : nowNs - lastTakenNs;
    }
}
