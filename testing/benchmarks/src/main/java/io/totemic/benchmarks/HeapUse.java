/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * What a JVM allocated and how long its collector stopped it, by a recording of its flight recorder.
 *
 * @param bytesPerMessage allocated by all threads together, for each delivered message
 * @param percentByOwner whose code allocated that: the innermost frame that is not the JDK's decides
 * @param pauses of the collector
 * @param longestPauseMs of them
 */
record HeapUse(double bytesPerMessage, Map<String, Long> percentByOwner, int pauses, long longestPauseMs) {

    /** Starts the recording. */
    static void begin(final long pid) throws InterruptedException {
        jcmd(pid, "JFR.start", "name=heap", "settings=profile");
    }

    /** Ends it, in a file of its own. */
    static HeapUse end(final long pid, final Path file, final double messages)
            throws IOException, InterruptedException {
        jcmd(pid, "JFR.stop", "name=heap", "filename=" + file);
        final Map<String, Long> byOwner = new TreeMap<>();
        int pauses = 0;
        long longestPauseMs = 0;
        final Set<Long> sampledThreads = new HashSet<>();
        final List<RecordedEvent> events = new ArrayList<>(RecordingFile.readAllEvents(file));
        events.sort(Comparator.comparing(RecordedEvent::getStartTime));
        for (final RecordedEvent event : events) {
            switch (event.getEventType().getName()) {
                case "jdk.ObjectAllocationSample" -> {
                    // The first sample of a thread weighs all that it has allocated before the recording.
                    if (event.getThread() != null
                            && !sampledThreads.add(event.getThread().getId())) {
                        byOwner.merge(ownerOf(event), event.getLong("weight"), Long::sum);
                    }
                }
                case "jdk.GarbageCollection" -> {
                    pauses++;
                    longestPauseMs = Math.max(
                            longestPauseMs, event.getDuration("longestPause").toMillis());
                }
                default -> {
                    // Of no use here.
                }
            }
        }
        final long allocated = byOwner.values().stream().mapToLong(each -> each).sum();
        byOwner.replaceAll((owner, bytes) -> 100 * bytes / allocated);
        return new HeapUse(allocated / messages, byOwner, pauses, longestPauseMs);
    }

    private static void jcmd(final long pid, final String... words) throws InterruptedException {
        final List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/jcmd", String.valueOf(pid)));
        command.addAll(List.of(words));
        final Commands.Output output = Commands.run(command, Path.of("."));
        ScenarioFailure.unless(output.status() == 0, "the flight recorder refuses: " + output.text());
    }

    private static String ownerOf(final RecordedEvent event) {
        return event.getStackTrace() == null
                ? "JDK"
                : ownerOf(event.getStackTrace().getFrames().stream()
                        .map(RecordedFrame::getMethod)
                        .map(method -> method.getType().getName())
                        .toList());
    }

    /** Whose a stack is, innermost class first. */
    static String ownerOf(final List<String> classes) {
        final Map<String, String> owners = Map.of(
                "io.totemic.", "Totemic",
                "org.apache.pekko.", "Pekko",
                "scala.", "Pekko",
                "io.aeron.", "Aeron",
                "org.agrona.", "Aeron");
        for (final String name : classes) {
            if (name.startsWith("io.totemic.systemtests.")) {
                return "test";
            }
            for (final Map.Entry<String, String> owner : owners.entrySet()) {
                if (name.startsWith(owner.getKey())) {
                    return owner.getValue();
                }
            }
        }
        return "JDK";
    }
}
