/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A build of Totemic that members are started from.
 *
 * @param name for the report
 * @param member the command that starts a member, without its options
 * @param isCurrent whether it is the build that runs the scenario
 */
public record Build(String name, List<String> member, boolean isCurrent) {

    /** The other build has passed its checks already. */
    private static final String ONLY_JARS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.test.skip=true"
            + " -Dspotless.check.skip=true -Dcyclonedx.skip=true -Denforcer.skip=true -Dmaven.source.skip=true";

    public Build {
        member = List.copyOf(member);
    }

    /** The build that runs the scenario. */
    public static Build current() {
        return new Build("the current build", Ring.child("member"), true);
    }

    /**
     * A commit of the repository that the current build stands in, built in {@code directory}. Takes some minutes,
     * unless it was built there before.
     */
    public static Build of(final String commit, final Path directory) throws IOException, InterruptedException {
        final Path home = homeOf(commit, directory);
        return new Build(commit, List.of(home.resolve("totemic").toString(), "bench", "member"), false);
    }

    /** The checkout of the build that runs the scenario. */
    public static Path currentHome() {
        return Path.of(System.getProperty("totemic.home", ".")).toAbsolutePath();
    }

    /** The checkout of a commit in {@code directory}, which is made and built unless it is there. */
    public static Path homeOf(final String commit, final Path directory) throws IOException, InterruptedException {
        final String repository = run(List.of("git", "-C", currentHome().toString(), "rev-parse", "--show-toplevel"));
        final String hash = run(List.of("git", "-C", repository, "rev-parse", "--verify", commit + "^{commit}"));
        final Path home = directory.resolve("totemic-" + hash);
        if (!Files.exists(home)) {
            run(List.of("git", "clone", "-q", "--no-checkout", repository, home.toString()));
            run(List.of("git", "-C", home.toString(), "checkout", "-q", "--detach", hash));
        }
        final String launcher = home.resolve("totemic").toString();
        // The launcher builds what is missing.
        run(List.of(launcher, "bench", "--version"));
        return home;
    }

    private static String run(final List<String> command) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().merge("MAVEN_OPTS", ONLY_JARS, (own, more) -> own + " " + more);
        final Process process = builder.start();
        final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        ScenarioFailure.unless(process.waitFor() == 0, String.join(" ", command) + " failed");
        return text;
    }
}
