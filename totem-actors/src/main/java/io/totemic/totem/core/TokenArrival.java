/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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
 *  5 request missing frames                               tracker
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
 */
public record TokenArrival(OrfToken token, int[] requestsOnArrival, int retransmitted, int trackerAru, int released) {

    /** The result of the tracker's half. */
    record Outcome(TokenArrival arrival, List<RegularMessage> retransmissions) {}

    /**
     * Runs the tracker's half on {@code frames}.
     *
     * @return null if the token is a duplicate, is of another ring, or has a seq beyond the queue or before aru
     */
    static Outcome run(
            final OrfToken token,
            final RingFrames frames,
            final boolean isOperational,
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

        final int sent = FlowControl.sentInRotation(token, settings.flow().windowSizeMessages());
        final int budget = Math.min(
                settings.flow().maxMessages(), Math.max(1, settings.flow().windowSizeMessages() - sent));
        final int[] onArrival = token.retransmitRequests();
        final List<RegularMessage> served = onArrival.length == 0 ? List.of() : new ArrayList<>();
        final int[] unserved = onArrival.length == 0 ? onArrival : serve(onArrival, frames, budget, settings, served);
        // After an accelerated token, frames of the last rotation may still be on their way.
        final int expected = settings.flow().acceleratedWindow() == 0 ? token.seq() : frames.lastTokenHighSeq;
        frames.lastTokenHighSeq = token.seq();
        final int[] requests = frames.requests.add(unserved, queue, expected, nowNs);
        return new Outcome(
                new TokenArrival(
                        onArrival.length == 0 && requests.length == 0
                                ? token
                                : token.edit().retransmitRequests(requests).build(),
                        onArrival,
                        served.size(),
                        frames.aruFor(token),
                        queue.released()),
                served);
    }

    /** Adds the frames that are sent again to {@code served}; returns the requests that are not served. */
    private static int[] serve(
            final int[] onArrival,
            final RingFrames frames,
            final int budget,
            final TotemSettings settings,
            final List<RegularMessage> served) {
        final int[] unserved = new int[onArrival.length];
        int unservedCount = 0;
        final VisitBytes bytes = new VisitBytes(settings, 0);
        for (final int seq : onArrival) {
            final RegularMessage frame = served.size() < budget && bytes.hasCapacity() ? frames.queue.get(seq) : null;
            if (frame == null || !frames.vain.mayAnswer(seq)) {
                unserved[unservedCount++] = seq;
            } else {
                served.add(frame);
                bytes.add(frame);
            }
        }
        return Arrays.copyOf(unserved, unservedCount);
    }
}
