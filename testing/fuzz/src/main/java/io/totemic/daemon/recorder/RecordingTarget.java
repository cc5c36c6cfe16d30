/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * The file of a flight recorder, which a crash of the host or a disk may damage. Since damaged lines are skipped by
 * their checksums, the input is also recorded as lines of text.
 */
public final class RecordingTarget implements FuzzTarget {

    private static final Instant BEGAN = Instant.ofEpochSecond(1_753_170_000L, 123);
    private static final int EVENTS_BYTES = 512;
    private static final int FRAMES_BYTES = 768;

    @Override
    public boolean decode(final byte[] input) throws IOException {
        final String[] lines = new String(input, StandardCharsets.UTF_8).split("\n", 8);
        read(Recording.parse("recorded", written(lines)));
        try {
            final Recording recording = Recording.parse("input", input);
            read(recording);
            return !recording.entries().isEmpty();
        } catch (final IOException received) {
            Expect.that(received.getMessage().startsWith("input "), "an error names the file");
            return false;
        }
    }

    private static void read(final Recording recording) {
        final int events = recording.entries().size();
        Expect.that(recording.last(Long.MAX_VALUE, false).entries().size() <= events, "the last part is a part");
        Expect.that(
                recording.trace().size() <= 1 + 2 * events, "a trace has the header and at most two lines an event");
        recording
                .entries()
                .forEach(entry -> Expect.that(
                        entry.line().endsWith(entry.text()), "the text of an event is the end of its line"));
    }

    /** A file with these lines, alternately in both parts. */
    private static byte[] written(final String... lines) {
        final byte[] header = RecorderFile.header(NodeId.of(3), BEGAN, "demo", EVENTS_BYTES, FRAMES_BYTES);
        final ByteBuffer file = ByteBuffer.allocate(header.length + EVENTS_BYTES + FRAMES_BYTES);
        file.put(header);
        final RecordedLines events = part(file, header.length, EVENTS_BYTES);
        final RecordedLines frames = part(file, header.length + EVENTS_BYTES, FRAMES_BYTES);
        for (int i = 0; i < lines.length; i++) {
            final byte[] line = lines[i].getBytes(StandardCharsets.UTF_8);
            if (line.length > 0 && line.length < EVENTS_BYTES / 2) {
                (i % 2 == 0 ? events : frames).append(lines[i], i);
            }
        }
        return file.array();
    }

    private static RecordedLines part(final ByteBuffer file, final int offset, final int length) {
        return new RecordedLines(
                file.duplicate().position(offset).limit(offset + length).slice().order(ByteOrder.LITTLE_ENDIAN),
                BEGAN.toEpochMilli());
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(
                written("1200 state GATHER 3.4 15", "1210 token 3.4 1 seq 0 aru 0", "1220 log notice  [MAIN  ] hello"),
                written("5 regular 1.8 3 joined 3 uses 0", "6 delivered 1.8:6+16 3 ?", "7 end"));
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(128 * 1024, 64);
    }
}
