/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.journal.Durations;
import io.totemic.journal.NodeJournal;
import io.totemic.journal.RingMeter;
import io.totemic.journal.RingMeter.Counter;
import io.totemic.protocol.message.OrfToken;
import java.util.concurrent.TimeUnit;

/**
 * What happened on the ring within about one second, as one node saw it. Times of messages and tokens are in µs, and
 * null if there were none.
 *
 * @param atMs end of that second in ms since 1970
 * @param rotations visits of the token per second
 * @param rotationP50Us median time between two visits
 * @param rotationP99Us 99th percentile of that time
 * @param safeP50Us median time from the sending of a message of this node until it knew that all members had it
 * @param safeP99Us 99th percentile of that time
 * @param sentMessages messages of this node per second
 * @param deliveredMessages messages of all nodes per second that were delivered here
 * @param deliveredBytes bytes of these messages per second
 * @param backlogMessages messages that waited at all members at the end
 * @param service what the clients of this node have got
 */
@JsonPropertyOrder({
    "atMs",
    "rotations",
    "rotationP50Us",
    "rotationP99Us",
    "safeP50Us",
    "safeP99Us",
    "sentMessages",
    "deliveredMessages",
    "deliveredBytes",
    "backlogMessages",
    "service"
})
public record RateSample(
        long atMs,
        long rotations,
        Long rotationP50Us,
        Long rotationP99Us,
        Long safeP50Us,
        Long safeP99Us,
        long sentMessages,
        long deliveredMessages,
        long deliveredBytes,
        int backlogMessages,
        ServiceSample service) {

    static final double MEDIAN = 0.5;
    static final double NEARLY_ALL = 0.99;

    /** The counters at one moment. */
    record Reading(
            long atMs,
            long atNs,
            Durations.Snapshot rotations,
            Durations.Snapshot spreads,
            long sentMessages,
            long deliveredMessages,
            long deliveredBytes,
            int backlogMessages,
            ServiceSample.Reading service) {

        static Reading of(final NodeJournal journal, final long atMs, final long atNs) {
            final RingMeter meter = journal.meter();
            return new Reading(
                    atMs,
                    atNs,
                    meter.rotations().snapshot(),
                    meter.spreads().snapshot(),
                    meter.get(Counter.SENT_MESSAGES),
                    meter.get(Counter.DELIVERED_MESSAGES),
                    meter.get(Counter.DELIVERED_BYTES),
                    meter.token().map(OrfToken::backlogMessages).orElse(0),
                    ServiceSample.Reading.of(journal.host().service()));
        }
    }

    static RateSample between(final Reading from, final Reading to) {
        final double seconds = Math.max(1, to.atNs - from.atNs) / (double) TimeUnit.SECONDS.toNanos(1);
        final Durations.Snapshot rotations = to.rotations.since(from.rotations);
        final Durations.Snapshot spreads = to.spreads.since(from.spreads);
        return new RateSample(
                to.atMs,
                Math.round(rotations.count() / seconds),
                micros(rotations, MEDIAN),
                micros(rotations, NEARLY_ALL),
                micros(spreads, MEDIAN),
                micros(spreads, NEARLY_ALL),
                Math.round((to.sentMessages - from.sentMessages) / seconds),
                Math.round((to.deliveredMessages - from.deliveredMessages) / seconds),
                Math.round((to.deliveredBytes - from.deliveredBytes) / seconds),
                to.backlogMessages,
                ServiceSample.between(from.service, to.service, seconds));
    }

    RateSample movedBy(final long ms) {
        return new RateSample(
                atMs + ms,
                rotations,
                rotationP50Us,
                rotationP99Us,
                safeP50Us,
                safeP99Us,
                sentMessages,
                deliveredMessages,
                deliveredBytes,
                backlogMessages,
                service);
    }

    static Long micros(final Durations.Snapshot durations, final double share) {
        return durations.count() == 0 ? null : TimeUnit.NANOSECONDS.toMicros(durations.quantileNs(share));
    }
}
