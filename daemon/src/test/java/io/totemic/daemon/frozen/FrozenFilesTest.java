/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.host.HostReset;
import io.totemic.daemon.recorder.Recording;
import io.totemic.protocol.NodeId;
import io.totemic.storage.NodeFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The frozen data is complete, and those of its files that no node opens can still be read. */
final class FrozenFilesTest {

    private static final Path HOME = Path.of("..");

    @TempDir
    Path directory;

    static List<FrozenData> applications() throws IOException {
        return FrozenData.having("application/notes");
    }

    static List<FrozenData> recorders() throws IOException {
        return FrozenData.having("daemons/1/recorder_1_.*");
    }

    static List<FrozenData> marks() throws IOException {
        return FrozenData.having("application/1/host_1");
    }

    @Test
    void shouldHaveDataOfEachRelease() throws IOException {
        final List<String> releases = Files.readAllLines(HOME.resolve(".ci/releases")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();

        assertThat(FrozenData.all())
                .as("the frozen releases; testing/frozen/README.md says how to add one")
                .extracting(FrozenData::name)
                .containsAll(releases);
    }

    @Test
    void shouldHaveEachFileThatIsPromised() throws IOException {
        final List<String> promised = Files.readAllLines(HOME.resolve("docs/reference/compatibility.md")).stream()
                .dropWhile(line -> !line.startsWith("| file |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> Pattern.compile("`([^`]+)`")
                        .matcher(row.substring(0, row.indexOf('|', 1)))
                        .results())
                .map(name -> name.group(1))
                .distinct()
                .toList();

        assertThat(promised).contains("roster_N");
        for (final String name : promised) {
            final String pattern = name.replace("*", ".*").replaceAll("_[NT]", "_[0-9]+");
            assertThat(FrozenData.having("(.*/)?" + pattern)).as(name).isNotEmpty();
        }
    }

    /** Node 3 has joined between the halves, or was restarted, so its snapshots are not empty. */
    @ParameterizedTest
    @MethodSource("applications")
    void shouldHaveALogBehindEachSnapshot(final FrozenData data) throws IOException {
        data.copyTo(directory);

        final List<Path> files = new NodeFolder(directory.resolve("application/3"), NodeId.of(3)).stateFiles();

        assertThat(files).hasSizeGreaterThanOrEqualTo(5);
        for (final Path file : files) {
            assertThat(recordsOf(file))
                    .as("label, snapshot and log of %s", file)
                    .isGreaterThan(2);
        }
    }

    /** Counts without today's reader, which need not know old formats. The layout is that of {@code RecordFormat}. */
    private static int recordsOf(final Path file) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        int records = 0;
        for (int at = 28; at < bytes.limit() && bytes.getInt(at) != 0; at += 16 + bytes.getInt(at + 4)) {
            records++;
        }
        return records;
    }

    @ParameterizedTest
    @MethodSource("recorders")
    void shouldReadTheFlightRecorder(final FrozenData data) throws IOException {
        data.copyTo(directory);

        final Recording recording =
                Recording.read(Recording.filesIn(directory.resolve("daemons/1")).get(0));

        assertThat(recording.cluster()).isEqualTo("frozen");
        assertThat(recording.entries())
                .anyMatch(entry -> entry.isLog() && entry.text().contains("Members[3]"));
    }

    @ParameterizedTest
    @MethodSource("marks")
    void shouldNoticeAResetOfTheHostOnlyIfThereWasOne(final FrozenData data) throws IOException {
        data.copyTo(directory);
        final Path own = directory.resolve("application/1");
        final HostReset host = new HostReset(directory.resolve("corosync"), new NodeFolder(own, NodeId.of(1)));
        // Durable states would keep the roster in its place.
        IoUtil.delete(own.resolve("replicas_1").toFile(), false);

        host.follow("frozen");
        assertThat(own.resolve("roster_1")).exists();

        host.follow("another");
        assertThat(own.resolve("roster_1")).doesNotExist();
    }
}
