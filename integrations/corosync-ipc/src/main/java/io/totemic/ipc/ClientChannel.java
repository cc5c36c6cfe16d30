/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.SharedRing;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.protocol.group.Payload;
import java.util.ArrayDeque;

/**
 * The messages between this node and one client. For each event, the client also receives one byte on its socket, which
 * signals the event. Events and signals for which the ring or the socket has no room wait here.
 *
 * <p>Used only on the client loop.
 */
final class ClientChannel {

    /** An event that waits for room in the ring. */
    private record Event(byte[] head, Payload tail, int from, int count) {}

    private final ClientSocket socket;
    private final ClientRings rings;
    private final ClientRequest request;
    private final ArrayDeque<Event> waiting = new ArrayDeque<>();
    private int owedSignals;
    private long receivedEvents;
    private long waitingBytes;
    private boolean isBroken;

    ClientChannel(final ClientSocket socket, final ClientRings rings) {
        this.socket = socket;
        this.rings = rings;
        request = new ClientRequest(rings.requests().ring());
    }

    /** The socket of the client, to be watched and closed. */
    ClientSocket socket() {
        return socket;
    }

    /** The next request. Null if there is none, or if the client has violated the protocol. */
    ClientRequest next() {
        final int size = request.next();
        if (size >= 0) {
            return request;
        }
        isBroken |= size != SharedRing.NONE;
        return null;
    }

    /** Marks the client as broken, so that it is disconnected. */
    void drop() {
        isBroken = true;
    }

    /** Responds to the request for which the client is waiting. */
    void respond(final ClientMessage response) {
        // The client continues when it receives the response. By then, the events that were sent before must be
        // visible, and there must be room for its next request.
        flush();
        final byte[] bytes = response.toBytes();
        final SharedRing ring = rings.responses().ring();
        // A client that waits for each response always has room for one.
        isBroken |= !ring.write(bytes, bytes.length, null, 0, 0) || !ring.post();
    }

    /** Sends an event. */
    void tell(final ClientMessage event) {
        tell(event, null, 0, 0);
    }

    /** Sends an event that ends with {@code count} bytes of {@code tail}. */
    void tell(final ClientMessage head, final Payload tail, final int from, final int count) {
        if (!waiting.isEmpty() || !write(head.toBytes(), tail, from, count)) {
            waiting.addLast(new Event(head.toBytes(), tail, from, count));
            waitingBytes += head.toBytes().length + count;
        }
    }

    private boolean write(final byte[] head, final Payload tail, final int from, final int count) {
        if (!rings.events().ring().write(head, head.length, tail, from, count)) {
            return false;
        }
        owedSignals++;
        receivedEvents++;
        return true;
    }

    /** Sends as much as there is room for. Returns whether anything is left, so that this must be called again. */
    boolean flush() {
        rings.requests().ring().giveBack();
        for (Event event = waiting.peekFirst(); event != null; event = waiting.peekFirst()) {
            if (!write(event.head, event.tail, event.from, event.count)) {
                break;
            }
            waiting.removeFirst();
            waitingBytes -= event.head.length + event.count;
        }
        isBroken |= !rings.events().ring().post();
        if (owedSignals > 0) {
            final int sent = socket.signal(owedSignals);
            isBroken |= sent == ClientSocket.ENDED;
            owedSignals -= Math.max(0, sent);
        }
        return !isBroken && (owedSignals > 0 || !waiting.isEmpty());
    }

    /** Number of events that were written to the ring so far. */
    long receivedEvents() {
        return receivedEvents;
    }

    /** Size of the events that wait until the client has read earlier ones, in bytes. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** Number of events that wait until the client has read earlier ones. */
    int waitingEvents() {
        return waiting.size();
    }

    /** Whether the client is gone, or has violated the protocol. */
    boolean isBroken() {
        return isBroken;
    }

    /** Reads the bytes with which the client signals requests. */
    void drainSignals() {
        isBroken |= socket.drain() == ClientSocket.ENDED;
    }

    /** Releases the shared memory. No other method may be called afterwards. */
    void close() {
        isBroken = true;
        waiting.clear();
        rings.close();
    }
}
