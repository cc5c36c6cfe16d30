/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SteadyClock;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.simulation.trace.RecordedRun;
import io.totemic.simulation.trace.TraceCheck;
import io.totemic.simulation.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class FlightRecorderTest {

    private static final NodeId SELF = NodeId.of(3);
    private static final NodeId OTHER = NodeId.of(5);
    private static final RingId RING = new RingId(SELF, 0x1c);
    private static final RegularConfiguration CONFIGURATION =
            new RegularConfiguration(RING, NodeSet.of(SELF, OTHER), NodeSet.of(OTHER), Level.CURRENT);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);

    @TempDir
    private Path directory;

    private FlightRecorder recorder;

    private static RegularMessage frame(final NodeId sender, final int seq) {
        return new RegularMessage(sender, seq, 0, RING, false, false, new byte[] {-1});
    }

    private Recording recorded() throws IOException {
        final List<Path> files = Recording.filesIn(directory);
        return Recording.read(files.get(files.size() - 1));
    }

    private static List<String> texts(final Recording recording) {
        return recording.entries().stream().map(Recording.Entry::text).toList();
    }

    /** Reads while the recorder is running, as after SIGKILL. */
    private Recording await(final Predicate<Recording> isReached) throws Exception {
        final long endNs = System.nanoTime() + DEADLINE_NS;
        while (System.nanoTime() - endNs < 0) {
            if (!Recording.filesIn(directory).isEmpty()) {
                try {
                    final Recording recording = recorded();
                    if (isReached.test(recording)) {
                        return recording;
                    }
                } catch (final IOException incomplete) {
                    // The file is being created.
                }
            }
            Thread.sleep(5);
        }
        throw new AssertionError("the recorder has not written it");
    }

    @Test
    void shouldRecordInOrderWhatHappens() throws Exception {
        recorder = FlightRecorder.start(directory, SELF, "my own");
        recorder.logged(false, () -> "notice  [MAIN  ] early");
        recorder.configurationDelivered(CONFIGURATION);
        for (int seq = 1; seq <= 70; seq++) {
            recorder.delivered(frame(OTHER, seq));
        }
        recorder.originated(frame(SELF, 71));
        recorder.delivered(frame(SELF, 71));
        recorder.delivered(frame(SELF, 73));
        recorder.logged(false, () -> "error   [MAIN  ] late");
        final Recording running = await(recording -> texts(recording).contains("error   [MAIN  ] late"));
        recorder.close();
        recorder.close();

        assertThat(running.hasEnd()).isFalse();
        final Recording recording = recorded();
        assertThat(recording.hasEnd()).isTrue();
        assertThat(recording.cluster()).isEqualTo("my+own");
        assertThat(texts(recording))
                .containsExactly(
                        "notice  [MAIN  ] early",
                        "regular 3.1c 3,5 joined 5 uses 0.7",
                        "delivered 3.1c:1+63 5 ?",
                        "delivered 3.1c:65+5 5 ?",
                        "originated 3.1c:71 3 ?",
                        "delivered 3.1c:71 3 ?",
                        "delivered 3.1c:73 3 ?",
                        "error   [MAIN  ] late",
                        "end");
        assertThat(recording.entries()).isSortedAccordingTo((a, b) -> Long.compare(a.atNs(), b.atNs()));
        assertThat(recording.entries()).allMatch(entry -> entry.missing() == Recording.Missing.NOTHING);
    }

    @Test
    void shouldKeepEventsDuringAFloodOfFrames() throws Exception {
        recorder = FlightRecorder.start(directory, SELF, "c");
        recorder.configurationDelivered(CONFIGURATION);
        // Alternating senders: each frame is a line of its own.
        int seq = 0;
        while (seq < 150_000) {
            for (int i = 0; i < 5_000; i++) {
                seq++;
                recorder.delivered(frame(seq % 2 == 0 ? SELF : OTHER, seq));
            }
            final String last = "delivered 3.1c:" + seq + " 3 ?";
            Thread.sleep(1);
            if (seq % 10_000 == 0) {
                await(recording -> texts(recording).contains(last));
            }
        }
        recorder.close();

        final Recording recording = recorded();
        assertThat(texts(recording))
                .startsWith("regular 3.1c 3,5 joined 5 uses 0.7")
                .endsWith("end");
        assertThat(recording.entries().get(1).missing()).isEqualTo(Recording.Missing.FRAMES);
        assertThat(recording.entries().stream().filter(entry -> entry.missing() != Recording.Missing.NOTHING))
                .hasSize(1);
        final RecordedRun run =
                TraceReader.parse(new TreeMap<>(Map.of("one", String.join("\n", recording.trace()) + "\n")));
        assertThat(run.notes()).anyMatch(note -> note.startsWith("ring 3.1c is checked from frame "));
        assertThat(TraceCheck.violations(run)).isEmpty();
        assertThat(run.ringEvents()).isGreaterThan(50_000);
    }

    @Test
    void shouldRecordATokenOnceASecond() throws Exception {
        recorder = FlightRecorder.start(directory, SELF, "c");
        for (int i = 0; i < 100; i++) {
            recorder.tokenAccepted(OrfToken.draft(SELF, RING).build());
        }
        recorder.close();

        assertThat(texts(recorded()).stream().filter(text -> text.startsWith("token ")))
                .hasSize(1);
    }

    @Test
    void shouldNotDisturbANodeWhoseDirectoryIsAFile() throws Exception {
        final Path file = Files.createFile(directory.resolve("file"));
        recorder = FlightRecorder.start(file, SELF, "c");
        recorder.delivered(frame(SELF, 1));
        recorder.close();

        assertThat(Recording.filesIn(file)).isEmpty();
    }

    @Test
    void shouldNameTheFileThatIsNoRecord() throws Exception {
        final Path file = Files.writeString(directory.resolve("recorder_1_5"), "hello");

        assertThatThrownBy(() -> Recording.read(file))
                .isInstanceOf(IOException.class)
                .hasMessage(file + " is not a file of a flight recorder of version 1");
    }

    @Test
    void shouldGiveTimesByTheClockAsItWasSetLast() throws Exception {
        final AtomicLong stepMs = new AtomicLong();
        recorder = FlightRecorder.start(directory, SELF, "c", new SteadyClock(stepMs::get, () -> 0));
        recorder.logged(false, () -> "notice  [MAIN  ] early");
        final Instant began = await(recording -> !recording.entries().isEmpty()).began();
        stepMs.set(7_200_000);
        recorder.close();

        assertThat(recorded().began()).isEqualTo(began.plusSeconds(7200));
    }

    @Test
    void shouldTakeTheLastLifeForTheLastAfterTheClockWasSetBack() throws Exception {
        final Path earlier = Files.createFile(directory.resolve(RecorderFile.PREFIX + SELF + "_" + Long.MAX_VALUE / 2));
        recorder = FlightRecorder.start(directory, SELF, "c");
        recorder.close();

        assertThat(Recording.filesIn(directory)).hasSize(2).startsWith(earlier);
    }
}
