/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ByteGroup;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.ipc.core.Outbox;
import io.totemic.ipc.core.PartsOfMessage;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * The messages of one client of cpg, within the budget. A request for which there is no room stays with the client.
 *
 * <p>A long message is kept whole if the budget has room for it. Its sender can then go on at once, a join does not
 * interrupt it, and the copy that returns to the sender costs nothing. Otherwise each part is passed on before the next
 * is taken, which needs a sender that reads its events meanwhile. See docs/decisions/0102-budget-for-clients.md.
 *
 * <p>Used only on the client loop.
 */
final class CpgSends implements AutoCloseable {

    /** Shorter messages are sent in one piece, and so cannot be passed on in parts. */
    private static final int PIECE_MAX_BYTES = 1024 * 1024;

    /** The only message of a client may use the room for small requests, up to this length. */
    private static final int SMALL_BYTES = 256 * 1024;

    /** A client that waits for the answer to a part and reads nothing for this long is refused, so that it can read. */
    private static final long DEAF_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a part waits for room. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** The connection that sends. */
    interface Sender {
        /** Whether the client must read some of its events before it may cause more. */
        boolean mustRead();

        /** For how long the client has read nothing while events wait for it. */
        long silentNs();

        /** For how long the client may stand still, such as between two parts of a message. */
        long patienceNs();

        /** Passes a part on; the result is given to {@link CpgSends#onPassedOn} with that number. */
        void passOn(Payload part, long number);

        /** No further part of the message that was being passed on will follow. */
        void abandonParts();

        /** Responds to a part. */
        void answerPart(ClientError error);
    }

    private final Sender sender;
    private final ClientBudget budget;
    private final ClientBudget.Account account;
    private final Outbox outbox = new Outbox();

    /** Long messages that were kept, and have not come back from the ring yet. */
    private final ArrayDeque<byte[]> underWay = new ArrayDeque<>();

    /** The long message that is arriving; null if there is none. */
    private PartsOfMessage arriving;

    /** What the further parts of a message are answered that was given up. */
    private ClientError abandoned = ClientError.INVALID_PARAM;

    private long lastPartNs;
    private long lastPartNumber;
    private boolean isPartAwaited;

    /** Until then, parts are not passed on for a client that has shown that it does not read while it sends. */
    private long deafUntilNs = System.nanoTime();

    /** Room that the next request needs and has not got; 0 if it does not wait. */
    private long wantedBytes;

    private boolean isPartWanted;
    private long waitingSinceNs;
    private boolean isWaitCounted;

    /** Room that was taken for the next request. */
    private long reservedBytes;

    CpgSends(final Sender sender, final ClientBudget budget) {
        this.sender = sender;
        this.budget = budget;
        account = budget.open(ClientBudget.Use.MESSAGES, ClientChannel.PREPAID_BYTES / 2);
    }

    /** Whether the next request must stay in the ring. */
    boolean isWaiting() {
        return outbox.isFull() || (wantedBytes > 0 && !tryReserve() && !(isPartWanted && isOutOfPatience()));
    }

    /** Whether time may change something. */
    boolean isPolling() {
        return wantedBytes > 0 || arriving != null;
    }

    /** Whether a message or part can be handled now. */
    boolean admits(final ClientRequest request, final boolean isPart) {
        if (wantedBytes > 0 || reservedBytes >= request.size() + (long) Outbox.MESSAGE_BYTES) {
            // It has waited: either it has room now, or it is refused.
            wantedBytes = 0;
            return true;
        }
        if (isPart && !isToBePassedOn(request)) {
            return true;
        }
        wantedBytes = request.size() + (long) Outbox.MESSAGE_BYTES;
        isPartWanted = isPart;
        isWaitCounted = false;
        if (tryReserve()) {
            return true;
        }
        waitingSinceNs = System.nanoTime();
        return false;
    }

    /** Decides with the first part whether the message is kept. */
    private boolean isToBePassedOn(final ClientRequest part) {
        if (CpgMessages.partKind(part) == CpgMessages.FIRST_PART) {
            begin(CpgMessages.wholeBytes(part));
        }
        return arriving != null && arriving.kept() == null;
    }

    private void begin(final int wholeBytes) {
        abandon(ClientError.TOO_BIG);
        if (!PartsOfMessage.isLength(wholeBytes)) {
            return;
        }
        lastPartNs = System.nanoTime();
        if (account.tryTake(wholeBytes)) {
            arriving = new PartsOfMessage(wholeBytes, true);
        } else if (wholeBytes > PIECE_MAX_BYTES && lastPartNs - deafUntilNs >= 0) {
            arriving = new PartsOfMessage(wholeBytes, false);
        } else {
            refuse(wholeBytes);
        }
    }

    private boolean tryReserve() {
        // A part must not overtake earlier messages.
        if (sender.mustRead() || (isPartWanted && !isEmpty())) {
            return false;
        }
        if (!account.tryTake(wantedBytes, outbox.isEmpty() && wantedBytes <= SMALL_BYTES)) {
            if (!isWaitCounted) {
                isWaitCounted = true;
                budget.onRefused("a message");
            }
            return false;
        }
        reservedBytes += wantedBytes;
        wantedBytes = 0;
        return true;
    }

    private boolean isOutOfPatience() {
        final long waitedNs = System.nanoTime() - waitingSinceNs;
        return waitedNs >= PATIENCE_NS || Math.min(waitedNs, sender.silentNs()) >= DEAF_NS;
    }

    /** A request has been handled: returns the room that it has not used. */
    void onHandled() {
        wantedBytes = 0;
        if (reservedBytes > 0) {
            account.release(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Adds a message that was {@linkplain #admits admitted}. */
    void add(final byte[] message) {
        if (arriving != null && arriving.kept() == null) {
            abandon(ClientError.TRY_AGAIN);
        }
        account.take(message.length + (long) Outbox.MESSAGE_BYTES - reservedBytes);
        reservedBytes = 0;
        outbox.add(message);
    }

    /** Adds a message whose length was not known before, if there is room. */
    boolean tryAdd(final byte[] message) {
        wantedBytes = message.length + (long) Outbox.MESSAGE_BYTES;
        isPartWanted = false;
        isWaitCounted = false;
        final boolean hasRoom = tryReserve();
        if (hasRoom) {
            add(message);
        }
        return hasRoom;
    }

    /** Handles a part that was {@linkplain #admits admitted}, and answers it now or later. */
    void addPart(final ClientRequest request) {
        if (arriving != null && arriving.kept() == null && reservedBytes == 0) {
            giveUp();
        }
        final Payload part = arriving == null ? null : arriving.add(request);
        lastPartNs = System.nanoTime();
        if (part == null) {
            if (arriving != null) {
                abandon(ClientError.INVALID_PARAM);
            }
            sender.answerPart(abandoned);
        } else if (arriving.kept() != null) {
            sendIfComplete();
            sender.answerPart(ClientError.OK);
        } else if (part.length() == 0) {
            sender.answerPart(ClientError.OK);
        } else {
            account.take(part.length());
            isPartAwaited = true;
            waitingSinceNs = lastPartNs;
            sender.passOn(part, ++lastPartNumber);
        }
    }

    private void sendIfComplete() {
        if (!arriving.isComplete()) {
            return;
        }
        final byte[] whole = arriving.kept();
        arriving = null;
        abandoned = ClientError.INVALID_PARAM;
        account.take(Outbox.MESSAGE_BYTES);
        if (whole.length <= PIECE_MAX_BYTES) {
            outbox.add(whole);
        } else {
            outbox.add(whole, Outbox.MESSAGE_BYTES);
            underWay.addLast(whole);
        }
    }

    /** The group service has taken a part of {@code bytes}, or has given its message up. */
    void onPassedOn(final long number, final int bytes, final ClientError result) {
        account.release(bytes);
        if (isPartAwaited && number == lastPartNumber) {
            isPartAwaited = false;
            lastPartNs = System.nanoTime();
            if (result != ClientError.OK) {
                abandon(result);
            } else if (arriving.isComplete()) {
                abandon(ClientError.INVALID_PARAM);
            }
            sender.answerPart(result);
        }
    }

    /** Gives up a message whose sender does not go on, or cannot. */
    void onTime() {
        if (arriving == null || wantedBytes > 0) {
            return;
        }
        final long waitedNs = System.nanoTime() - lastPartNs;
        if (!isPartAwaited && waitedNs >= sender.patienceNs()) {
            abandon(ClientError.TRY_AGAIN);
        } else if (isPartAwaited && !arriving.isComplete() && Math.min(waitedNs, sender.silentNs()) >= DEAF_NS) {
            // Never for the last part: the message may be delivered after all.
            isPartAwaited = false;
            giveUp();
            sender.answerPart(abandoned);
        }
    }

    private void giveUp() {
        if (sender.silentNs() >= DEAF_NS) {
            deafUntilNs = System.nanoTime() + PATIENCE_NS;
        }
        refuse(arriving.wholeBytes());
    }

    private void refuse(final int wholeBytes) {
        budget.onRefused("a long message");
        final boolean isDeaf = System.nanoTime() - deafUntilNs < 0;
        abandon(
                isDeaf && wholeBytes > budget.mostBytes(ClientBudget.Use.MESSAGES)
                        ? ClientError.NO_MEMORY
                        : ClientError.TRY_AGAIN);
    }

    private void abandon(final ClientError answer) {
        if (arriving != null && arriving.kept() != null) {
            account.release(arriving.wholeBytes());
        } else if (arriving != null && !arriving.isComplete()) {
            sender.abandonParts();
        }
        arriving = null;
        abandoned = answer;
    }

    /** The kept message of which {@code part} has come back from the ring; null if it is of no such message. */
    byte[] originalOf(final Payload part) {
        final byte[] whole = underWay.peekFirst();
        if (whole == null || whole.length != part.wholeLength()) {
            return null;
        }
        // It may be of an earlier message of the same length, which was passed on in parts.
        int at = part.offset();
        for (final ByteBuffer piece : part.buffers()) {
            if (!piece.equals(ByteBuffer.wrap(whole, at, piece.remaining()))) {
                return null;
            }
            at += piece.remaining();
        }
        if (at == whole.length) {
            underWay.removeFirst();
        }
        return whole;
    }

    /** The client has been given all of a kept message of its own. */
    void onReturned(final byte[] whole) {
        account.release(whole.length);
    }

    /** Hands the added messages to the group. {@code isAwaited} says that the client waits until {@link #isEmpty}. */
    void sendTo(final ByteGroup group, final boolean isAwaited, final LongConsumer onReceipt) {
        final Outbox.Batch batch = outbox.next(isAwaited || wantedBytes > 0);
        if (batch != null) {
            // Not the batch itself, which would keep its messages until the receipt.
            final long receiptBytes = batch.receiptBytes();
            group.port()
                    .multicastOnCredit(
                            batch.messages(), receiptBytes == 0 ? () -> {} : () -> onReceipt.accept(receiptBytes));
        }
    }

    /** The ring has accepted messages. */
    void onReceipt(final long bytes) {
        outbox.onReceipt(bytes);
        account.release(bytes);
    }

    /** Whether the ring has accepted all messages. */
    boolean isAccepted() {
        return outbox.isEmpty();
    }

    /** Whether the ring has accepted all messages, and delivered the long ones, which end with their sender. */
    boolean isEmpty() {
        return outbox.isEmpty() && underWay.isEmpty();
    }

    /** Whether a long message is on its way through the ring. */
    boolean hasLongUnderWay() {
        return !underWay.isEmpty();
    }

    /** The client is in no group: drops what has not been handed over. */
    void clear() {
        account.release(outbox.clear());
        if (arriving != null && !isPartAwaited) {
            abandon(ClientError.INVALID_PARAM);
        }
    }

    /** The leave of the client has been delivered, so nothing comes back any more. */
    void onLeft() {
        underWay.forEach(this::onReturned);
        underWay.clear();
    }

    @Override
    public void close() {
        account.close();
    }
}
