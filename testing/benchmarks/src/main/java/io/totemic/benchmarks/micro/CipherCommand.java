/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.micro;

import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What it costs to seal a frame and to open it, with each cipher and library, for frames of several lengths. */
@Command(
        name = "cipher",
        mixinStandardHelpOptions = true,
        description = "Seals frames and opens them again, on one thread, in each suite and model.")
public final class CipherCommand implements Callable<Integer> {

    @Option(
            names = "--bytes",
            split = ",",
            defaultValue = "64,256,1024,1392,4096,16384,65536",
            description = "Bytes of a frame; by default ${DEFAULT-VALUE}.")
    private List<String> sizes;

    @Option(names = "--rounds", defaultValue = "5", description = "Rounds; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--millis", defaultValue = "200", description = "Length of a round; by default ${DEFAULT-VALUE}.")
    private int millis;

    @Override
    public Integer call() throws Exception {
        final TimeValue round = TimeValue.milliseconds(millis);
        new Runner(new OptionsBuilder()
                        .include(EnvelopeBenchmark.class.getName() + ".sealAndOpen")
                        .param("bytes", sizes.toArray(String[]::new))
                        .param("protection", EnvelopeBenchmark.Protection.names())
                        .addProfiler(GCProfiler.class)
                        .shouldFailOnError(true)
                        .forks(1)
                        .warmupIterations(2)
                        .warmupTime(round)
                        .measurementIterations(rounds)
                        .measurementTime(round)
                        .build())
                .run();
        return 0;
    }
}
