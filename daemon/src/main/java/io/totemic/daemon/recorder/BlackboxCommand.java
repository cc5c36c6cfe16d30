/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigException;
import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.Shown;
import io.totemic.storage.NodeFolder;
import io.totemic.trace.TraceLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints what the flight recorder of a node has recorded, also while the node runs. */
@Command(
        name = "blackbox",
        mixinStandardHelpOptions = true,
        description = {
            "Show what the node on this host did, also before it was killed or crashed.",
            "Without DIR and FILE, the usual state directories are searched."
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {" 0:printed", " 1:there is no record, or it cannot be read"})
public final class BlackboxCommand implements Callable<Integer> {

    private static final Path CONFIGURATION = Path.of("/etc/corosync/corosync.conf");

    /** {@code corosync-blackbox} prints one life. The one before it may be that of the crash. */
    private static final int LIVES_FOR_COROSYNC = 2;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Files of the recorder, from a state directory.")
    private List<Path> files = List.of();

    @Option(names = "--state-directory", paramLabel = "DIR", description = "State directory of the node.")
    private Path stateDirectory;

    @Option(names = "--lives", paramLabel = "N", description = "Only the last N lives of the node; by default, all.")
    private Integer lives;

    @Option(
            names = "--last",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Only the last part of each life, such as 10m. With --trace, this limits only frames.")
    private Duration last;

    @Option(names = "--frames", description = "Include frames and tokens.")
    private boolean hasFrames;

    @Option(names = "--trace", description = "Print a trace for totemic check-trace.")
    private boolean isTrace;

    @Option(names = "--corosync", hidden = true, description = "Behave like corosync-blackbox.")
    private boolean isCorosync;

    private final DateTimeFormatter time =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.ENGLISH).withZone(ZoneId.systemDefault());

    @Override
    public Integer call() {
        final PrintWriter out = specification.commandLine().getOut();
        try {
            final List<Path> found = files.isEmpty() ? found() : files;
            final int kept = lives != null ? lives : isCorosync ? LIVES_FOR_COROSYNC : found.size();
            for (final Path file : found.subList(Math.max(0, found.size() - kept), found.size())) {
                print(file, out);
            }
            out.flush();
            return ExitStatus.OK;
        } catch (final IOException unreadable) {
            out.flush();
            specification.commandLine().getErr().println("totemic blackbox: " + unreadable.getMessage());
            return ExitStatus.FAILED;
        }
    }

    private List<Path> found() throws IOException {
        final Set<Path> places = stateDirectory == null ? usualPlaces() : Set.of(stateDirectory);
        for (final Path place : places) {
            final List<Path> found = Recording.filesIn(place);
            if (!found.isEmpty()) {
                return found;
            }
        }
        throw new IOException("there is no record in " + places + "; name the state directory with --state-directory");
    }

    /**
     * Where {@link io.totemic.storage.StateDirectory} puts it, as far as that can be known without the node's
     * environment.
     */
    private static Set<Path> usualPlaces() throws IOException {
        final Set<Path> places = new LinkedHashSet<>();
        if (Files.isReadable(CONFIGURATION)) {
            try {
                final String configured =
                        ClusterConfig.load(CONFIGURATION).system().stateDir();
                if (!configured.isEmpty()) {
                    places.add(Path.of(configured));
                }
            } catch (final ConfigException unusable) {
                // The record of a node may explain what is wrong, so it is searched elsewhere.
            }
        }
        final String fromService = System.getenv("STATE_DIRECTORY");
        if (fromService != null && !fromService.isEmpty()) {
            places.add(Path.of(fromService));
        }
        places.add(Path.of("/var/lib/totemic"));
        places.add(Path.of("/var/lib/corosync"));
        places.addAll(NodeFolder.list(Path.of("totemic-state")));
        return places;
    }

    private void print(final Path file, final PrintWriter out) throws IOException {
        final Recording whole = Recording.read(file);
        final Recording recording = last == null ? whole : whole.last(last.toNanos(), isTrace);
        if (isTrace) {
            recording.trace().forEach(out::println);
            return;
        }
        out.printf(
                "Node %s of cluster %s, started %s, %s%n",
                recording.node(), Shown.text(recording.cluster()), time.format(recording.began()), end(file, whole));
        for (final Recording.Entry entry : recording.entries()) {
            if (entry.missing() == Recording.Missing.ALL
                    || (hasFrames && entry.missing() != Recording.Missing.NOTHING)) {
                out.printf("%s ... earlier events are missing%n", time.format(recording.timeOf(entry)));
            }
            // The log says the same as the other events.
            if (entry.isLog() || (hasFrames && entry.isFrequent())) {
                out.printf(
                        "%s %s%n",
                        time.format(recording.timeOf(entry)),
                        Shown.text(entry.isLog() ? entry.text() : inWords(entry.text())));
            }
        }
        out.println();
    }

    /** A line about frames or a token, without its time, for people. */
    private static String inWords(final String text) {
        final String[] words = text.split("[ :+]", -1);
        final boolean isOfFrames = words[0].equals("delivered") || words[0].equals("originated");
        if (!isOfFrames || words.length < 5) {
            return "frame   [TOTEM ] " + text;
        }
        final boolean hasMore = text.indexOf(TraceLines.MORE) > 0;
        return "frame   [TOTEM ] " + words[0] + " " + words[2] + (hasMore ? " and the next " + words[3] : "")
                + " of node " + words[hasMore ? 4 : 3] + " on ring " + words[1];
    }

    private String end(final Path file, final Recording recording) throws IOException {
        if (recording.hasEnd()) {
            return "stopped";
        }
        if (Recording.isBeingWritten(file)) {
            return "running";
        }
        final List<Recording.Entry> entries = recording.entries();
        return "killed or crashed after "
                + (entries.isEmpty() ? "its start" : time.format(recording.timeOf(entries.get(entries.size() - 1))));
    }
}
