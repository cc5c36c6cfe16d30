/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.driver.buffer.RawLog;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.BufferSpaceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Regression: each stream took its pages at their first use, so a full memory file system ended the node. */
@EnabledOnOs(OS.LINUX)
final class LogReserveTest {
    private static final int WINDOW = 128 * 1024;
    private static final DataDestination EACH = new DataDestination.MultiDestination();
    private static final AeronLinkSettings TWO = LinkBench.settings(1, 2, 35490, WINDOW, EACH, Optional.empty());
    private static final int TERM = TWO.dataTermBytes();

    @TempDir
    private Path parent;

    private static List<Path> filesIn(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @Test
    void shouldHaveAllPagesOfAllFilesFromTheStart() throws Exception {
        try (LinkBench bench = new LinkBench(3, 35491, WINDOW, EACH)) {
            final List<Path> files = filesIn(bench.node(1).session().directory());
            assertThat(files).hasSizeGreaterThanOrEqualTo(2 + 3 + 4);
            for (final Path file : files) {
                final Process stat = new ProcessBuilder("stat", "-c", "%b", file.toString()).start();
                assertThat(512 * Long.parseLong(stat.inputReader().readLine()))
                        .as("bytes allocated to %s", file)
                        .isGreaterThanOrEqualTo(Files.size(file));
            }
        }
    }

    @Test
    void shouldHearItsPeersAgainAfterAPauseThoughNoFileCanBeCreated() throws Exception {
        try (LinkBench bench = new LinkBench(2, 35492, WINDOW, EACH)) {
            final AeronSession session = bench.node(1).session();
            forbidFurtherLogs(session);
            session.logs().trim(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
            bench.node(1).resubscribe();
            bench.await(() -> session.incomingStreams() == 0);
            bench.awaitConnected();

            awaitBothStreamsOfNode2(bench);
            assertThat(bench.node(1).session()).isSameAs(session);
        }
    }

    @Test
    void shouldNotGiveTheLogsOfAMemberThatIsDownToANodeThatWasAdded() throws Exception {
        try (LinkBench bench = new LinkBench(3, 35493, WINDOW, EACH)) {
            final AeronSession session = bench.node(1).session();
            bench.node(1)
                    .change(LinkBench.settings(1, 2, 35493, WINDOW, EACH, Optional.empty())
                            .plan());
            bench.isPaused[2] = true;
            bench.await(() -> session.incomingStreams() == 0);
            final long laterNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            bench.await(() -> {
                session.logs().trim(laterNs);
                return session.logs().directory().toFile().list().length == 4;
            });
            forbidFurtherLogs(session);

            bench.node(1)
                    .change(LinkBench.settings(1, 3, 35493, WINDOW, EACH, Optional.empty())
                            .plan());
            final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(500);
            bench.await(() -> System.nanoTime() - untilNs > 0);
            assertThat(session.incomingStreams()).isZero();

            bench.isPaused[2] = false;
            awaitBothStreamsOfNode2(bench);
        }
    }

    /** A file of that name is in the way of each further log. */
    private static void forbidFurtherLogs(final AeronSession session) throws IOException {
        for (int number = 0; number < 100; number++) {
            session.logs().directory().resolve(number + ".logbuffer").toFile().createNewFile();
        }
    }

    private static void awaitBothStreamsOfNode2(final LinkBench bench) {
        bench.await(() -> {
            bench.node(2).multicastData(LinkBench.frame(7, 100), 0, 100);
            bench.node(2).sendToken(new NodeId(1), LinkBench.frame(8, 70), 0, 70);
            return bench.data.get(0).contains(7) && bench.tokens.get(0).contains(8);
        });
    }

    @Test
    void shouldSayWhereItLacksSpaceAtItsStart() throws Exception {
        final Path file = Files.createFile(parent.resolve("file"));

        assertThatThrownBy(() -> AeronSession.takeLogs(TWO, file.resolve("buffers")))
                .isInstanceOf(BufferSpaceException.class)
                .hasMessageContainingAll(file.toString(), " MiB there", "aeron_dir");
    }

    @Test
    void shouldLendALogAgainOnlyWhenItIsCleanAndTheClientHasLetGo() throws Exception {
        try (LogReserve logs = new LogReserve(parent.resolve("logs"), TWO)) {
            final List<Long> returned = new ArrayList<>();
            logs.onReturn(returned::add);
            logs.newPublication(1, TERM, true);
            final RawLog first = logs.newImage(2, TERM, true);
            first.termBuffers()[2].putInt(TERM - 4, 7);
            logs.named(first.fileName()).incRef();
            assertThat(first.free()).isFalse();

            logs.named(first.fileName()).decRef();
            assertThat(first.free()).isTrue();
            final RawLog second = logs.newImage(3, TERM, true);
            assertThat(second.metaData().addressOffset())
                    .isEqualTo(first.metaData().addressOffset());
            assertThat(second.termBuffers()[2].getInt(TERM - 4)).isZero();
            assertThat(returned).containsExactly(2L);
        }
    }

    /** On a slow host the driver may close a stream before the client has opened it. */
    @Test
    void shouldNotGiveALateClientTheLogOfTheNextStream() throws Exception {
        try (LogReserve logs = new LogReserve(parent.resolve("logs"), TWO)) {
            logs.newPublication(1, TERM, true);
            final RawLog ended = logs.newImage(2, TERM, true);
            ended.close();
            final RawLog next = logs.newImage(3, TERM, true);

            assertThatThrownBy(() -> logs.named(ended.fileName())).hasMessageContaining("has ended");
            assertThat(logs.named(next.fileName()).metaDataBuffer()).isSameAs(next.metaData());
        }
    }

    @Test
    void shouldGiveBackWhatTheNodelistDoesNotCallFor() throws Exception {
        try (LogReserve logs = new LogReserve(parent.resolve("logs"), TWO)) {
            final int reserve = filesIn(parent).size();
            logs.newPublication(1, TERM, true);
            final RawLog beforeRestart = logs.newImage(2, TERM, true);
            logs.newImage(3, TERM, true);
            beforeRestart.close();
            logs.trim(System.nanoTime());
            assertThat(filesIn(parent)).hasSize(reserve + 1);

            logs.trim(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
            logs.trim(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
            assertThat(filesIn(parent)).hasSize(reserve);
        }
    }
}
