/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.shell.EntryCommand;
import io.totemic.daemon.shell.LimitCommand;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.Backup;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, backs up, restores and recovers the replicated state of an application. */
@Command(
        name = "data",
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT,
        subcommands = {
            EntryCommand.Get.class,
            EntryCommand.Put.class,
            EntryCommand.Remove.class,
            EntryCommand.Watch.class,
            LimitCommand.class,
            EntryCommand.Destroy.class
        },
        description = "Show replicated state; change entries and jobs; back up, restore or recover.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:done",
            "1:failed or refused",
            "2:an option is wrong",
            "3:there is no such entry or job",
            "4:the change may or may not have been made"
        })
public final class DataCommand {

    private interface Work {
        void run() throws IOException;
    }

    private interface WorkWithStatus {
        int run() throws IOException;
    }

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Command(name = "list", description = "List maps, queues, topics, roles, lock tables and state machines.")
    int list(@Mixin final NodeClient node, @Mixin final ListPrinter printer) {
        return print(node, printer, "replicas", "", "name kind isDurable entries size isServing counts reason");
    }

    @Command(name = "locks", description = "List the locks in use, with those who hold them and wait.")
    int locks(@Mixin final NodeClient node, @Mixin final ListPrinter printer) {
        return print(node, printer, "locks", "", "table key mode holders waiters token isCurrent since");
    }

    @Command(name = "leaders", description = "List the leaders of elections and singletons.")
    int leaders(@Mixin final NodeClient node, @Mixin final ListPrinter printer) {
        return print(node, printer, "leaders", "", "name kind leader candidates token isCurrent since");
    }

    @Command(name = "sessions", description = "List the clients, with their nodes and what they hold.")
    int sessions(@Mixin final NodeClient node, @Mixin final ListPrinter printer) {
        return print(
                node,
                printer,
                "sessions",
                "",
                "id name node standing address age heartbeat holds waits leads consumers");
    }

    @Command(name = "end-session", description = "End the session of a client, so that all it holds passes on.")
    int endSession(
            @Mixin final NodeClient node,
            @Parameters(paramLabel = "ID", description = "As sessions shows it.") final String id) {
        return run(() -> {
            node.send("POST", "end-session?id=" + encode(id)).close();
            out().println("Session " + id + " gets no more leases. What it holds passes on within its timeout.");
        });
    }

    @Command(name = "entries", description = "List the entries of a map.")
    int entries(
            @Mixin final NodeClient node,
            @Mixin final ListPrinter printer,
            @Parameters(paramLabel = "MAP") final String map) {
        return print(node, printer, "entries", "&map=" + encode(map), "key revision ttlSeconds isCurrent value");
    }

    @Command(name = "roles", description = "List the workloads of all roles, with their active and standby nodes.")
    int roles(@Mixin final NodeClient node, @Mixin final ListPrinter printer) {
        return print(node, printer, "roles", "", "name workload active standby isCurrent");
    }

    @Command(name = "events", description = "List the events that a topic retains, oldest first.")
    int events(
            @Mixin final NodeClient node,
            @Mixin final ListPrinter printer,
            @Parameters(paramLabel = "TOPIC") final String topic) {
        return print(node, printer, "topic-events", "&topic=" + encode(topic), "place key isCurrent value");
    }

    @Command(name = "jobs", description = "List the jobs of a queue.")
    int jobs(
            @Mixin final NodeClient node,
            @Mixin final ListPrinter printer,
            @Parameters(paramLabel = "QUEUE") final String queue,
            @Option(names = "--dead", description = "Only those that have used up their attempts.")
                    final boolean isOnlyDead) {
        final String columns = isOnlyDead ? "id attempts died cause" : "id state attempts due schedule holder";
        return print(
                node,
                printer,
                isOnlyDead ? "dead-jobs" : "jobs",
                "&queue=" + encode(queue),
                columns + " isCurrent error value");
    }

    @Command(name = "retry", description = "Make dead jobs ready again.")
    int retry(@Mixin final NodeClient node, @Mixin final ChosenJobs jobs) {
        return runForStatus(() -> jobs.change(node, "retry-job", id -> out().println("Retried " + id), err()));
    }

    @Command(name = "cancel", description = "Remove jobs, whatever their state.")
    int cancel(@Mixin final NodeClient node, @Mixin final ChosenJobs jobs) {
        return runForStatus(() -> jobs.change(node, "cancel-job", id -> out().println("Cancelled " + id), err()));
    }

    @Command(name = "purge", description = "Empty a queue. Running and repeated jobs stay, and so do its consumers.")
    int purge(@Mixin final NodeClient node, @Parameters(paramLabel = "QUEUE") final String queue) {
        return runForStatus(() -> {
            out().println("Removed " + ChosenJobs.purge(node, queue) + " jobs");
            return ExitStatus.OK;
        });
    }

    @Command(name = "backup", description = "Write all durable state of a running cluster to a file.")
    int backup(
            @Mixin final NodeClient node,
            @Parameters(paramLabel = "FILE") final Path file,
            @Option(
                            names = "--partial",
                            description = "Leave out the states that the node cannot read, instead of failing.")
                    final boolean mayBePartial) {
        return run(() -> {
            node.forEach("replicas", "", page -> page.forEach(this::warnIfLeftOut));
            final Backup backup;
            try (Progress progress = progress("Downloaded")) {
                backup = BackupFetch.fetch(node, file.toAbsolutePath(), mayBePartial, progress, err()::println);
            }
            describe(backup);
        });
    }

    @Command(name = "verify", description = "Check a backup, and list what it contains.")
    int verify(@Parameters(paramLabel = "FILE") final Path file) {
        return run(() -> {
            final Backup backup;
            try (Progress progress = progress("Checked");
                    InputStream in = open(file, progress)) {
                backup = Backup.verify(in);
            }
            describe(backup);
        });
    }

    @Command(name = "restore", description = "Put a backup into the state directory of a node of a new cluster.")
    int restore(
            @Parameters(index = "0", paramLabel = "FILE") final Path file,
            @Parameters(index = "1", paramLabel = "DIRECTORY") final Path directory,
            @Option(names = "--node-id", paramLabel = "N", description = "Only for this node.") final Long nodeId) {
        return run(() -> {
            if (directory.endsWith("totemic-state")) {
                throw new IOException(
                        "without a state directory, a node reads " + directory + "/<node id>: name that. If its state"
                                + " directory is set to this very folder, write " + directory + "/.");
            }
            final Backup backup;
            try (Progress progress = progress("Restored");
                    InputStream in = open(file, progress)) {
                backup = Restoration.restore(
                        in,
                        directory.toAbsolutePath().normalize(),
                        Optional.ofNullable(nodeId).map(NodeId::of));
            }
            describe(backup);
            out().println("Restored into " + directory + ". Restore this file on all nodes, then start them.");
        });
    }

    @Command(
            name = "recover",
            description = "Let a state that refuses calls continue with what the present nodes have.")
    int recover(
            @Mixin final NodeClient node,
            @Parameters(paramLabel = "NAME", description = "As list shows it, or the name of its group.")
                    final String group,
            @Option(
                            names = "--accept-data-loss",
                            required = true,
                            description = "Writes that only absent nodes have are lost.")
                    final boolean isAccepted) {
        return run(() -> {
            if (!isAccepted) {
                throw new IOException("recovery needs --accept-data-loss");
            }
            node.send("POST", "recovery?group=" + encode(group)).close();
            out().println("The recovery of " + group + " has begun; totemic data list shows when it serves.");
        });
    }

    private void warnIfLeftOut(final JsonNode replica) {
        if (!replica.path("isDurable").asBoolean(true)
                && replica.path("holdsData").asBoolean(true)) {
            err().println("Left out, since it is not durable: "
                    + replica.path("group").asText());
        }
    }

    private Progress progress(final String action) {
        return new Progress(err(), Progress.isErrorATerminal(), action, System::nanoTime);
    }

    private static InputStream open(final Path file, final Progress progress) throws IOException {
        progress.expect(Files.size(file));
        return new WatchedStream(Files.newInputStream(file), (bytes, offset, length) -> progress.add(length));
    }

    private PrintWriter err() {
        return new TextLines(specification.commandLine().getErr());
    }

    private void describe(final Backup backup) {
        out().println("Backup of " + Instant.ofEpochMilli(backup.takenAtMs()));
        backup.states()
                .forEach(
                        state -> out().println("  " + state.label().group() + ": " + state.snapshotBytes() + " bytes"));
    }

    private int print(
            final NodeClient node,
            final ListPrinter printer,
            final String list,
            final String query,
            final String fields) {
        final List<String> columns = List.of(fields.split(" "));
        return run(() -> {
            if (printer.isJson()) {
                node.forEach(list, query, page -> printer.print(page, columns, out()));
                return;
            }
            final ForPeople people = new ForPeople(node.status());
            node.forEach(
                    list,
                    query,
                    page -> printer.print(page.stream().map(people::row).toList(), columns, out()));
            if (list.equals("replicas")) {
                people.budget().ifPresent(out()::println);
            }
        });
    }

    private PrintWriter out() {
        return new TextLines(specification.commandLine().getOut());
    }

    static String encode(final String parameter) {
        return URLEncoder.encode(parameter, StandardCharsets.UTF_8);
    }

    private int run(final Work work) {
        return runForStatus(() -> {
            work.run();
            return ExitStatus.OK;
        });
    }

    private int runForStatus(final WorkWithStatus work) {
        try {
            return work.run();
        } catch (final IOException | UncheckedIOException | IllegalArgumentException failure) {
            err().println("totemic data: " + explain(failure));
            return ExitStatus.FAILED;
        }
    }

    /** The message of an exception of the file system is often just the path. */
    private static String explain(final Exception failure) {
        if (failure instanceof NoSuchFileException missing) {
            return missing.getFile() + ": there is no such file or directory";
        }
        if (failure instanceof AccessDeniedException denied) {
            return denied.getFile() + ": permission denied";
        }
        return failure instanceof FileSystemException ? failure.toString() : failure.getMessage();
    }
}
