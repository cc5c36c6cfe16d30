/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.micro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the micro-benchmarks in JVMs of their own, with the profiler of allocation. */
@Command(
        name = "micro",
        mixinStandardHelpOptions = true,
        description =
                "Measures codecs, envelopes, packing, the sort queue, a token visit, delivery to groups, the vote count"
                        + " and a hop between actors with JMH: ns and allocated bytes per operation.")
public final class MicroCommand implements Callable<Integer> {

    private static final String OURS = "io\\.totemic\\..*";
    private static final int QUICK_MS = 300;

    @Option(
            names = "--include",
            defaultValue = "",
            description = "Only those whose name has this regular expression in it, such as Codec.")
    private String include;

    @Option(
            names = "--quick",
            description = "A fork, with 3 x 0.3 s to warm up and 3 x 0.3 s measured; else 2 forks of 5 x 1 s.")
    private boolean isQuick;

    @Option(names = "--output", description = "Write the results to this file, as JSON of JMH.")
    private Path output;

    @Option(
            names = "--against",
            description = "Compare with the results in this file: the ratio is this run's time by the file's.")
    private Path against;

    @Override
    public Integer call() throws Exception {
        final Map<String, Double> before = against == null ? Map.of() : read(against);
        final Path results = output == null ? Files.createTempFile("totemic-micro-", ".json") : output;
        final int iterations = isQuick ? 3 : 5;
        final TimeValue time = isQuick ? TimeValue.milliseconds(QUICK_MS) : TimeValue.seconds(1);
        new Runner(new OptionsBuilder()
                        .include(OURS + include)
                        .addProfiler(GCProfiler.class)
                        .shouldFailOnError(true)
                        .forks(isQuick ? 1 : 2)
                        .warmupIterations(iterations)
                        .warmupTime(time)
                        .measurementIterations(iterations)
                        .measurementTime(time)
                        .resultFormat(ResultFormatType.JSON)
                        .result(results.toString())
                        .build())
                .run();
        if (against != null) {
            read(results)
                    .forEach((benchmark, ns) -> System.out.printf(
                            "%-90s %s%n",
                            benchmark, before.containsKey(benchmark) ? "x " + ns / before.get(benchmark) : "new"));
        }
        if (output == null) {
            Files.delete(results);
        }
        return 0;
    }

    /** Mean time of each benchmark with its parameters. */
    static Map<String, Double> read(final Path file) throws IOException {
        final Map<String, Double> all = new TreeMap<>();
        for (final JsonNode result : new ObjectMapper().readTree(file.toFile())) {
            all.put(
                    result.path("benchmark").asText() + " " + result.path("params"),
                    result.path("primaryMetric").path("score").asDouble());
        }
        return all;
    }
}
