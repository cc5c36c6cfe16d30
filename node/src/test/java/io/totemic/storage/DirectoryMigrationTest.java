/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import io.totemic.storage.RecordFile.Condition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Odd and damaged files. Those that releases have written are among the daemon's frozen directories. */
final class DirectoryMigrationTest {
    private static final NodeId SELF = NodeId.of(7);
    private static final String NAME = "orders.state";
    private static final String VERSION_AND_REPLICAS = "v".repeat(32) + "\0\0\0\3";
    private static final String OLD_LABEL = VERSION_AND_REPLICAS + "orders";
    private static final String LABEL = VERSION_AND_REPLICAS + "\0\0\0\7" + "\0".repeat(10) + "orders";
    private static final List<String> RECORDS = List.of(LABEL, "", "first", "second");

    @TempDir
    private Path directory;

    private final List<String> records = new ArrayList<>();

    /** A file of format 1, whose header says that it is synced but for so many bytes. */
    private static byte[] old(final int unsyncedBytes, final String... contents) {
        final int length = RecordFormat.FILE_HEADER_BYTES
                + Stream.of(contents)
                        .mapToInt(content -> RecordFormat.HEADER_BYTES + content.length())
                        .sum();
        final RecordFormat format = new RecordFormat(1, length - unsyncedBytes, 4711);
        final ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(format.fileHeader());
        for (final String content : contents) {
            final byte[] bytes = content.getBytes(StandardCharsets.ISO_8859_1);
            final CRC32C checksum = new CRC32C();
            checksum.update(bytes);
            file.writeBytes(format.header(file.size(), bytes.length, checksum));
            file.writeBytes(bytes);
        }
        return file.toByteArray();
    }

    private static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private RecordFile file() {
        return new RecordFile(new FileDisk(directory, Runnable::run), NAME);
    }

    private void migrate() throws IOException {
        DirectoryMigration.run(StateFiles.in(directory), new FileDisk(directory, Runnable::run), SELF);
    }

    /** What a node finds, which a command must have foreseen without changing the file. */
    private Condition migrated(final byte[] content) throws IOException {
        final Path path = Files.write(directory.resolve(NAME), content);
        final List<String> foreseen = new ArrayList<>();
        final RecordFile.Found before = file().readAsMigrated(SELF, record -> foreseen.add(text(record.takeRest())));
        assertThat(path).hasBinaryContent(content);

        migrate();

        records.clear();
        assertThat(file().read(record -> records.add(text(record)))).isEqualTo(before);
        assertThat(records).isEqualTo(foreseen);
        return before.condition();
    }

    /** The header of the third record lies at each place around the end of the first piece that is copied. */
    @Test
    void shouldKeepAllRecordsAndNameTheNode() throws IOException {
        final byte[] random = new byte[2 * RecordFormat.PIECE_BYTES];
        new Random(1).nextBytes(random);
        final String last = text(random);
        final int fitting = RecordFormat.PIECE_BYTES - old(0, LABEL, "").length;
        for (int length = fitting - RecordFormat.HEADER_BYTES - 1; length <= fitting + 1; length++) {
            final String snapshot = last.substring(0, length);

            assertThat(migrated(old(0, OLD_LABEL, snapshot, "first", last))).isEqualTo(Condition.INTACT);
            assertThat(records).containsExactly(LABEL, snapshot, "first", last);
        }
    }

    @Test
    void shouldCutOffALastRecordThatIsTornAtAnyByte() throws IOException {
        final int lastBytes = RecordFormat.HEADER_BYTES + "second".length();
        final byte[] whole = old(lastBytes, OLD_LABEL, "", "first", "second");
        for (int length = whole.length - lastBytes; length <= whole.length; length++) {
            assertThat(migrated(Arrays.copyOf(whole, length))).isEqualTo(Condition.INTACT);
            assertThat(records).isEqualTo(RECORDS.subList(0, length == whole.length ? 4 : 3));
        }
    }

    @Test
    void shouldKeepDamageAtEachByteAndAllThatComesBeforeAndAfterIt() throws IOException {
        final String[] contents = {OLD_LABEL, "", "first", "second"};
        final byte[] intact = old(0, contents);
        int whole = 0;
        for (int offset = 0; offset < intact.length; offset++) {
            whole += offset == old(0, Arrays.copyOf(contents, whole + 1)).length ? 1 : 0;
            final byte[] flipped = intact.clone();
            flipped[offset] ^= 1;

            assertThat(migrated(flipped)).as("byte %d", offset).isEqualTo(Condition.DAMAGED);
            assertThat(records).isEqualTo(RECORDS.subList(0, whole));
            assertThat(text(Files.readAllBytes(directory.resolve(NAME))))
                    .contains(text(flipped).substring(old(0, Arrays.copyOf(contents, whole)).length));
            assertThat(migrated(Arrays.copyOf(intact, offset)))
                    .as("cut at %d", offset)
                    .isEqualTo(Condition.DAMAGED);
        }
    }

    /** The zeros that follow a file of format 2 must not stand in for zeros that were cut off. */
    @Test
    void shouldNotMendAFileThatWasCutShort() throws IOException {
        final byte[] intact = old(0, OLD_LABEL, "zeros\0\0\0\0");
        final byte[] ofLabel = old(0, "zeros\0\0\0\0");

        assertThat(migrated(Arrays.copyOf(intact, intact.length - 2))).isEqualTo(Condition.DAMAGED);
        assertThat(records).containsExactly(LABEL);
        assertThat(migrated(Arrays.copyOf(ofLabel, ofLabel.length - 2))).isEqualTo(Condition.DAMAGED);
        assertThat(records).isEmpty();
    }

    @Test
    void shouldLeaveAFileOfALaterFormatForItsReaderToRefuse() throws IOException {
        final byte[] later = new RecordFormat(4, 0, 0).fileHeader();
        Files.write(directory.resolve(NAME), later);

        migrate();

        assertThat(directory.resolve(NAME)).hasBinaryContent(later);
        assertThatThrownBy(() -> file().read(record -> {})).hasMessageContaining("a later build has written it");
    }

    @Test
    void shouldGoOnBesideAFileThatCannotBeRead() throws IOException {
        Files.createDirectory(directory.resolve("a.state"));

        assertThat(migrated(old(0, OLD_LABEL, ""))).isEqualTo(Condition.INTACT);
    }

    @Test
    void shouldNotTrustAnOldFileThatHasComeAfterTheMigration() throws IOException {
        Files.write(directory.resolve(NAME), old(0, OLD_LABEL, ""));

        assertThat(file().read(record -> records.add(text(record))))
                .isEqualTo(
                        new RecordFile.Found(Condition.DAMAGED, "it has format 1, and was not migrated at the start"));
        assertThat(records).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ringid_7=1234567",
                "promise_7=12345678",
                "roster_7=\177\177\0\0\0\0\0\0\21\0\0\0\0\0\0\0x",
                "lives_7=totemic lives 1\n",
                "lives_7=totemic lives 1\n4 8 orders",
                "lives_7=totemic lives 1\n4 x orders\n",
                "lives_7=totemic lives 1\n4 8 orders\ncluster 7 has orders\n"
            })
    void shouldGiveGarbageNoChecksum(final String nameAndContent) throws IOException {
        final String[] parts = nameAndContent.split("=", 2);
        final byte[] content = parts[1].getBytes(StandardCharsets.ISO_8859_1);
        final Path path = Files.write(directory.resolve(parts[0]), content);

        migrate();

        assertThat(path).hasBinaryContent(content);
        final StateFiles files = MigratedFiles.in(directory);
        assertThat(Stream.concat(
                        StoredState.checkedFiles(files, SELF).stream().map(file -> file.condition()),
                        Stream.of(
                                new RosterFile(files, SELF).read().condition(),
                                new LivesFile(files, SELF).read().condition())))
                .containsOnlyOnce(FileCondition.DAMAGED);
    }
}
