/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.shell.ShellCommands;
import io.totemic.management.status.StatusClient;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Uses the keeper of {@link WarmUpCommand} as scripts do. The launcher archives the classes of this JVM, which spares
 * {@code totemic data}, {@code lock} and {@code status} most of their start.
 */
@Command(name = "warm-up-shell", hidden = true, description = "Is the client of warm-up.")
public final class ShellWarmUpCommand implements Callable<Integer> {
    private static final List<String> USES =
            List.of("data put m k v", "data get m k", "data put --json m k [1.5]", "data get m k", "lock k -- true");

    @Option(names = "--status", description = "Ask for the status.")
    private boolean isForStatus;

    @Override
    public Integer call() throws Exception {
        if (isForStatus) {
            // A lone keeper may have something to say, so the level of its status does not count.
            final int level = StatusClient.run(List.of("--folder", System.getenv(ClientFolder.VARIABLE)));
            return level <= 1 ? ExitStatus.OK : ExitStatus.FAILED;
        }
        return USES.stream()
                .map(use -> use.split(" ", -1))
                .mapToInt(words -> ShellCommands.of(words).orElseThrow().execute(words))
                .max()
                .orElseThrow();
    }
}
