/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The build that {@code --baseline} names. */
public final class Baseline {
    /** Its name in tables. */
    public static final String NAME = "the other build";

    private Baseline() {}

    /** The folder of a built tree as it is, or else a commit, which is built in {@code builds} unless it is there. */
    public static Path homeOf(final String treeOrCommit, final Path builds) throws IOException, InterruptedException {
        final Path tree = Path.of(treeOrCommit);
        if (!Files.isRegularFile(tree.resolve("totemic"))) {
            return Build.homeOf(treeOrCommit, builds.toAbsolutePath());
        }
        ScenarioFailure.unless(
                Files.isDirectory(tree.resolve("testing/benchmarks/target/lib")),
                tree + " is not built; run ./totemic bench --version there");
        return tree.toRealPath();
    }
}
