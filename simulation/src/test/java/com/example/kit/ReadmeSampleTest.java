/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ReadmeSampleTest {

    /** With the timeouts of real nodes, as for a reader of the README. */
    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    @Tag("full")
    @Tag("virtual")
    void shouldLoseNoSale(final SimulatedCluster cluster) {
        Concert.check(cluster, Concert::sell);
    }

    @Test
    void shouldRunWhatTheReadmeShows() throws IOException {
        final String readme = Files.readString(Path.of("../README.md"));
        final String sample = readme.substring(readme.indexOf("var lock ="), readme.indexOf("\n}\n```"));

        assertThat(Files.readString(Path.of("src/test/java/com/example/kit/Concert.java")))
                .containsIgnoringWhitespaces(sample.replaceAll("//.*", ""));
    }
}
