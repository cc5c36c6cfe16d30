/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog.core;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.config.ResourcesConfig.Limit;
import io.totemic.config.ResourcesConfig.Recovery;
import io.totemic.protocol.Effects;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Decides whether the watchdog device is fed. Its only input is a look, which the daemon takes when its loops have
 * answered. A daemon that hangs takes no looks, and so does not feed.
 *
 * <pre>
 * state     a look finds                                  effects         next state
 * FEEDING   no new failure                                Feed            FEEDING
 * FEEDING   a failure whose recovery is none              Failed, Feed    FEEDING
 * FEEDING   a failure with any other recovery             Failed          STARVING
 * STARVING  anything                                      Failed, if any  STARVING
 * </pre>
 *
 * <p>As in Corosync, there is no way back from STARVING. Not thread-safe.
 */
public final class ResourceWatch {
    /** The time between two looks. */
    public static final long LOOK_EVERY_MS = 500;

    /** What a look requests. */
    public sealed interface Effect {}

    /** Feed the device. */
    public record Feed() implements Effect {}

    /** A gauge was read. */
    public record Measured(Gauge gauge, double value, boolean isOverLimit) implements Effect {}

    /**
     * A resource has failed.
     *
     * @param name prefix of its keys in the configuration map
     * @param reason a clause for the log
     */
    public record Failed(String name, String reason, Recovery recovery) implements Effect {}

    private enum State {
        FEEDING,
        STARVING
    }

    private final Heartbeats heartbeats = new Heartbeats();
    private final Map<Gauge, Long> measuredAtMs = new EnumMap<>(Gauge.class);
    private final Set<Limit> exceeded = new HashSet<>();
    private State state = State.FEEDING;
    private long lookedAtMs;

    /**
     * Judges all resources.
     *
     * @param limits the limits of the current configuration
     * @param gauges reads a gauge; empty if that is not possible
     * @param programs the keys below {@code resources.process.} in the configuration map
     */
    public void onLook(
            final long nowMs,
            final List<Limit> limits,
            final Function<Gauge, OptionalDouble> gauges,
            final SortedMap<String, String> programs,
            final Effects<Effect> out) {
        // While the daemon stood still, no program could deliver a heartbeat.
        final long elapsedMs = Math.max(0, Math.min(nowMs - lookedAtMs, 2 * LOOK_EVERY_MS));
        lookedAtMs = nowMs;
        heartbeats.look(elapsedMs, programs).forEach(failure -> fail(failure, out));
        exceeded.retainAll(limits);
        for (final Limit limit : limits) {
            final Long lastMs = measuredAtMs.get(limit.gauge());
            if (lastMs == null || nowMs - lastMs >= limit.pollPeriodMs()) {
                measuredAtMs.put(limit.gauge(), nowMs);
                gauges.apply(limit.gauge()).ifPresent(value -> judge(limit, value, out));
            }
        }
        if (state == State.FEEDING) {
            out.add(new Feed());
        }
    }

    private void judge(final Limit limit, final double value, final Effects<Effect> out) {
        final boolean isOverLimit = value > limit.max();
        out.add(new Measured(limit.gauge(), value, isOverLimit));
        if (!isOverLimit) {
            exceeded.remove(limit);
        } else if (exceeded.add(limit)) {
            final String reason = "it is at " + value + ", and its max is " + limit.max();
            fail(new Failed(limit.gauge().path(), reason, limit.recovery()), out);
        }
    }

    private void fail(final Failed failure, final Effects<Effect> out) {
        out.add(failure);
        if (failure.recovery() != Recovery.NONE) {
            state = State.STARVING;
        }
    }
}
