/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.memory.ClientBudget;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A connection of a tool, with its request, and the answers that have not been sent. Used only on the client loop. */
final class ToolCall {

    /** A tool that does not read is disconnected before it fills the memory of the node. */
    private static final int UNSENT_MAX_BYTES = 4 * 1024 * 1024;

    /** So is one that holds more than a small answer and reads nothing for this long. */
    private static final long HANGS_NS = TimeUnit.MINUTES.toNanos(1);

    /** An answer up to this length may use the room that the budget keeps for small requests. */
    private static final int SMALL_BYTES = 64 * 1024;

    private final ClientBudget budget;
    private final ClientBudget.Account account;
    private final ClientSocket socket;
    private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
    private byte[] request = new byte[ToolProtocol.REQUEST_HEADER_BYTES];
    private int received;
    private boolean hasHeader;
    private int sent;
    private long unsentBytes;
    private boolean isWaiting;
    private boolean isCutOff;
    private long lastReadNs;

    ToolCall(final ClientSocket socket, final ClientBudget budget) {
        this.budget = budget;
        account = budget.open(ClientBudget.Use.HANDLES);
        this.socket = socket;
    }

    ClientSocket socket() {
        return socket;
    }

    /** Reads what the tool has sent. Returns false if the tool is gone. */
    boolean receive() {
        if (socket.isClosed()) {
            return false;
        }
        if (isAsked()) {
            return socket.drain() != ClientSocket.ENDED;
        }
        final int count = socket.receive(request, received, request.length - received);
        received += Math.max(0, count);
        if (received == request.length && !hasHeader) {
            final int bytes = ByteBuffer.wrap(request).getInt();
            hasHeader = true;
            received = 0;
            request = new byte[Math.max(0, Math.min(bytes, ToolProtocol.REQUEST_MAX_BYTES))];
        }
        return count != ClientSocket.ENDED;
    }

    /** Whether the request is complete. */
    boolean isAsked() {
        return hasHeader && received == request.length;
    }

    /** The words of the complete request; empty if it is not valid. */
    List<String> words() {
        return ToolProtocol.arguments(request);
    }

    /** Adds an answer, to be sent by {@link #send}. */
    void add(final ToolAnswer answer) {
        if (isCutOff || socket.isClosed()) {
            return;
        }
        byte[] bytes = ToolProtocol.toBytes(answer);
        if (!tryHold(bytes.length)) {
            // The last thing that the tool hears, so that it does not go on with a gap.
            isCutOff = true;
            bytes = ToolProtocol.toBytes(
                    ToolAnswer.failed("The budget for clients has no room. Error CS_ERR_NO_MEMORY\n"));
            account.take(bytes.length);
        }
        if (unsent.isEmpty()) {
            lastReadNs = System.nanoTime();
        }
        unsent.addLast(bytes);
        unsentBytes += bytes.length;
    }

    /** Takes room in the budget until the call ends; counts a refusal if there is none. */
    boolean tryHold(final long bytes) {
        final boolean isTaken = account.tryTake(bytes, account.heldBytes() + bytes <= SMALL_BYTES);
        if (!isTaken) {
            budget.onRefused("the answer to a tool");
        }
        return isTaken;
    }

    /** Whether there will be no more answers, because there was no room for one. */
    boolean isCutOff() {
        return isCutOff;
    }

    /** Returns all room. */
    void onEnded() {
        unsent.clear();
        account.close();
    }

    /** Sends as much as there is room for. Returns false if the tool is gone, or does not read. */
    boolean send() {
        while (!unsent.isEmpty() && !socket.isClosed()) {
            final byte[] answer = unsent.getFirst();
            final int count = socket.send(answer, sent, answer.length - sent);
            if (count == ClientSocket.ENDED) {
                return false;
            }
            sent += count;
            if (count > 0) {
                lastReadNs = System.nanoTime();
            }
            unsentBytes -= count;
            if (sent == answer.length) {
                account.release(unsent.removeFirst().length);
                sent = 0;
            } else if (count == 0) {
                return unsentBytes < UNSENT_MAX_BYTES
                        && (unsentBytes <= SMALL_BYTES || System.nanoTime() - lastReadNs < HANGS_NS);
            }
        }
        return !socket.isClosed();
    }

    /** Whether all answers have been sent. */
    boolean isSent() {
        return unsent.isEmpty();
    }

    /** Whether it will be tried again to send. */
    boolean isWaiting() {
        return isWaiting;
    }

    void setWaiting(final boolean isWaitingNow) {
        isWaiting = isWaitingNow;
    }
}
