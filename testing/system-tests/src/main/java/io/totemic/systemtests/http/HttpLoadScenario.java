/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.http;

import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.LoadedRingScenario;
import io.totemic.systemtests.harness.Ratios;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Listeners and requests at a member of a loaded ring. Two controls tell what the member does to its ring from what
 * any work on the same cores does: the same clients at a server that does nothing, and at a node of another cluster.
 */
@Command(name = "http", description = "Measures the rotation while a node serves many listeners and requests.")
public final class HttpLoadScenario extends LoadedRingScenario {

    private static final int SERVING = 1;
    private static final int MESSAGE_BYTES = 1000;

    private static final int DEAF_LISTENERS = 5;
    private static final int WITHOUT_PAUSE = 1_000_000;
    private static final double ALLOWED_RATIO = 1.3;
    private static final String LIVE = "/cluster/live";
    private static final String EVENTS = "/cluster/events";

    @Option(names = "--listeners", defaultValue = "200", description = "By default ${DEFAULT-VALUE}.")
    private int listeners;

    @Option(names = "--requests", defaultValue = "500", description = "Per second; by default ${DEFAULT-VALUE}.")
    private int requests;

    @Option(
            names = "--rate",
            defaultValue = "1000",
            description = "Messages per second of each node, 0 to saturate the ring; by default ${DEFAULT-VALUE}.")
    private int rate;

    @Option(
            names = "--seconds",
            defaultValue = "60",
            description = "How long the member is measured, in turns of a second. The other cluster serves as long.")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "60", description = "Seconds of requests for the compilers.")
    private int warmUpS;

    @Override
    protected String title() {
        ScenarioFailure.unless(requests >= 1 && seconds >= 3, "--requests must be at least 1, --seconds at least 3");
        return "HTTP: " + listeners + " listeners and " + requests + " requests/s, while each node sends "
                + (rate == Traffic.SATURATING ? "without pause" : rate + " messages/s");
    }

    @Override
    protected void disturb(final Ring ring, final Traffic traffic) throws Exception {
        final int memberPort = ring.options().httpPort(SERVING);
        final int outsiderPort = ring.options().httpPort(NODES + 1);
        final RingOptions beside = RingOptions.of(
                "--port", String.valueOf(ring.options().port() + 2), "--http-port", String.valueOf(outsiderPort));
        try (Ring other = new Ring(beside, 1).withMembers();
                EmptyServer empty = new EmptyServer();
                Listeners deaf = new Listeners(memberPort, DEAF_LISTENERS, LIVE)) {
            report().say("ring %s of another cluster formed", other.awaitRing().ringId());
            traffic.write(rate, MESSAGE_BYTES);
            warmUp(memberPort, outsiderPort);

            final double withoutUs =
                    p99Micros(ring, traffic, "without HTTP", () -> TimeUnit.SECONDS.sleep(seconds / 3));
            final double emptyUs = serve(ring, traffic, "at an empty server", empty.port(), seconds / 3);
            final double memberUs = serve(ring, traffic, "at the member", memberPort, seconds / 3);
            report().figure(
                            "rotation p99 is %.0f us without HTTP; %.2f times that with the clients at an empty server,"
                                    + " and %.2f at the member",
                            withoutUs, emptyUs / withoutUs, memberUs / withoutUs);
            // A turn lasts a second, in which each listener gets one event.
            final Ratios ratios = Ratios.ofTurns(
                    seconds,
                    () -> serve(ring, traffic, "at the member", memberPort, 1),
                    () -> serve(ring, traffic, "at another cluster", outsiderPort, 1));
            report().claim(
                            ratios.low() <= ALLOWED_RATIO,
                            "rotation p99 is %s of that with the same work at another cluster, not clearly above %.1f",
                            ratios,
                            ALLOWED_RATIO);
            final int cutOff = deaf.cutOff();
            report().claim(
                            cutOff == DEAF_LISTENERS,
                            "%d of %d listeners that do not read were cut off",
                            cutOff,
                            DEAF_LISTENERS);
        }
    }

    private void warmUp(final int... ports) throws Exception {
        for (final int port : ports) {
            // The listeners come later, because a node that is still loading its classes may not keep up with them.
            for (final int count : List.of(0, listeners)) {
                try (Listeners listening = new Listeners(port, count, LIVE, EVENTS);
                        RequestLoad load = new RequestLoad(port, WITHOUT_PAUSE)) {
                    listening.read(warmUpS / ports.length / 2);
                    report().say("warmed up with %d requests", load.answered());
                }
            }
        }
    }

    /** Returns the p99 of a rotation, in microseconds. */
    private double serve(final Ring ring, final Traffic traffic, final String what, final int port, final int lengthS)
            throws Exception {
        try (Listeners listening = new Listeners(port, listeners, LIVE, EVENTS);
                RequestLoad load = new RequestLoad(port, requests)) {
            final long startNs = System.nanoTime();
            listening.read(1);
            final AtomicLong bytes = new AtomicLong();
            final double rotationUs = p99Micros(ring, traffic, what, () -> bytes.set(listening.read(lengthS)));
            ScenarioFailure.unless(load.answered() > 0, "no request was served " + what);
            final double perSecond = load.answered() * 1e9 / (System.nanoTime() - startNs);
            report().figure(
                            "%.0f requests/s were answered, listeners read %d bytes/s",
                            perSecond, bytes.get() / lengthS);
            return rotationUs;
        }
    }

    private double p99Micros(final Ring ring, final Traffic traffic, final String what, final Traffic.Action action)
            throws Exception {
        final long pid = ring.process(SERVING).pid();
        final ThreadTimes before = ThreadTimes.of(pid);
        final Histogram rotation = traffic.measure(what, action).rotation();
        report().row("    node %d: %s", SERVING, ThreadTimes.of(pid).since(before, rotation.getTotalCount()));
        return Histograms.micros(rotation, 99);
    }
}
