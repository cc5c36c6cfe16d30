/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What Debian must have installed for Corosync to be compared. */
public final class CorosyncPackages {

    private static final Map<String, Path> FILE_OF_PACKAGE = new TreeMap<>(Map.of(
            "corosync", Path.of("/usr/sbin/corosync"),
            "libcpg-dev", Path.of("/usr/include/corosync/cpg.h"),
            "gcc", Path.of("/usr/bin/gcc"),
            "libc6-dev", Path.of("/usr/include/stdio.h")));

    private CorosyncPackages() {}

    private static List<String> missing() {
        return FILE_OF_PACKAGE.entrySet().stream()
                .filter(each -> !Files.exists(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Refuses to continue if a package is missing. */
    public static void require() {
        ScenarioFailure.unless(
                missing().isEmpty(),
                "Corosync cannot be measured without the Debian packages " + missing()
                        + "; bench compare --install installs them");
    }

    /** Installs those that are missing. */
    static void install() throws IOException, InterruptedException {
        if (!missing().isEmpty()) {
            final List<String> command =
                    new ArrayList<>(List.of("apt-get", "install", "-y", "--no-install-recommends"));
            command.addAll(missing());
            for (final List<String> each : List.of(List.of("apt-get", "update"), command)) {
                final ProcessBuilder builder = new ProcessBuilder(each).inheritIO();
                builder.environment().put("DEBIAN_FRONTEND", "noninteractive");
                ScenarioFailure.unless(builder.start().waitFor() == 0, String.join(" ", each) + " failed");
            }
        }
    }
}
