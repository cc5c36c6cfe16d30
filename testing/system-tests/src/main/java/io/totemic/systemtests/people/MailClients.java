/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@link MailClient}s of a scenario and their twins in Python, which outlive the nodes that serve them. */
final class MailClients implements AutoCloseable {
    /** Keeps the logs of clients apart from those of the nodes. */
    private static final int FIRST_NUMBER = 11;

    private static final String PYTHON_CLIENT = "mail_client.py";
    private static final int CALLS_OF_A_STEP = 10;
    private static final int LOOPS_OF_A_CLIENT = 3;

    private final Path directory;
    private final List<NodeProcess> processes = new ArrayList<>();

    /** Writes the token file into the working directory of nodes and clients. */
    MailClients(final Path directory) throws IOException {
        this.directory = directory;
        // A temporary file is readable only by its owner.
        final Path token = Files.createTempFile(directory, MailClient.TOKEN_FILE, "");
        Files.move(Files.writeString(token, UUID.randomUUID().toString()), directory.resolve(MailClient.TOKEN_FILE));
    }

    /** Starts the Java client and the Python client of the current build, and of the one in {@code otherHome}. */
    void start(final Path otherHome, final List<String> servers) {
        final List<String> java = Commands.java(Stream.concat(Stream.of(MailClient.class.getName()), servers.stream())
                .toArray(String[]::new));
        for (final List<String> command : List.of(
                Commands.withClassesOf(otherHome, java),
                java,
                Commands.python(otherHome, PYTHON_CLIENT, servers),
                Commands.python(Build.currentHome(), PYTHON_CLIENT, servers))) {
            processes.add(new NodeProcess(FIRST_NUMBER + processes.size(), command, directory));
        }
    }

    /** Waits until each client has used each service again. */
    void awaitWork() throws InterruptedException {
        record Goal(NodeProcess process, String word, int count) {}
        // All counts are taken first, because the clients take turns at one lock.
        final List<Goal> goals = processes.stream()
                .flatMap(process -> Stream.of("WRITTEN", "HELD", "QUEUED", "HEARD")
                        .map(word -> new Goal(process, word, process.count(word) + CALLS_OF_A_STEP)))
                .toList();
        for (final Goal goal : goals) {
            goal.process.await(goal.word, goal.count);
        }
    }

    Stream<NodeProcess.Line> reported(final String word) {
        return processes.stream().flatMap(process -> process.reported(word).stream());
    }

    /** Ends the load, and claims that every confirmed job has run, and that all clients have heard the same events. */
    void claimAllSent(final Site site, final Report report) throws InterruptedException {
        for (final NodeProcess process : processes) {
            process.send("REST");
            process.await("RESTING", LOOPS_OF_A_CLIENT - 1);
        }
        final Set<String> queued = reported("QUEUED").map(line -> line.text(0)).collect(Collectors.toSet());
        for (final NodeProcess process : processes) {
            final String subject = "client " + process.node() + ", of " + queued.size() + " confirmed jobs";
            site.await(
                    new Site.Question(subject, () -> "(" + unheard(process, queued) + " not heard of)"),
                    "(0 not heard of)");
        }
        final List<List<String>> first = eventsOf(processes.get(0));
        for (final NodeProcess process : processes) {
            final List<List<String>> events = eventsOf(process);
            final int common = Math.min(first.size(), events.size());
            report.claim(
                    events.subList(0, common).equals(first.subList(0, common))
                            && IntStream.range(1, events.size())
                                    .allMatch(i -> placeOf(events.get(i - 1)).compareTo(placeOf(events.get(i))) < 0),
                    "client %d has heard %d events, in the one order and with growing places",
                    process.node(),
                    events.size());
        }
        report.say(
                "%d calls of clients have failed while their nodes were replaced or killed",
                reported("FAILED").count());
    }

    private static long unheard(final NodeProcess process, final Set<String> queued) {
        final Set<String> heard =
                eventsOf(process).stream().map(event -> event.get(0)).collect(Collectors.toSet());
        return queued.stream().filter(mail -> !heard.contains(mail)).count();
    }

    private static List<List<String>> eventsOf(final NodeProcess process) {
        return process.reported("HEARD").stream().map(NodeProcess.Line::fields).toList();
    }

    private static Place placeOf(final List<String> event) {
        return new Place(Long.parseLong(event.get(1)), Long.parseLong(event.get(2)));
    }

    @Override
    public void close() {
        processes.forEach(NodeProcess::beginToKill);
    }
}
