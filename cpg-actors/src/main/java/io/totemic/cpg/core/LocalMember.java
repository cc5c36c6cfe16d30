/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A member of a group on this node. Called only by the cpg actor. */
final class LocalMember {

    /** A multicast whose sender waits for its delivery. */
    record Awaited(long ordinal, long ticket) {}

    final GroupMember member;
    final String group;

    /** The header of each of its multicasts. */
    final byte[] multicastHeader;

    final Subscription subscription;
    final Deque<Awaited> awaited = new ArrayDeque<>();

    /** Payloads of its multicasts in one piece that have not been delivered yet, in order. */
    final Deque<byte[]> sent = new ArrayDeque<>();

    boolean isJoined;
    boolean isLeaving;

    /** The member leaves as soon as its large message has been delivered. */
    boolean isLeaveWaiting;

    /** One of its multicasts was refused for lack of capacity. */
    boolean isTryingAgain;

    /** Tickets of those who wait for capacity for its messages. */
    final List<Long> awaitingCapacity = new ArrayList<>();

    /** Bytes that it may still send while the ring is throttled. */
    long allowanceBytes;

    /** Its large message that has not been delivered yet; null if there is none. */
    LargeMessage large;

    /** The ticket that waits for the latest part of {@link #large}; -1 if none does. */
    long partTicket = -1;

    /** Whether it receives large messages in parts. */
    boolean takesParts;

    /** Whether it is told of gaps. */
    boolean watchesGaps;

    Lag lag = Lag.NONE;

    /** Whether the other nodes were last told that it is behind. */
    boolean isLagAnnounced;

    int chains;
    long accepted;
    private long delivered;

    LocalMember(final GroupMember member, final String group, final long windowBytes) {
        this.member = member;
        this.group = group;
        multicastHeader = CpgMessage.multicastHeader(member.number());
        subscription = new Subscription(windowBytes);
    }

    /**
     * One of its messages was delivered, in the order in which they were accepted. Returns the ticket that waits for
     * it, or -1.
     */
    long onOwnDelivered() {
        delivered++;
        if (awaited.isEmpty() || awaited.peekFirst().ordinal() != delivered) {
            return -1;
        }
        return awaited.pollFirst().ticket();
    }
}
