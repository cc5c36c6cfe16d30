/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.CProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The links between the hosts of an entrant. */
public enum Network {
    /** A bridge of the kernel, which passes up to 64 KB of segments as one packet. */
    DIRECT,

    /** Each packet takes 1 ms, and travels by itself. */
    DELAYED;

    private static final String DELAY_MICROS = "1000";

    /** New hosts for the entrant of this name. */
    public Namespaces open(final String name, final int nodes, final int mtuBytes)
            throws IOException, InterruptedException {
        final Namespaces hosts = new Namespaces("turns-" + name.replaceAll("\\W+", "-"), nodes, mtuBytes);
        if (this == DELAYED) {
            final Path directory = Files.createTempDirectory("totemic-switch-");
            try {
                hosts.replaceSwitch(
                        List.of(
                                CProgram.compile(Namespaces.class, "delay-switch", directory)
                                        .toString(),
                                DELAY_MICROS),
                        directory);
            } finally {
                Cluster.delete(directory);
            }
        }
        return hosts;
    }
}
