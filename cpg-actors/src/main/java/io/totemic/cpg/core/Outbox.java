/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.Dispatch;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceId;
import java.util.Collection;

/** Submits the messages of this node's members within its credit, large ones in chunks, and says when there is room. */
final class Outbox {

    private static final int CHUNK_BYTES = 64 * 1024;

    /** Maximum number of bytes of a large message that are on their way. */
    private static final int CHUNKS_WINDOW_BYTES = 1024 * 1024;

    private final CpgSettings settings;
    private final Backlog backlog;
    private final LocalMembers locals;
    private final Pauses pauses;
    private final LargeTurns turns;
    private long creditBytes;

    Outbox(
            final CpgSettings settings,
            final Backlog backlog,
            final LocalMembers locals,
            final Pauses pauses,
            final LargeTurns turns) {
        this.pauses = pauses;
        this.turns = turns;
        this.settings = settings;
        this.backlog = backlog;
        this.locals = locals;
        creditBytes = settings.creditBytes();
    }

    boolean hasRoom(final LocalMember local, final int payloadBytes) {
        final boolean hasCapacity =
                payloadBytes > CpgMessage.PIECE_MAX_BYTES || creditBytes >= payloadBytes + CpgMessage.HEADER_BYTES;
        if (pauses.holds(local)) {
            return false;
        }
        return local.large == null && hasCapacity && !backlog.isRefused(local);
    }

    void send(
            final LocalMember local,
            final SendOptions options,
            final Dispatch dispatch,
            final byte[] payload,
            final long ticket,
            final Effects<CpgEffect> out) {
        local.accepted++;
        backlog.onAccepted(local, payload.length);
        if (options.isDeliveryAwaited()) {
            local.awaited.addLast(new LocalMember.Awaited(local.accepted, ticket));
        }
        if (payload.length > CpgMessage.PIECE_MAX_BYTES) {
            local.large = new LargeMessage(payload, payload.length, options, local.chains++, CHUNK_BYTES);
            locals.onSending(local);
            submitChunks(local, out);
        } else {
            local.sent.addLast(payload);
            submit(
                    new OutgoingMessage(ServiceId.CPG, options.guarantee(), local.multicastHeader, payload, dispatch),
                    out);
        }
    }

    /** Takes a part of a large message; see {@link ClosedGroups#onPart}. Returns false if it continues no message. */
    boolean sendPart(final LocalMember local, final Payload part, final long ticket, final Effects<CpgEffect> out) {
        if (part.offset() == 0) {
            abandonParts(local, out);
            if (local.large != null) {
                return false;
            }
            local.large =
                    new LargeMessage(part.bytes(), part.wholeLength(), SendOptions.AGREED, local.chains++, CHUNK_BYTES);
            locals.onSending(local);
        } else if (local.large == null || !local.large.add(part)) {
            return false;
        }
        local.partTicket = ticket;
        submitChunks(local, out);
        return true;
    }

    /** Gives up the message that the member was sending in parts, if there is one. Nobody will receive it. */
    void abandonParts(final LocalMember local, final Effects<CpgEffect> out) {
        if (local.large != null && local.large.isInParts()) {
            local.large.breakOff(local.member.number()).ifPresent(chunk -> submit(Guarantee.AGREED, chunk, out));
            local.large = null;
            answerPart(local, SendResult.TryAgain.INSTANCE, out);
        }
    }

    void answerPart(final LocalMember local, final SendResult result, final Effects<CpgEffect> out) {
        if (local.partTicket >= 0) {
            out.add(new CpgEffect.Answer(local.partTicket, result));
            local.partTicket = -1;
        }
    }

    void onCredit(final long bytes, final Effects<CpgEffect> out) {
        creditBytes += bytes;
        resume(out);
    }

    /** Lets those continue whose reason to wait has gone. */
    void resume(final Effects<CpgEffect> out) {
        for (final LocalMember local : locals.sending()) {
            if (local.large != null) {
                submitChunks(local, out);
            }
        }
        notifyFlowControl(out);
    }

    void submit(final Guarantee guarantee, final byte[] body, final Effects<CpgEffect> out) {
        submit(new OutgoingMessage(ServiceId.CPG, guarantee, body), out);
    }

    private void submit(final OutgoingMessage message, final Effects<CpgEffect> out) {
        creditBytes -= message.lengthBytes();
        out.add(new CpgEffect.Submit(message));
    }

    void submitChunks(final LocalMember local, final Effects<CpgEffect> out) {
        if (pauses.holdsChunks(local) || backlog.isOutOfRoom() || (local.large.isRestarted() && turns.holds(local))) {
            return;
        }
        while (local.large.hasNext(CHUNKS_WINDOW_BYTES)
                && creditBytes >= local.large.nextBytes() + CpgMessage.CHUNK_OVERHEAD_BYTES) {
            submit(local.large.options().guarantee(), local.large.next(local.member.number()), out);
        }
        if (local.partTicket >= 0 && local.large.isWaitingForPart()) {
            local.large.dropPart();
            answerPart(local, SendResult.Accepted.INSTANCE, out);
        }
    }

    /** Whether there is capacity for messages of the member, and not only for a small one. */
    boolean isOpen(final LocalMember local) {
        return creditBytes >= settings.creditBytes() / 4
                && local.large == null
                && !backlog.isRefused(local)
                && !pauses.holds(local);
    }

    /** Notifies those whose messages were refused that there is capacity again. */
    void notifyFlowControl(final Effects<CpgEffect> out) {
        for (final LocalMember local : locals.sending()) {
            if (!(local.isTryingAgain || !local.awaitingCapacity.isEmpty()) || !isOpen(local)) {
                continue;
            }
            if (local.isTryingAgain) {
                local.isTryingAgain = false;
                out.add(new CpgEffect.Tell(local.member, new MemberEvent.FlowControl(local.group)));
            }
            local.awaitingCapacity.forEach(ticket -> out.add(new CpgEffect.CompleteWait(ticket)));
            local.awaitingCapacity.clear();
        }
    }

    /**
     * Restarts those large messages of these members whose first chunks were delivered, because a new member lacks
     * them. One that came in parts is given up, and its sender is told.
     */
    void tear(final Collection<LocalMember> senders, final Effects<CpgEffect> out) {
        for (final LocalMember local : senders) {
            if (local.large == null || !local.large.isRestarted()) {
                continue;
            }
            if (local.large.isInParts()) {
                abandonParts(local, out);
            } else {
                local.large.begin(local.chains++);
                submitChunks(local, out);
            }
        }
    }
}
