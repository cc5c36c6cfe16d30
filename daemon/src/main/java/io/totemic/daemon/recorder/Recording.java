/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.trace.TraceLines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is left of the record of one life of a node. It can be read while the node runs.
 *
 * @param node id of the node
 * @param cluster name of the cluster, URL-encoded
 * @param began when the life began, by the clock as it was set last
 * @param header first line of the trace
 * @param entries in the order in which they were recorded
 */
public record Recording(String node, String cluster, Instant began, String header, List<Entry> entries) {

    /** Follows the time of a log line. */
    static final String LOG = " log ";

    /** Begins the log line that says by how much the clock has been set. */
    static final String STEP = "info    [MAIN  ] Since the start, the clock of this host has been set by ";

    private static final Pattern STEP_LINE =
            Pattern.compile("[0-9]+" + Pattern.quote(LOG + STEP) + "(-?[0-9]{1,15}) ms");
    private static final int HEADER_WORDS = 10;

    /** What is missing directly before an entry, because it was overwritten or damaged. */
    public enum Missing {
        /** Nothing. */
        NOTHING,
        /** Frames, tokens and other frequent events. */
        FRAMES,
        /** Events of all kinds. */
        ALL
    }

    /**
     * One event.
     *
     * @param atNs time since the life began, in ns
     * @param isFrequent whether it was recorded with the frames
     * @param missing what is missing before it
     * @param line the line of the trace, or the time, {@code log} and a log line
     */
    public record Entry(long atNs, boolean isFrequent, Missing missing, String line) {

        /** Whether this is a line of the log. */
        public boolean isLog() {
            return line.startsWith(LOG, line.indexOf(' '));
        }

        /** Everything after the time; of a log line: priority, subsystem and text. */
        public String text() {
            return line.substring(line.indexOf(' ') + (isLog() ? LOG.length() : 1));
        }
    }

    /** The files in a state directory, in the order of the lives. */
    public static List<Path> filesIn(final Path directory) throws IOException {
        return Files.isDirectory(directory) ? KeptLives.in(directory, RecorderFile.PREFIX) : List.of();
    }

    /** Whether the process that writes {@code file} is alive. */
    public static boolean isBeingWritten(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        }
    }

    /**
     * Reads a file.
     *
     * @throws IOException if it cannot be read or was not written by a recorder; the message names the file
     */
    public static Recording read(final Path file) throws IOException {
        return parse(file.toString(), Files.readAllBytes(file));
    }

    /**
     * Parses the content of a file.
     *
     * @param source names the file in the messages of exceptions
     * @throws IOException if it was not written by a recorder
     */
    public static Recording parse(final String source, final byte[] content) throws IOException {
        final String[] lengths = lineAt(content, 0).split(" ", -1);
        final String header = lineAt(content, String.join(" ", lengths).length() + 1);
        final String[] words = header.split(" ", -1);
        if (lengths.length != 5
                || !(lengths[0] + " " + lengths[1]).equals(RecorderFile.MAGIC)
                || words.length != HEADER_WORDS
                || !words[0].equals(TraceLines.MAGIC)) {
            throw new IOException(source + " is not a file of a flight recorder of version 1");
        }
        try {
            final int headerBytes = Integer.parseInt(lengths[2]);
            final int eventsBytes = Integer.parseInt(lengths[3]);
            final int framesBytes = Integer.parseInt(lengths[4]);
            final long salt = Long.parseLong(words[5]);
            final long baseNs = Long.parseLong(words[7]);
            final List<Entry> entries = merged(
                    part(content, headerBytes, eventsBytes, salt),
                    part(content, Math.addExact(headerBytes, eventsBytes), framesBytes, salt));
            return new Recording(
                    words[3], words[9], Instant.EPOCH.plusNanos(baseNs).plusMillis(stepMs(entries)), header, entries);
        } catch (final ArithmeticException | IllegalArgumentException damaged) {
            throw new IOException(source + " has a damaged header: " + damaged.getMessage(), damaged);
        }
    }

    private static long stepMs(final List<Entry> entries) {
        return entries.stream()
                .map(entry -> STEP_LINE.matcher(entry.line()))
                .filter(Matcher::matches)
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .reduce(0, (earlier, later) -> later);
    }

    private static String lineAt(final byte[] content, final int begin) {
        int end = Math.min(begin, content.length);
        while (end < content.length && content[end] != '\n' && content[end] != 0) {
            end++;
        }
        return new String(content, Math.min(begin, end), Math.max(0, end - begin), StandardCharsets.ISO_8859_1);
    }

    /** The file may have been truncated. */
    private static List<RecordedLines.Line> part(
            final byte[] content, final int offset, final int length, final long salt) {
        if (offset < 0 || length < 0) {
            throw new IllegalArgumentException("a length is negative");
        }
        final int begin = Math.min(offset, content.length);
        final ByteBuffer part = ByteBuffer.wrap(content, begin, Math.min(length, content.length - begin));
        return new RecordedLines(part.slice().order(ByteOrder.LITTLE_ENDIAN), salt).read();
    }

    /**
     * Puts the lines of both parts in order. Each one has its number in its part and its place in the file, so it shows
     * how many lines there must have been before it in either part.
     */
    private static List<Entry> merged(final List<RecordedLines.Line> events, final List<RecordedLines.Line> frames) {
        record Placed(RecordedLines.Line line, boolean isFrequent) {}
        final List<Placed> placed = new ArrayList<>();
        events.forEach(line -> placed.add(new Placed(line, false)));
        frames.forEach(line -> placed.add(new Placed(line, true)));
        placed.sort(Comparator.comparingLong(each -> each.line().place()));
        final List<Entry> entries = new ArrayList<>();
        long eventsSeen = 0;
        long framesSeen = 0;
        for (final Placed each : placed) {
            final RecordedLines.Line line = each.line();
            final long others = line.place() - line.number();
            final long eventsBefore = each.isFrequent() ? others : line.number();
            final long framesBefore = each.isFrequent() ? line.number() : others;
            final long atNs = timeOf(line.text());
            if (atNs < 0) {
                continue;
            }
            final Missing missing = eventsBefore > eventsSeen
                    ? Missing.ALL
                    : framesBefore > framesSeen ? Missing.FRAMES : Missing.NOTHING;
            entries.add(new Entry(atNs, each.isFrequent(), missing, line.text()));
            eventsSeen = eventsBefore + (each.isFrequent() ? 0 : 1);
            framesSeen = framesBefore + (each.isFrequent() ? 1 : 0);
        }
        return List.copyOf(entries);
    }

    /** The number that a line begins with; -1 if it has none. */
    private static long timeOf(final String line) {
        final int end = line.indexOf(' ');
        if (end < 1 || end == line.length() - 1) {
            return -1;
        }
        try {
            return Long.parseLong(line, 0, end, 10);
        } catch (final NumberFormatException unknown) {
            return -1;
        }
    }

    /** Whether the node has stopped in order. */
    public boolean hasEnd() {
        return !entries.isEmpty() && entries.get(entries.size() - 1).text().equals("end");
    }

    /** When something happened. */
    public Instant timeOf(final Entry entry) {
        return began.plusNanos(entry.atNs());
    }

    /**
     * The same without what happened more than {@code ns} before the last event.
     *
     * @param isOfFrames whether only frames are left out, and all other events are kept
     */
    public Recording last(final long ns, final boolean isOfFrames) {
        final long fromNs =
                entries.isEmpty() ? 0 : entries.get(entries.size() - 1).atNs() - ns;
        final List<Entry> kept = new ArrayList<>();
        Missing missing = Missing.NOTHING;
        for (final Entry entry : entries) {
            missing = worse(missing, entry.missing());
            if (entry.atNs() >= fromNs || (isOfFrames && !entry.isFrequent())) {
                kept.add(new Entry(entry.atNs(), entry.isFrequent(), missing, entry.line()));
                missing = Missing.NOTHING;
            } else {
                missing = worse(missing, entry.isFrequent() ? Missing.FRAMES : Missing.ALL);
            }
        }
        return new Recording(node, cluster, began, header, List.copyOf(kept));
    }

    private static Missing worse(final Missing one, final Missing other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /** The lines of a trace, which say what is missing. */
    public List<String> trace() {
        final List<String> lines = new ArrayList<>();
        lines.add(header);
        for (final Entry entry : entries) {
            if (entry.missing() != Missing.NOTHING) {
                lines.add(TraceLines.missing(entry.atNs(), entry.missing() == Missing.ALL));
            }
            if (!entry.isLog()) {
                lines.add(entry.line());
            }
        }
        return lines;
    }
}
