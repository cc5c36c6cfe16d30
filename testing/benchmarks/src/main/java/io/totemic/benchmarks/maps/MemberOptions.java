/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** What a child of {@code compare-maps} is told. */
final class MemberOptions {

    @Option(names = "--directory", required = true, description = "Where the files of all nodes are.")
    Path directory;

    @Option(names = "--node-id", required = true, description = "Which node.")
    int node;

    @Option(names = "--port", required = true, description = "The port of all nodes.")
    int port;

    @Option(names = "--addresses", required = true, split = ",", description = "Of all nodes.")
    List<String> addresses;

    @Option(names = "--durable", description = "Answer a write when it is on disk.")
    boolean isDurable;

    /** The directory for the state of this node. */
    Path stateDirectory() throws IOException {
        return Files.createDirectories(directory.resolve("state-" + node));
    }

    /** The registers that all nodes share. */
    Registers registers() throws IOException {
        return new Registers(directory.resolve("registers"));
    }
}
