/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Which token timeouts make a ring form again without a cause: idle, at a rate, and saturated. Rings of Totemic and of
 * Corosync, one at a time; the configurations that their nodes install are counted.
 */
public final class TokenStability {

    /** What nodes do meanwhile. */
    public enum Phase {
        /** Nothing. */
        IDLE,
        /** Each sends 2 000 messages of 1 KB a second. */
        PACED,
        /** Each sends messages of 1 KB as fast as the system takes them. */
        FLOOD
    }

    /** One phase of one ring, and the configurations that its nodes installed meanwhile, all together. */
    public record Phased(String system, int tokenMs, Phase phase, long formations) {}

    private static final int NODES = 3;
    private static final int BYTES = 1024;
    private static final int RATE = 2_000;
    private static final double WARM_UP_S = 16;

    private final int seconds;
    private final RingOptions options;
    private final Report report;

    /** With phases of this length, and these options of Totemic's nodes. */
    public TokenStability(final int seconds, final RingOptions options, final Report report) {
        this.seconds = seconds;
        this.options = options;
        this.report = report;
    }

    /** Tries all timeouts on Totemic and on these systems; a ring that fails goes through no further phase. */
    public List<Phased> run(final List<Integer> tokensMs, final List<String> systems) throws InterruptedException {
        final List<Phased> phases = new ArrayList<>();
        final List<Contender> contenders = new ArrayList<>(List.of(Contender.TOTEMIC));
        systems.forEach(system -> contenders.add(Contender.ofLabel(system)));
        for (final int tokenMs : tokensMs) {
            for (final Contender contender : contenders) {
                try {
                    measure(contender, tokenMs, phases);
                } catch (final ScenarioFailure failure) {
                    report.say("%s, token %d ms: %s", contender.label(), tokenMs, failure.getMessage());
                }
            }
        }
        report.say("token timeouts in ms that were stable in all phases: %s", stable(phases));
        return phases;
    }

    private void measure(final Contender contender, final int tokenMs, final List<Phased> phases)
            throws InterruptedException {
        final String token = "token: " + tokenMs;
        final List<String> totemic = new ArrayList<>(options.totemLines());
        totemic.add(token);
        final Setting setting = new Setting(false, Setting.ETHERNET_MTU_BYTES, NODES);
        try (RingUnderTest ring =
                new RingUnderTest(contender, setting, options, new Contender.Lines(totemic, List.of(token)))) {
            final MeasuredCase flood = new MeasuredCase(MeasuredCase.Kind.THROUGHPUT, BYTES, NODES);
            if (contender.isJvm()) {
                new Measurement(ring, WARM_UP_S, false).run(flood);
            }
            for (final Phase phase : Phase.values()) {
                final long before = ring.formations();
                switch (phase) {
                    case IDLE -> TimeUnit.SECONDS.sleep(seconds);
                    case PACED -> {
                        final MeasuredCase paced = new MeasuredCase(MeasuredCase.Kind.PACED, BYTES, RATE);
                        for (int s = 0; s < seconds; s += paced.kind().probeSeconds()) {
                            new Measurement(ring, seconds, false).run(paced);
                        }
                    }
                    case FLOOD -> new Measurement(ring, seconds, false).run(flood);
                }
                phases.add(new Phased(contender.label(), tokenMs, phase, ring.formations() - before));
                report.say("%s", phases.get(phases.size() - 1));
            }
        }
    }

    /** The timeouts of each system with which no node installed a configuration in any phase. */
    static Map<String, List<Integer>> stable(final List<Phased> phases) {
        final Map<String, List<Integer>> stable = new LinkedHashMap<>();
        for (final Phased last : phases) {
            final List<Phased> ofRing = phases.stream()
                    .filter(each -> each.system().equals(last.system()) && each.tokenMs() == last.tokenMs())
                    .toList();
            if (last.phase() == Phase.FLOOD && ofRing.stream().allMatch(each -> each.formations() == 0)) {
                stable.computeIfAbsent(last.system(), each -> new ArrayList<>()).add(last.tokenMs());
            }
        }
        return stable;
    }
}
