/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import io.totemic.calls.Outcome;
import io.totemic.journal.Durations;
import io.totemic.journal.ServiceMeter;
import io.totemic.journal.ServiceMeter.Handshake;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * The service that the clients and the application of one node have got within about one second. A rate is 0 only if
 * nothing has happened. Times are in µs, and null if there were none.
 *
 * @param calls of clients, answered per second
 * @param failedCalls calls per second that were unavailable or full, or whose outcome is unknown
 * @param refusals requests and calls per second that were refused for their token or their form
 * @param outcomes the calls per second by their outcome, as the metrics name it; only those that have occurred
 * @param heartbeats those of the calls that are heartbeats
 * @param refusedRequests requests per second that were refused before any call was made
 * @param callP50Us median time of the calls that are not meant to wait, as heartbeats and requests for locks are
 * @param callP99Us 99th percentile of that time
 * @param localOutcomes the calls of the application on this node per second, by their outcome
 * @param localP50Us median time of those calls, without requests for locks
 * @param localP99Us 99th percentile of that time
 * @param handshakes handshakes of TLS per second that were established
 * @param failedHandshakes those that failed, or waited too long for their turn
 * @param syncP50Us median time of a sync to disk
 * @param syncP99Us 99th percentile of that time
 */
public record ServiceSample(
        long calls,
        long failedCalls,
        long refusals,
        Map<String, Long> outcomes,
        long heartbeats,
        long refusedRequests,
        Long callP50Us,
        Long callP99Us,
        Map<String, Long> localOutcomes,
        Long localP50Us,
        Long localP99Us,
        long handshakes,
        long failedHandshakes,
        Long syncP50Us,
        Long syncP99Us) {

    static final ServiceSample NONE =
            new ServiceSample(0, 0, 0, Map.of(), 0, 0, null, null, Map.of(), null, null, 0, 0, null, null);

    /** The counters at one moment. */
    record Reading(
            Map<Outcome, Long> outcomes,
            long heartbeats,
            long refusedRequests,
            Durations.Snapshot callTimes,
            Map<Outcome, Long> localOutcomes,
            Durations.Snapshot localTimes,
            long handshakes,
            long failedHandshakes,
            Durations.Snapshot syncs) {

        static Reading of(final ServiceMeter meter) {
            final Map<ServiceMeter.Calls, Long> calls = meter.calls();
            final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
            calls.forEach((kind, count) -> outcomes.merge(kind.outcome(), count, Long::sum));
            final Map<Outcome, Long> local = new EnumMap<>(Outcome.class);
            meter.local()
                    .totals()
                    .values()
                    .forEach(ofKind -> ofKind.forEach((outcome, count) -> local.merge(outcome, count, Long::sum)));
            final Map<Handshake, Long> handshakes = meter.handshakes();
            return new Reading(
                    outcomes,
                    sum(calls, kind -> kind.name().equals("heartbeat")),
                    sum(meter.refusals(), status -> status != StatusCodes.MISDIRECTED_REQUEST.intValue()),
                    meter.promptCalls(),
                    local,
                    meter.promptLocalCalls(),
                    sum(handshakes, Handshake.ESTABLISHED::equals),
                    sum(handshakes, outcome -> outcome == Handshake.FAILED || outcome == Handshake.OVERDUE),
                    meter.syncs());
        }
    }

    static ServiceSample between(final Reading from, final Reading to, final double seconds) {
        final Map<Outcome, Long> gained = gained(from.outcomes, to.outcomes);
        final long refusedRequests = to.refusedRequests - from.refusedRequests;
        final long refusedCalls = sum(gained, outcome -> outcome == Outcome.NOT_ALLOWED || outcome == Outcome.REFUSED);
        final Durations.Snapshot calls = to.callTimes.since(from.callTimes);
        final Durations.Snapshot local = to.localTimes.since(from.localTimes);
        final Durations.Snapshot syncs = to.syncs.since(from.syncs);
        return new ServiceSample(
                rate(sum(gained, _ -> true), seconds),
                rate(sum(gained, Outcome::isFailure), seconds),
                rate(refusedRequests + refusedCalls, seconds),
                rates(gained, seconds),
                rate(to.heartbeats - from.heartbeats, seconds),
                rate(refusedRequests, seconds),
                RateSample.micros(calls, RateSample.MEDIAN),
                RateSample.micros(calls, RateSample.NEARLY_ALL),
                rates(gained(from.localOutcomes, to.localOutcomes), seconds),
                RateSample.micros(local, RateSample.MEDIAN),
                RateSample.micros(local, RateSample.NEARLY_ALL),
                rate(to.handshakes - from.handshakes, seconds),
                rate(to.failedHandshakes - from.failedHandshakes, seconds),
                RateSample.micros(syncs, RateSample.MEDIAN),
                RateSample.micros(syncs, RateSample.NEARLY_ALL));
    }

    private static Map<Outcome, Long> gained(final Map<Outcome, Long> from, final Map<Outcome, Long> to) {
        final Map<Outcome, Long> gained = new EnumMap<>(Outcome.class);
        to.forEach((outcome, count) -> gained.put(outcome, count - from.getOrDefault(outcome, 0L)));
        gained.values().removeIf(count -> count == 0);
        return gained;
    }

    private static Map<String, Long> rates(final Map<Outcome, Long> counts, final double seconds) {
        final Map<String, Long> rates = new LinkedHashMap<>();
        counts.forEach((outcome, count) -> rates.put(outcome.label(), rate(count, seconds)));
        return rates;
    }

    /** A sample that is late must not round a single refusal away. */
    private static long rate(final long count, final double seconds) {
        return Math.max(Long.signum(count), Math.round(count / seconds));
    }

    private static <K> long sum(final Map<K, Long> counts, final Predicate<K> isCounted) {
        return counts.keySet().stream().filter(isCounted).mapToLong(counts::get).sum();
    }
}
