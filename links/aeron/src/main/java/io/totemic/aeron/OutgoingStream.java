/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

/** One publication. It is opened without waiting, and opened again when its positions are used up. */
final class OutgoingStream implements AutoCloseable {

    private static final int SENDER_POSITION_TYPE_ID = 2;
    private static final int OFFERS_PER_TERM_ROTATION = 3;

    private final Aeron aeron;
    private final String channel;
    private final int streamId;
    private final IntSupplier sessionIds;
    private final IntSupplier datagramBytes;
    private final BufferClaim claim = new BufferClaim();
    private long pendingId;
    private ExclusivePublication publication;
    private int senderPositionId = CountersReader.NULL_COUNTER_ID;

    OutgoingStream(
            final Aeron aeron,
            final String channel,
            final int streamId,
            final IntSupplier sessionIds,
            final IntSupplier datagramBytes) {
        this.aeron = aeron;
        this.channel = channel;
        this.streamId = streamId;
        this.sessionIds = sessionIds;
        this.datagramBytes = datagramBytes;
        this.pendingId = add();
    }

    private long add() {
        return aeron.asyncAddExclusivePublication(channel + "|session-id=" + sessionIds.getAsInt(), streamId);
    }

    /** Takes the publication over once the driver has created it; returns whether it is open. */
    boolean isOpen() {
        if (publication != null) {
            return true;
        }
        final ExclusivePublication made = aeron.getExclusivePublication(pendingId);
        if (made == null) {
            return false;
        }
        publication = made;
        return true;
    }

    /** Offers a frame, and repeats the offer if a term ends. Returns the same as {@link Publication#offer}. */
    long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (publication == null) {
            return Publication.NOT_CONNECTED;
        }
        final int segmentBytes = datagramBytes.getAsInt();
        if (length > segmentBytes - DataHeaderFlyweight.HEADER_LENGTH) {
            return offerInSegments(buffer, offset, length, segmentBytes);
        }
        long result = Publication.ADMIN_ACTION;
        for (int i = 0; i < OFFERS_PER_TERM_ROTATION && result == Publication.ADMIN_ACTION; i++) {
            result = publication.offer(buffer, offset, length);
        }
        return result;
    }

    /**
     * Sends a frame in fragments of one segment each. If one is refused, the next offer starts again with the first,
     * and receivers drop the fragments that they have.
     */
    private long offerInSegments(
            final DirectBuffer buffer, final int offset, final int length, final int segmentBytes) {
        if (!publication.isConnected()) {
            return Publication.NOT_CONNECTED;
        }
        final int most = segmentBytes - DataHeaderFlyweight.HEADER_LENGTH;
        final long neededBytes = (length / most + 2L) * segmentBytes;
        if (publication.availableWindow() < neededBytes
                && publication.maxPossiblePosition() - publication.position() > neededBytes) {
            return Publication.BACK_PRESSURED;
        }
        long result = 0;
        for (int at = 0; at < length; at += most) {
            final int bytes = Math.min(most, length - at);
            result = claim(bytes);
            if (result < 0) {
                return result;
            }
            claim.buffer().putBytes(claim.offset(), buffer, offset + at, bytes);
            claim.flags((byte) ((at == 0 ? FrameDescriptor.BEGIN_FRAG_FLAG : 0)
                    | (at + bytes == length ? FrameDescriptor.END_FRAG_FLAG : 0)));
            claim.commit();
        }
        return result;
    }

    private long claim(final int bytes) {
        long result = Publication.ADMIN_ACTION;
        for (int i = 0; i < OFFERS_PER_TERM_ROTATION && result == Publication.ADMIN_ACTION; i++) {
            result = publication.tryClaim(bytes, claim);
        }
        return result;
    }

    /** Whether everything that was offered has been sent, or never will be because no receiver is connected. */
    boolean isFlushed() {
        if (publication == null || !publication.isConnected()) {
            return true;
        }
        final CountersReader counters = aeron.countersReader();
        if (senderPositionId == CountersReader.NULL_COUNTER_ID) {
            senderPositionId =
                    counters.findByTypeIdAndRegistrationId(SENDER_POSITION_TYPE_ID, publication.registrationId());
            if (senderPositionId == CountersReader.NULL_COUNTER_ID) {
                return true;
            }
        }
        return counters.getCounterValue(senderPositionId) >= publication.position();
    }

    boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    boolean hasWindow() {
        return publication != null && publication.availableWindow() > 0;
    }

    /** Session of the open publication; 0 before it is open. */
    int sessionId() {
        return publication == null ? 0 : publication.sessionId();
    }

    boolean isOpenSession(final int sessionId) {
        return publication != null && publication.sessionId() == sessionId;
    }

    /** Channel and parameters, without the session. */
    String channel() {
        return channel;
    }

    /** Closes the stream for good; what it has not sent yet is lost. */
    @Override
    public void close() {
        if (isOpen()) {
            publication.close();
            publication = null;
        } else {
            aeron.asyncRemovePublication(pendingId);
        }
    }

    void reopen() {
        if (publication != null) {
            publication.close();
            publication = null;
            senderPositionId = CountersReader.NULL_COUNTER_ID;
            pendingId = add();
        }
    }
}
