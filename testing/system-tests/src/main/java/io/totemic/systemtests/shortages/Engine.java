/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A daemon that runs as a service.
 *
 * @param command lacks only the option for the configuration file
 * @param programs the files and folders with its code
 */
record Engine(String name, List<String> command, List<Path> programs) {
    static final Path COROSYNC = Path.of("/usr/sbin/corosync");

    /** The build in this checkout. */
    static Engine totemic(final Path home) {
        return new Engine(
                "Totemic",
                List.of(home.resolve("totemic").toString(), "node", "--service", "totemic"),
                List.of(home.resolve("daemon/target"), Path.of(System.getProperty("java.home"))));
    }

    static Engine corosync() throws IOException {
        try (Stream<Path> libraries = Files.find(
                Path.of("/usr/lib"),
                2,
                (path, attributes) -> attributes.isRegularFile()
                        && path.getFileName().toString().matches("lib(knet|qb|corosync_common)\\.so.*"))) {
            return new Engine(
                    "Corosync",
                    List.of(COROSYNC.toString(), "-f"),
                    Stream.concat(Stream.of(COROSYNC), libraries).toList());
        }
    }
}
