/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.config.ClusterConfig;
import io.totemic.config.LogTargets;
import io.totemic.config.SubsystemLogging;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether the user of this process could write to the paths of a node, without creating any of them. */
public record PathExamination(Findings findings) {
    private static final String LOG = "log";
    private static final String STATE = "state";

    /** The topics of the findings that depend on the user. */
    public static final List<String> TOPICS = List.of(LOG, STATE);

    /** Fails as a start would, for the paths that this configuration names. */
    public static void require(final ClusterConfig config) throws StartFailure {
        final Report report = new Report();
        final PathExamination paths = new PathExamination(report);
        paths.examineLogs(config);
        if (!config.system().stateDir().isEmpty()) {
            paths.examineStateDirectory(Path.of(config.system().stateDir()));
        }
        report.requireNoRefusal();
    }

    void examineLogs(final ClusterConfig config) {
        Stream.concat(
                        Stream.of(config.logging().targets()),
                        config.logging().subsystems().stream().map(SubsystemLogging::targets))
                .map(LogTargets::logfile)
                .filter(LogTargets.Logfile::isOn)
                .map(log -> Path.of(log.path()))
                .distinct()
                .forEach(log -> examine(LOG, "logging.logfile", log, ExitStatus.LOGGING));
    }

    public void examineTrace(final Path file) {
        examine(LOG, "--trace", file, ExitStatus.LOGGING);
    }

    public void examineStateDirectory(final Path directory) {
        examine(STATE, "system.state_dir", directory, ExitStatus.STATE_DIRECTORY);
    }

    private void examine(final String topic, final String key, final Path path, final int exitStatus) {
        hindranceOf(path.toAbsolutePath(), topic.equals(STATE))
                .ifPresentOrElse(
                        reason -> findings.refusal(
                                topic,
                                new StartFailure(exitStatus, key + " " + path + " cannot be used: " + reason),
                                "correct that, or change " + key),
                        () -> findings.fine(topic, path + " can be written"));
    }

    private static Optional<String> hindranceOf(final Path path, final boolean isDirectory) {
        final Path existing = existingPartOf(path);
        final boolean mustBeDirectory = isDirectory || !existing.equals(path);
        try {
            TrustedPath.check(path);
        } catch (final IOException refused) {
            return Optional.of(refused.getMessage());
        }
        if (Files.isDirectory(existing) != mustBeDirectory) {
            return Optional.of(existing + (mustBeDirectory ? " is not" : " is") + " a directory; choose another path");
        }
        return Files.isWritable(existing)
                ? Optional.empty()
                : Optional.of("make " + existing + " writable, or choose another path");
    }

    /** This absolute path, or the nearest folder above it that exists. */
    public static Path existingPartOf(final Path path) {
        return Files.exists(path) || path.getParent() == null ? path : existingPartOf(path.getParent());
    }
}
