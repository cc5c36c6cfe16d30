/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.config.ClusterConfig;
import io.totemic.config.LogTargets;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds out whether a node could write to the paths in its configuration, without creating any of them. */
final class WrittenPaths {
    private WrittenPaths() {}

    /** Fails as a start by the user of this process would. */
    static void check(final ClusterConfig config) throws StartFailure {
        final List<LogTargets> logs = new ArrayList<>(List.of(config.logging().targets()));
        config.logging().subsystems().forEach(subsystem -> logs.add(subsystem.targets()));
        for (final LogTargets targets : logs) {
            if (targets.logfile().isOn()) {
                check("logging.logfile", Path.of(targets.logfile().path()), false, ExitStatus.LOGGING);
            }
        }
        if (!config.system().stateDir().isEmpty()) {
            check("system.state_dir", Path.of(config.system().stateDir()), true, ExitStatus.STATE_DIRECTORY);
        }
    }

    private static void check(final String key, final Path path, final boolean isDirectory, final int exitStatus)
            throws StartFailure {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        final boolean mustBeDirectory = isDirectory || !existing.equals(path.toAbsolutePath());
        final String refusal = key + " " + path + " cannot be used: ";
        if (Files.isDirectory(existing) != mustBeDirectory) {
            throw new StartFailure(
                    exitStatus,
                    refusal + existing + (mustBeDirectory ? " is not" : " is") + " a directory; choose another path");
        }
        if (!Files.isWritable(existing)) {
            throw new StartFailure(exitStatus, refusal + "make " + existing + " writable, or choose another path");
        }
        try {
            TrustedPath.check(path);
        } catch (final IOException refused) {
            throw new StartFailure(exitStatus, refusal + refused.getMessage());
        }
    }
}
