/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.Simulation;
import io.totemic.simulation.SimulationOptions;
import io.totemic.simulation.check.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Traces of simulated runs without their beginnings, as a flight recorder leaves them: nobody is blamed for what is
 * missing, and a fault in the rest is still found.
 */
@Tag("full")
@Tag("virtual")
final class PartialTraceTest {

    private static final int CUTS = 5;
    private static final String DELIVERED = " delivered ";

    /**
     * With {@code -Dtotemic.partialSeeds=N}, as many further seeds are tried. Seed 121 has two quorate rings whose
     * common member has forgotten that it was on both.
     */
    @Test
    void shouldBlameNobodyForAMissingBeginning() {
        final List<Long> seeds = new ArrayList<>(List.of(1L, 2L, 3L, 121L));
        LongStream.range(200, 200 + Integer.getInteger("totemic.partialSeeds", 0))
                .forEach(seeds::add);
        try (Simulation simulation = new Simulation()) {
            for (final long seed : seeds) {
                final Trace trace = simulation
                        .record(SimulationOptions.DEFAULT.scenario(seed))
                        .trace();
                for (int cut = 0; cut < CUTS; cut++) {
                    final TreeMap<String, String> texts = beheaded(trace, new Random(seed * CUTS + cut));
                    assertThat(TraceCheck.violations(TraceReader.parse(texts)))
                            .as("seed %d, cut %d", seed, cut)
                            .isEmpty();
                }
            }
        }
    }

    /** Each node forgets what it did up to some position, and its frames up to a later one. */
    private static TreeMap<String, String> beheaded(final Trace trace, final Random random) {
        final TreeMap<String, String> texts = new TreeMap<>();
        for (final Map.Entry<NodeId, String> whole : TraceText.of(trace).entrySet()) {
            final StringBuilder text = new StringBuilder();
            for (final String life : whole.getValue().split("(?=totemic-trace )", -1)) {
                if (!life.isEmpty()) {
                    text.append(
                            random.nextInt(4) == 0
                                    ? life
                                    : beheaded(life.lines().toList(), random));
                }
            }
            texts.put("node " + whole.getKey(), text.toString());
        }
        return texts;
    }

    private static String beheaded(final List<String> life, final Random random) {
        final int events = random.nextBoolean() ? 0 : random.nextInt(life.size() - 1);
        final int frames = events + random.nextInt(life.size() - events);
        final List<String> kept = new ArrayList<>(List.of(life.get(0)));
        String ring = null;
        for (int i = 1; i < life.size(); i++) {
            final String line = life.get(i);
            final String time = line.substring(0, line.indexOf(' '));
            ring = line.contains(" regular ") ? line : line.contains(" transitional ") ? null : ring;
            if (i == events) {
                kept.add(time + " missing all");
            }
            if (i == frames) {
                kept.add(time + " missing frames");
            }
            final boolean isFrame = line.matches("\\d+ (originated|delivered|token|message|view|group-ring) .*");
            if (i >= (isFrame ? frames : events)) {
                kept.add(line);
            }
            if (i >= events && i < life.size() - 1 && ring != null && random.nextInt(50) == 0) {
                kept.add(time + ring.substring(ring.indexOf(' ')).replace(" regular ", " ring "));
            }
        }
        return String.join("\n", kept) + "\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"swap", "repeat", "drop"})
    void shouldFindAFaultInTheRest(final String fault) {
        final String header = "totemic-trace 1 node %d incarnation 1 base 0 cluster a\n1 missing all\n";
        final List<String> healthy = new ArrayList<>(List.of("2 ring 1.8 1,2 joined 1,2 uses 0"));
        for (int seq = 100; seq < 110; seq++) {
            healthy.add(seq + DELIVERED + "1.8:" + seq + " 1 ?");
        }
        final List<String> faulty = new ArrayList<>(healthy);
        switch (fault) {
            case "swap" -> faulty.set(5, faulty.set(6, faulty.get(5)));
            case "repeat" -> faulty.add(5, faulty.get(5));
            default -> faulty.remove(5);
        }
        // The other node knows more: what this one has forgotten is not compared.
        healthy.add(1, "99" + DELIVERED + "1.8:90+9 1 ?");

        final RecordedRun run = TraceReader.parse(new TreeMap<>(Map.of(
                "one", header.formatted(1) + String.join("\n", healthy) + "\n",
                "two", header.formatted(2) + String.join("\n", faulty) + "\n")));

        assertThat(TraceCheck.violations(run)).isNotEmpty();
        assertThat(run.notes()).contains("ring 1.8 is checked from frame 100 on");
    }
}
