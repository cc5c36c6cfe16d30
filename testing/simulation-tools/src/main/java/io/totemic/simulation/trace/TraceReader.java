/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.trace;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.check.MessageId;
import io.totemic.simulation.check.Trace;
import io.totemic.trace.TraceLines;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Merges the files of several nodes. A node whose trace is incomplete is marked: it was killed, still runs, has lost
 * lines, or has no file. Then no checker blames it, or others, for what only the missing part could show.
 */
public final class TraceReader {

    private final List<TraceFile.Incarnation> incarnations;
    private final Map<TraceFile.Incarnation, Trace.ProcessId> processes = new LinkedHashMap<>();
    private final Map<String, MessageId> messages = new HashMap<>();
    private final TreeMap<NodeId, String> notes = new TreeMap<>();

    private TraceReader(final List<TraceFile.Incarnation> incarnations) {
        this.incarnations = incarnations;
    }

    /**
     * Reads files and merges them.
     *
     * @throws TraceSyntaxException if one of them is not a valid trace, or they are not of one cluster
     * @throws IOException if one of them cannot be read
     */
    public static RecordedRun read(final List<Path> files) throws IOException {
        try {
            long originNs = Long.MAX_VALUE;
            for (final Path file : files) {
                try (Stream<String> lines = Files.lines(file)) {
                    originNs = Math.min(
                            originNs,
                            TraceFile.baseNs(file.toString(), lines.findFirst().orElse("")));
                }
            }
            final List<TraceFile.Incarnation> incarnations = new ArrayList<>();
            for (final Path file : files) {
                final boolean isWhole = endsWithLineFeed(file);
                try (Stream<String> lines = Files.lines(file)) {
                    incarnations.addAll(TraceFile.parse(file.toString(), lines.iterator(), isWhole, originNs));
                }
            }
            return new TraceReader(incarnations).merge();
        } catch (final UncheckedIOException unreadable) {
            throw new IOException("one of " + files + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private static boolean endsWithLineFeed(final Path file) throws IOException {
        try (RandomAccessFile read = new RandomAccessFile(file.toFile(), "r")) {
            read.seek(Math.max(read.length() - 1, 0));
            return read.read() == '\n';
        }
    }

    /** Merges texts, which are given by their names for error messages. */
    public static RecordedRun parse(final SortedMap<String, String> texts) {
        long originNs = Long.MAX_VALUE;
        for (final Map.Entry<String, String> text : texts.entrySet()) {
            originNs = Math.min(
                    originNs,
                    TraceFile.baseNs(
                            text.getKey(), text.getValue().lines().findFirst().orElse("")));
        }
        final List<TraceFile.Incarnation> incarnations = new ArrayList<>();
        for (final Map.Entry<String, String> text : texts.entrySet()) {
            incarnations.addAll(TraceFile.parse(
                    text.getKey(),
                    text.getValue().lines().iterator(),
                    text.getValue().endsWith("\n"),
                    originNs));
        }
        return new TraceReader(incarnations).merge();
    }

    private RecordedRun merge() {
        nameProcesses();
        final List<String> reductions = KnownFrames.reduce(incarnations);
        final String cluster = incarnations.get(0).cluster;
        final Trace ring = new Trace();
        final SortedMap<String, Trace> groups = new TreeMap<>();
        long ringEvents = 0;
        long groupEvents = 0;
        for (final TraceFile.Incarnation each : incarnations) {
            if (!each.cluster.equals(cluster)) {
                throw new TraceSyntaxException(
                        each.source, 1, "the cluster is " + each.cluster + ", but in another file " + cluster);
            }
            each.received.forEach(received -> groups.computeIfAbsent(received.group(), key -> new Trace()));
            ringEvents += each.ring.size();
            groupEvents += each.received.size();
        }
        noteUnknown();
        addRings(ring);
        groups.forEach((group, trace) -> {
            addRings(trace);
            processes.forEach((each, process) -> addReported(trace, each, process, group));
        });
        final List<String> allNotes = new ArrayList<>(notes.values());
        allNotes.addAll(reductions);
        return new RecordedRun(cluster, ring, groups, ringEvents, groupEvents, List.copyOf(allNotes));
    }

    /**
     * Incarnations of a node are counted from 1, in the order of their numbers. Processes are in the order of their
     * start.
     */
    private void nameProcesses() {
        incarnations.sort(
                Comparator.comparing((TraceFile.Incarnation each) -> each.node).thenComparingLong(each -> each.number));
        final Map<TraceFile.Incarnation, Trace.ProcessId> named = new HashMap<>();
        TraceFile.Incarnation before = null;
        int count = 0;
        for (final TraceFile.Incarnation each : incarnations) {
            final boolean isNext = before != null && before.node.equals(each.node);
            if (isNext && before.number == each.number) {
                throw new TraceSyntaxException(
                        each.source, 1, "incarnation " + each.number + " of node " + each.node + " occurs twice");
            }
            count = isNext ? count + 1 : 1;
            named.put(each, new Trace.ProcessId(each.node, count));
            before = each;
        }
        incarnations.stream()
                .sorted(Comparator.comparingLong(TraceReader::beginNs))
                .forEach(each -> processes.put(each, named.get(each)));
    }

    private static long beginNs(final TraceFile.Incarnation each) {
        return each.ring.isEmpty() ? each.lastNs : each.ring.get(0).atNs();
    }

    private void noteUnknown() {
        final TreeSet<NodeId> mentioned = new TreeSet<>();
        processes.forEach((each, process) -> {
            if (each.lostLines > 0) {
                notes.put(each.node, process + " has lost " + each.lostLines + " lines; what follows is ignored");
            } else if (!each.hasEnd) {
                notes.put(each.node, process + " has no end: it was killed, or is still running");
            } else if (each.eventsWithoutFrames >= 0) {
                notes.putIfAbsent(each.node, process + " has no beginning: older lines were overwritten");
            }
            for (final Trace.RingEvent event : each.ring) {
                if (event instanceof Trace.Configured configured) {
                    mentioned.addAll(configured.configuration().members().asList());
                }
            }
        });
        incarnations.forEach(each -> mentioned.remove(each.node));
        mentioned.forEach(node -> notes.put(node, "node " + node + " has no file"));
    }

    private void addRings(final Trace trace) {
        notes.keySet().forEach(trace::partlyKnown);
        processes.forEach((each, process) -> {
            trace.started(process, beginNs(each));
            if (each.isDiskLost) {
                trace.diskLost(process);
            }
            each.ring.forEach(event -> trace.happened(process, event));
            trace.ended(process, each.lastNs);
        });
    }

    private void addReported(
            final Trace trace, final TraceFile.Incarnation each, final Trace.ProcessId process, final String group) {
        String frame = "";
        final Map<String, Integer> inFrame = new HashMap<>();
        for (final TraceFile.Reported received : each.received) {
            if (!received.group().equals(group)) {
                continue;
            }
            if (received.event() instanceof Trace.Delivered delivered) {
                final String place = group + " " + delivered.ringId() + ":" + delivered.seq();
                if (!place.equals(frame)) {
                    frame = place;
                    inFrame.clear();
                }
                final int occurrence = inFrame.merge(received.messageName(), 1, Integer::sum);
                final MessageId message = named(delivered, received.messageName(), place, occurrence);
                trace.received(
                        process,
                        new Trace.Delivered(
                                message, delivered.sender(), delivered.ringId(), delivered.seq(), delivered.atNs()));
            } else {
                trace.received(process, received.event());
            }
        }
    }

    /**
     * Equal contents from the same sender in the same frame are the same message for all receivers. Several equal ones
     * in one frame are matched by their order. A message that has a name of its own keeps it.
     */
    private MessageId named(
            final Trace.Delivered delivered, final String name, final String place, final int occurrence) {
        if (name.charAt(0) != TraceLines.HASH) {
            return messages.computeIfAbsent(name, TraceFile::messageId);
        }
        return messages.computeIfAbsent(
                place + " " + delivered.sender() + name + " " + occurrence,
                key -> new MessageId(
                        delivered.sender().node(), delivered.sender().number(), messages.size() + 1));
    }
}
