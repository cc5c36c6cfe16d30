/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Dispatch;
import io.totemic.protocol.message.Forward;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The messages that wait for the token, and how they are packed into frames.
 *
 * <p>There are two queues. Messages of the sync barrier go first. Application messages are blocked from the
 * installation of a ring until its members are synchronised. A message that was only partly sent when its ring ended is
 * sent again from the start on the next ring, and all receivers discard its first part; so it is delivered once, on one
 * ring.
 */
final class SendQueue {

    private final Deque<OutgoingMessage> sync = new ArrayDeque<>();
    private final Deque<OutgoingMessage> application = new ArrayDeque<>();
    private final int maxPayloadBytes;
    private final PacketBuilder packet = new PacketBuilder();
    private boolean isApplicationBlocked = true;
    private long waitingBytes;
    private int ordinaryMessages;

    // The queue whose first message is partly sent, and how many bytes of it were sent, including the service byte.
    private Deque<OutgoingMessage> partial;
    private int partialOffset;
    private int fragmentId;

    private long returnableBytes;

    /** Whether all messages that were packed since {@link #takeHint} are safe calls for which only this node waits. */
    private boolean hasPackedOnlyCalls = true;

    SendQueue(final int maxPayloadBytes) {
        this.maxPayloadBytes = maxPayloadBytes;
    }

    void add(final OutgoingMessage message) {
        (message.service() == ServiceId.SYNC ? sync : application).addLast(message);
        waitingBytes += queuedBytes(message);
        ordinaryMessages += message.dispatch().isOrdinary() ? 1 : 0;
    }

    /** A ring was installed: drops the barrier's messages for the previous one, and restarts a partly sent message. */
    void onInstall() {
        isApplicationBlocked = true;
        for (OutgoingMessage stale = sync.pollFirst(); stale != null; stale = sync.pollFirst()) {
            waitingBytes -= queuedBytes(stale);
            ordinaryMessages--;
        }
        partial = null;
        partialOffset = 0;
        fragmentId = 0;
    }

    /** The members are synchronised: application messages may be sent. */
    void unblockApplication() {
        isApplicationBlocked = false;
    }

    /** Whether there is nothing that may be sent. */
    boolean isEmpty() {
        return sync.isEmpty() && (isApplicationBlocked || application.isEmpty());
    }

    /** Whether a message waits that no sequencer may number. */
    boolean hasOrdinary() {
        return ordinaryMessages > 0;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** Frames needed for everything that waits; an estimate for flow control. */
    int backlogFrames() {
        return isEmpty() ? 0 : (int) Math.min(Integer.MAX_VALUE / 2, waitingBytes / maxPayloadBytes + 1);
    }

    /**
     * Bytes of group messages that were completely packed since the last call; their credit is returned. Other services
     * have no credit.
     */
    long takeReturnableBytes() {
        final long bytes = returnableBytes;
        returnableBytes = 0;
        return bytes;
    }

    /**
     * The next packet, at most as long as the maximum payload; null if nothing can be sent. Safe if any message in it
     * is.
     */
    Packet nextPacket() {
        return nextPacket(maxPayloadBytes);
    }

    /** The same with a limit for this packet alone. */
    Packet nextPacket(final int maxBytes) {
        return pack(Math.min(maxBytes, maxPayloadBytes), false);
    }

    /** The next packet for a sequencer, which ends before the first ordinary message; null if there is none. */
    Packet nextForward(final int maxBytes) {
        return pack(Math.min(maxBytes, maxPayloadBytes), true);
    }

    private Packet pack(final int maxBytes, final boolean isForward) {
        if (!canPack(nextLine(), isForward)) {
            return null;
        }
        int mayLack = Forward.ANY;
        boolean isUrgent = false;
        packet.begin(partial == null ? 0 : fragmentId, maxBytes);
        boolean isFragmented = false;
        while (!isFragmented) {
            final Deque<OutgoingMessage> line = nextLine();
            if (!canPack(line, isForward)) {
                break;
            }
            final OutgoingMessage message = line.peekFirst();
            final int remaining = message.lengthBytes() + PacketLayout.SERVICE_BYTES - partialOffset;
            final int capacityBytes = packet.capacityForMessage();
            if (capacityBytes < Math.min(remaining, PacketBuilder.SMALLEST_FRAGMENT_BYTES)) {
                break;
            }
            final int taken = Math.min(remaining, capacityBytes);
            packet.append(message, partialOffset, taken);
            mayLack = Math.min(mayLack, message.mayLack());
            isUrgent |= message.dispatch().purpose() == Dispatch.Purpose.URGENT_CALL;
            hasPackedOnlyCalls &= message.isSafe() && message.dispatch().purpose() == Dispatch.Purpose.CALL;
            isFragmented = taken < remaining;
            if (isFragmented) {
                partial = line;
                partialOffset += taken;
                fragmentId = fragmentId % PacketLayout.FRAGMENT_ID_MAX + 1;
            } else {
                complete(line);
            }
        }
        return new Packet(packet.build(isFragmented ? fragmentId : 0), mayLack, isUrgent);
    }

    private static boolean canPack(final Deque<OutgoingMessage> line, final boolean isForward) {
        return line != null && !(isForward && line.getFirst().dispatch().isOrdinary());
    }

    /** Whether the delivery of what was packed since the last call is likely to cause this node's next message. */
    boolean takeHint() {
        final boolean hint = hasPackedOnlyCalls;
        hasPackedOnlyCalls = true;
        return hint;
    }

    private Deque<OutgoingMessage> nextLine() {
        if (partial != null) {
            return partial;
        }
        if (!sync.isEmpty()) {
            return sync;
        }
        return isApplicationBlocked || application.isEmpty() ? null : application;
    }

    private void complete(final Deque<OutgoingMessage> line) {
        final OutgoingMessage message = line.removeFirst();
        waitingBytes -= queuedBytes(message);
        ordinaryMessages -= message.dispatch().isOrdinary() ? 1 : 0;
        if (message.service() == ServiceId.CPG) {
            returnableBytes += message.lengthBytes();
        }
        partial = null;
        partialOffset = 0;
    }

    private static int queuedBytes(final OutgoingMessage message) {
        return message.lengthBytes() + PacketLayout.SERVICE_BYTES + PacketLayout.LENGTH_BYTES;
    }
}
