/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.SharedRing;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.group.Payload;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * The messages between this node and one client. For each event, the client also receives one byte on its socket, which
 * signals the event. Events and signals for which the ring or the socket has no room wait here.
 *
 * <p>Used only on the client loop.
 */
final class ClientChannel {

    /** What a connection takes of the budget, and may then use without asking: enough for a modest client. */
    static final int PREPAID_BYTES = 64 * 1024;

    /** About the memory that a waiting event needs beside its bytes. */
    private static final int EVENT_BYTES = 128;

    /**
     * An event that waits for room in the ring.
     *
     * @param onWritten null unless the tail is paid for already
     */
    private record Event(byte[] head, Payload tail, int from, int count, Runnable onWritten) {

        int ownBytes() {
            return head.length + EVENT_BYTES;
        }

        Payload unpaidTail() {
            return onWritten == null ? tail : null;
        }

        int unpaidBytes() {
            return onWritten == null ? ownBytes() + count : 0;
        }
    }

    private final ClientSocket socket;
    private final ClientRings rings;
    private final ClientRequest request;
    private final ClientBudget budget;
    private final UnreadEvents unread;
    private final ClientBudget.Account handles;
    private final ArrayDeque<Event> waiting = new ArrayDeque<>();
    private BooleanSupplier isHeld = () -> false;
    private int owedSignals;
    private long receivedEvents;
    private long waitingBytes;
    private long unpaidBytes;
    private boolean isBroken;

    ClientChannel(
            final ClientSocket socket, final ClientRings rings, final ClientBudget budget, final UnreadEvents unread) {
        this.budget = budget;
        this.unread = unread;
        handles = budget.open(ClientBudget.Use.HANDLES, PREPAID_BYTES / 2);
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

    /** Leaves the request that {@link #next} has just returned with the client, to be read again. */
    void putBack() {
        rings.requests().ring().putBack();
    }

    /** The requests that wait in the client's memory. */
    SharedRing requests() {
        return rings.requests().ring();
    }

    /** The budget of all clients. */
    ClientBudget budget() {
        return budget;
    }

    /** Takes room for an iterator, tracker or buffer of this client; counts a refusal if there is none. */
    boolean tryHold(final long bytes, final String what) {
        final boolean isTaken = handles.tryTake(bytes);
        if (!isTaken) {
            budget.onRefused(what);
        }
        return isTaken;
    }

    /** Returns what {@link #tryHold} has taken. */
    void release(final long bytes) {
        handles.release(bytes);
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

    /** Lets all events wait while this condition holds, as if the client had no room for them. */
    void holdEventsWhile(final BooleanSupplier condition) {
        isHeld = condition;
    }

    /** Whether events wait although the client may have room for them. */
    boolean areEventsHeld() {
        return isHeld.getAsBoolean();
    }

    /** Sends an event. */
    void tell(final ClientMessage event) {
        tell(event, null, 0, 0);
    }

    /** Sends an event that ends with {@code count} bytes of {@code tail}. */
    void tell(final ClientMessage head, final Payload tail, final int from, final int count) {
        tell(head, tail, from, count, null);
    }

    /** The same for a tail that the budget holds already, until {@code onWritten} is run or the client is gone. */
    void tell(final ClientMessage head, final Payload tail, final int from, final int count, final Runnable onWritten) {
        if (!waiting.isEmpty() || !write(head.toBytes(), tail, from, count)) {
            final Event event = new Event(head.toBytes(), tail, from, count, onWritten);
            waiting.addLast(event);
            waitingBytes += event.head.length + count;
            unpaidBytes += event.unpaidBytes();
            unread.add(event.ownBytes(), event.unpaidTail());
        } else if (onWritten != null) {
            onWritten.run();
        }
    }

    private void removeFirst() {
        final Event event = waiting.removeFirst();
        waitingBytes -= event.head.length + event.count;
        unpaidBytes -= event.unpaidBytes();
        unread.remove(event.ownBytes(), event.unpaidTail());
        if (event.onWritten != null) {
            event.onWritten.run();
        }
    }

    /** Drops the waiting events, which the client will never read. */
    void dropEvents() {
        while (!waiting.isEmpty()) {
            removeFirst();
        }
    }

    private boolean write(final byte[] head, final Payload tail, final int from, final int count) {
        if (areEventsHeld() || !rings.events().ring().write(head, head.length, tail, from, count)) {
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
            removeFirst();
        }
        isBroken |= !rings.events().ring().post();
        if (owedSignals > 0) {
            final int sent = socket.signal(owedSignals);
            isBroken |= sent == ClientSocket.ENDED;
            owedSignals -= Math.max(0, sent);
        }
        return !isBroken && (owedSignals > 0 || !waiting.isEmpty());
    }

    /** A number that changes when the client reads, even too little to make room for the next event. */
    long progress() {
        return (receivedEvents << Integer.SIZE) + rings.events().ring().readerIndex();
    }

    /** Size of the events that wait until the client has read earlier ones, in bytes. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** The memory that these events take, without those whose tails were paid for before. */
    long unpaidBytes() {
        return unpaidBytes;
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
        dropEvents();
        handles.close();
        rings.close();
    }
}
