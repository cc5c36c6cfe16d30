/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigException;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.state.StateInspection.ConfigFile;
import io.totemic.storage.NoStateDirectoryException;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and verifies a state directory, and adopts or sets aside its content. */
@Command(
        name = "state",
        mixinStandardHelpOptions = true,
        description = "Show, verify, adopt or set aside what a node has stored.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:done",
            "1:verify has found a problem",
            "2:an option is wrong",
            "16:the directory cannot be used for this"
        })
public final class StateCommand implements Callable<Integer> {
    private static final List<String> ACTIONS = List.of("show", "verify", "adopt", "set-aside");
    private static final Path USUAL_CONFIG = Path.of("/etc/corosync/corosync.conf");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            defaultValue = "show",
            description = {
                "show: list the files, and whose they are (the default).",
                "verify: the same, and fail if one is damaged or foreign, or the configuration would not count.",
                "adopt: give the durable state to the cluster that the node starts in next.",
                "set-aside: move roster and durable state into a subfolder, so that the node starts like a new one."
            })
    private String action;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIRECTORY",
            description = "The state directory; by default the one that a node would use.")
    private Path directory;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The corosync.conf to compare the state with, and to take system.state_dir from.")
    private Path configFile;

    @Option(names = "--node-id", paramLabel = "N", description = "Only the files of this node id.")
    private Long nodeId;

    @Option(names = "--foreign", description = "Set aside only durable state of other clusters than the node's own.")
    private boolean isForeignOnly;

    @Override
    public Integer call() {
        final CommandLine commandLine = specification.commandLine();
        if (!ACTIONS.contains(action) && directory == null && Files.isDirectory(Path.of(action))) {
            directory = Path.of(action);
            action = "show";
        }
        if (!ACTIONS.contains(action)) {
            throw new CommandLine.ParameterException(
                    commandLine, "ACTION is " + action + ", must be one of " + ACTIONS);
        }
        if (isForeignOnly && !action.equals("set-aside")) {
            throw new CommandLine.ParameterException(commandLine, "--foreign is only for set-aside");
        }
        try {
            final Optional<ConfigFile> config = config();
            final List<NodeFolder> folders = folders(config.map(ConfigFile::config));
            return switch (action) {
                case "adopt" -> adopt(folders, new TextLines(commandLine.getOut()));
                case "set-aside" -> setAside(theOnly(folders), new TextLines(commandLine.getOut()));
                default -> inspect(folders, config, new TextLines(commandLine.getOut()));
            };
        } catch (final NoStateDirectoryException unknown) {
            new TextLines(commandLine.getErr()).println("totemic state: name the state directory of the node");
            return ExitStatus.STATE_DIRECTORY;
        } catch (final IOException | UncheckedIOException | ConfigException failure) {
            final String message =
                    "totemic state: " + (failure instanceof FileSystemException ? failure : failure.getMessage());
            // The problems of a configuration have a line each.
            (failure instanceof ConfigException ? message.lines() : Stream.of(message))
                    .forEach(new TextLines(commandLine.getErr())::println);
            return ExitStatus.STATE_DIRECTORY;
        }
    }

    private Optional<ConfigFile> config() throws IOException {
        if (configFile != null) {
            return Optional.of(new ConfigFile(configFile, ClusterConfig.load(configFile)));
        }
        return directory == null && Files.isReadable(USUAL_CONFIG)
                ? Optional.of(new ConfigFile(USUAL_CONFIG, ClusterConfig.load(USUAL_CONFIG)))
                : Optional.empty();
    }

    private List<NodeFolder> folders(final Optional<ClusterConfig> config) throws IOException {
        final Path root = (directory != null
                        ? directory
                        : StateDirectory.ofAllNodes(
                                config.map(known -> known.system().stateDir()).orElse("")))
                .toAbsolutePath()
                .normalize();
        final List<NodeFolder> folders = new ArrayList<>(NodeFolder.allIn(root));
        for (final Path below : NodeFolder.list(root)) {
            // Nodes that share a host often have folders that are named by their ids.
            if (below.getFileName().toString().matches("\\d+")) {
                folders.addAll(NodeFolder.allIn(below));
            }
        }
        folders.removeIf(folder -> nodeId != null && folder.node().unsigned() != nodeId);
        if (folders.isEmpty()) {
            throw new IOException(root
                    + (Files.isDirectory(root)
                            ? " has no files of " + (nodeId == null ? "a node" : "node " + nodeId)
                            : " is not a directory"));
        }
        return folders;
    }

    private static NodeFolder theOnly(final List<NodeFolder> folders) throws IOException {
        if (folders.size() > 1) {
            throw new IOException("there are files of nodes "
                    + folders.stream().map(NodeFolder::node).toList() + ": choose one with --node-id");
        }
        return folders.get(0);
    }

    private int inspect(final List<NodeFolder> folders, final Optional<ConfigFile> config, final PrintWriter out)
            throws IOException {
        final List<String> problems = new ArrayList<>();
        for (final NodeFolder folder : folders) {
            final StateInspection inspection = new StateInspection(folder, config);
            inspection.lines().forEach(out::println);
            inspection.notes().forEach(out::println);
            problems.addAll(inspection.problems());
        }
        problems.forEach(out::println);
        return problems.isEmpty() || action.equals("show") ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private static int adopt(final List<NodeFolder> folders, final PrintWriter out) throws IOException {
        final List<NodeFolder> withState = new ArrayList<>();
        for (final NodeFolder folder : folders) {
            if (!folder.stateFiles().isEmpty()) {
                withState.add(folder);
            }
        }
        if (withState.isEmpty()) {
            throw new IOException("there is no durable state to adopt. For a fresh start, run totemic state set-aside");
        }
        try (StateRepair repair = new StateRepair(theOnly(withState), out)) {
            repair.adopt();
        }
        out.println("The next cluster of this node uses this state, unless it has its own. Adopt on all nodes that"
                + " have it: this copy may lack the last writes.");
        return ExitStatus.OK;
    }

    private int setAside(final NodeFolder folder, final PrintWriter out) throws IOException {
        try (StateRepair repair = new StateRepair(folder, out)) {
            if (isForeignOnly) {
                repair.setForeignAside();
            } else {
                repair.setAside();
            }
            if (!repair.hasMovedAny()) {
                out.println("There is nothing to set aside.");
            }
        }
        return ExitStatus.OK;
    }
}
