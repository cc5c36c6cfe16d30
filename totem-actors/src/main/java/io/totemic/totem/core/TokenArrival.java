/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.OrfToken;

/**
 * The tracker's half of a token visit, and what it passes on to the holder.
 *
 * <p>The steps of a visit, and who does them:
 *
 * <pre>
 *  1 check length and range of the token                  link, FrameSanity
 *  2 check ring and duplicate                             tracker, {@link #run}
 *  3 free what all members have, deliver what is safe     tracker
 *  4 serve the retransmit list                            tracker
 *  5 request missing frames, mark congestion              tracker
 *  6 count idle visits, decide whether to hold the token  holder, {@link TokenVisit#run}
 *  7 flow control                                         holder
 *  8 number and send new frames                           holder
 *  9 write fcc, backlog and aru                           holder
 * 10 detect failure to receive                            holder
 * 11 progress of recovery                                 holder
 * 12 pass the token on, in the middle of the new frames   holder
 * 13 store and deliver own frames                         tracker, on Originated
 * </pre>
 *
 * <p>Differs from Corosync: ring and duplicate are checked before anything else, so that a stray token neither frees
 * messages nor counts as an idle visit.
 *
 * <p>Source: paper section 4.
 *
 * @param token as it arrived, but with the retransmit list as this node leaves it
 * @param requestsOnArrival the retransmit list as it arrived
 * @param retransmitted frames that this node sent again in this visit
 * @param trackerAru seq up to which this node has received everything, without the frames of this visit
 * @param released highest seq freed
 * @param hasNewPieces whether a missing piece has arrived since the last visit
 */
public record TokenArrival(
        OrfToken token,
        int[] requestsOnArrival,
        int retransmitted,
        int trackerAru,
        int released,
        boolean hasNewPieces) {

    /** The result of the tracker's half. */
    record Outcome(TokenArrival arrival, Retransmission served, int requested) {}

    /**
     * Runs the tracker's half on {@code frames}.
     *
     * @return null if the token is a duplicate, is of another ring, or has a seq beyond the queue or before aru
     */
    static Outcome run(
            final OrfToken token,
            final RingFrames frames,
            final boolean isOperational,
            final FrameLimit limit,
            final TotemSettings settings,
            final long nowNs) {
        final SortQueue queue = frames.queue;
        if (!token.ringId().equals(frames.ringId)
                || !SequenceNumbers.isAfter(token.tokenSeq(), frames.lastTokenSeq)
                || token.seq() - queue.released() > SortQueue.CAPACITY
                || (!token.isReserved() && SequenceNumbers.isBefore(token.seq(), queue.aru()))) {
            return null;
        }
        frames.noteToken(token, isOperational);

        final boolean hasNewPieces = frames.partials.onToken();
        final RequestList requests = frames.requestList;
        requests.clear();
        final Retransmission served = Retransmission.serve(token, frames, settings, requests);
        final int unserved = requests.size();
        // After an accelerated token, frames of the last rotation may still be on their way.
        final int expected = settings.flow().acceleratedWindow() == 0 ? token.seq() : frames.lastTokenHighSeq;
        frames.lastTokenHighSeq = token.seq();
        if (hasNewPieces) {
            limit.onPiece();
        }
        limit.onToken(nowNs);
        if (frames.requests.add(requests, expected, token.congestion().isPresent(), nowNs)) {
            limit.onRepeatedRequest(nowNs);
        }
        final Congestion congestion = congestionAfter(token.congestion(), limit.framePieces(), frames, hasNewPieces);
        final boolean isUnchanged = token.retransmitRequestCount() == 0
                && requests.size() == 0
                && !token.congestion().isPresent()
                && !congestion.isPresent();
        return new Outcome(
                new TokenArrival(
                        isUnchanged
                                ? token
                                : token.edit()
                                        .retransmitRequests(requests.seqs())
                                        .congestion(congestion)
                                        .build(),
                        token.retransmitRequests(),
                        served.countedFrames(),
                        frames.aruFor(token),
                        queue.released(),
                        hasNewPieces),
                served,
                requests.size() - unserved);
    }

    /** The strictest limit of any member holds. It ends after one rotation, unless a member still wants it. */
    private static Congestion congestionAfter(
            final Congestion arrived, final int ownPieces, final RingFrames frames, final boolean hasNewPieces) {
        final boolean isOwn = ownPieces > 0 && (arrived.hops() <= 1 || ownPieces <= arrived.framePieces());
        final int hops = isOwn ? frames.congestionHops : arrived.hops() - 1;
        return hops <= 0
                ? Congestion.NONE
                : new Congestion(
                        isOwn ? ownPieces : arrived.framePieces(),
                        hops,
                        (arrived.repairs() + (hasNewPieces ? 1 : 0)) & 0xFF,
                        frames.requestList.pieces());
    }
}
