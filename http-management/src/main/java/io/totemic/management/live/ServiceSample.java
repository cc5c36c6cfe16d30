/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import io.totemic.journal.Durations;
import io.totemic.journal.ServiceMeter;
import io.totemic.journal.ServiceMeter.Handshake;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * The service that the clients of one node have got within about one second. Times are in µs, and null if there were
 * none.
 *
 * @param calls answered per second
 * @param failedCalls calls per second that were unavailable or full, or whose outcome is unknown
 * @param refusals requests and calls per second that were refused for their token, their form or lack of room
 * @param callP50Us median time of the calls that are not meant to wait, as heartbeats and requests for locks are
 * @param callP99Us 99th percentile of that time
 * @param handshakes handshakes of TLS per second that were established
 * @param failedHandshakes those that failed, or waited too long for their turn
 * @param syncP50Us median time of a sync to disk
 * @param syncP99Us 99th percentile of that time
 */
public record ServiceSample(
        long calls,
        long failedCalls,
        long refusals,
        Long callP50Us,
        Long callP99Us,
        long handshakes,
        long failedHandshakes,
        Long syncP50Us,
        Long syncP99Us) {

    static final ServiceSample NONE = new ServiceSample(0, 0, 0, null, null, 0, 0, null, null);

    /** The counters at one moment. */
    record Reading(
            long calls,
            long failedCalls,
            long refusals,
            Durations.Snapshot callTimes,
            long handshakes,
            long failedHandshakes,
            Durations.Snapshot syncs) {

        static Reading of(final ServiceMeter meter) {
            final Map<ServiceMeter.Calls, Long> calls = meter.calls();
            final Map<Handshake, Long> handshakes = meter.handshakes();
            return new Reading(
                    sum(calls, any -> true),
                    sum(calls, kind -> kind.outcome().isFailure()),
                    sum(calls, kind -> kind.outcome() == ServiceMeter.Outcome.NOT_ALLOWED)
                            + sum(meter.refusals(), status -> status != StatusCodes.MISDIRECTED_REQUEST.intValue()),
                    meter.promptCalls(),
                    sum(handshakes, Handshake.ESTABLISHED::equals),
                    sum(handshakes, outcome -> outcome == Handshake.FAILED || outcome == Handshake.OVERDUE),
                    meter.syncs());
        }

        private static <K> long sum(final Map<K, Long> counts, final Predicate<K> isCounted) {
            return counts.keySet().stream()
                    .filter(isCounted)
                    .mapToLong(counts::get)
                    .sum();
        }
    }

    static ServiceSample between(final Reading from, final Reading to, final double seconds) {
        final Durations.Snapshot calls = to.callTimes.since(from.callTimes);
        final Durations.Snapshot syncs = to.syncs.since(from.syncs);
        return new ServiceSample(
                Math.round((to.calls - from.calls) / seconds),
                Math.round((to.failedCalls - from.failedCalls) / seconds),
                Math.round((to.refusals - from.refusals) / seconds),
                RateSample.micros(calls, RateSample.MEDIAN),
                RateSample.micros(calls, RateSample.NEARLY_ALL),
                Math.round((to.handshakes - from.handshakes) / seconds),
                Math.round((to.failedHandshakes - from.failedHandshakes) / seconds),
                RateSample.micros(syncs, RateSample.MEDIAN),
                RateSample.micros(syncs, RateSample.NEARLY_ALL));
    }
}
