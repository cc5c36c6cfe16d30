/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigException;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.protocol.NodeId;
import io.totemic.storage.NoStateDirectoryException;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Requests a change of the cluster's key from the node on this host; see {@link RekeyFiles}. */
@Command(
        name = "rekey",
        mixinStandardHelpOptions = true,
        description = "Change the key of a running cluster, through the node on this host.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            " 0:done",
            " 1:refused, nothing was changed",
            " 8:the configuration is invalid",
            "15:the node does not answer, or cannot do this at the moment; try again"
        })
public final class RekeyCommand implements Callable<Integer> {

    /** The possible requests. */
    enum Step {
        status,
        load,
        activate,
        rollback,
        retire
    }

    private static final long POLL_MS = 100;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(
            paramLabel = "STEP",
            description = "status: show the keys of each node. load: read KEYFILE.next on this node. activate: make all"
                    + " nodes encrypt with it. rollback: make all nodes encrypt with the first key again."
                    + " retire: make all nodes drop the key that is no longer used.")
    private Step step;

    @Option(
            names = {"--config", "-c"},
            required = true,
            paramLabel = "FILE",
            description = "Configuration file in the format of corosync.conf.")
    private Path configFile;

    @Option(
            names = "--node-id",
            paramLabel = "N",
            description = "Id of the node; by default, the one with an address of this host.")
    private Long nodeId;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "15",
            description = "Maximum time to wait for the answer; ${DEFAULT-VALUE} by default.")
    private int waitS;

    @Override
    public Integer call() throws InterruptedException {
        try {
            final ClusterConfig config = ClusterConfig.load(configFile);
            final LocalNode local = LocalNode.of(configFile.toString(), config);
            final NodeId self = nodeId == null ? local.found() : local.named(nodeId);
            return ask(new RekeyFiles(StateDirectory.of(config, self)));
        } catch (final StartFailure failure) {
            specification.commandLine().getErr().println(failure.getMessage());
            return failure.exitStatus();
        } catch (final ConfigException | IOException | NoStateDirectoryException refused) {
            specification.commandLine().getErr().println(refused.getMessage());
            return ExitStatus.CONFIGURATION;
        }
    }

    private int ask(final RekeyFiles files) throws IOException, InterruptedException {
        final String id = Long.toHexString(new SecureRandom().nextLong());
        files.takeAnswer();
        files.ask(id + " " + step);
        for (long waitedMs = 0; waitedMs < waitS * 1_000L; waitedMs += POLL_MS) {
            Thread.sleep(POLL_MS);
            final String answer = files.takeAnswer();
            if (answer != null && answer.startsWith(id + " ")) {
                return tell(answer.substring(id.length() + 1));
            }
        }
        specification
                .commandLine()
                .getErr()
                .println("the node does not accept requests in " + files
                        + ": is it running, with the same configuration and user?");
        return ExitStatus.FATAL;
    }

    private int tell(final String answer) {
        final int end = answer.indexOf(' ');
        final String text = answer.substring(end + 1);
        return switch (answer.substring(0, end)) {
            case "made" -> {
                specification.commandLine().getOut().println(text);
                yield ExitStatus.OK;
            }
            case "refused" -> {
                specification.commandLine().getErr().println("refused: " + text);
                yield ExitStatus.FAILED;
            }
            default -> {
                specification.commandLine().getErr().println("try again: " + text);
                yield ExitStatus.FATAL;
            }
        };
    }
}
