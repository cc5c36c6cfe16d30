/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.ByteSource;
import io.totemic.storage.RecordFile.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class RecordFileTest {

    private static final String NAME = "orders.state";

    @TempDir
    Path directory;

    private final List<String> records = new ArrayList<>();

    private RecordFile file() {
        return new RecordFile(new FileDisk(directory, Runnable::run), NAME);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The bytes of a file with four records, without the zeros after them. */
    private byte[] written() throws IOException {
        final RecordFile file = file();
        file.replace(bytes("label"), List.of(ByteSource.of(bytes(""))));
        file.append(List.of(bytes("first")));
        file.append(List.of(bytes("second")));
        file.close();
        return Arrays.copyOf(
                onDisk(), RecordFormat.FILE_HEADER_BYTES + 4 * RecordFormat.HEADER_BYTES + "labelfirstsecond".length());
    }

    private byte[] onDisk() throws IOException {
        return Files.readAllBytes(directory.resolve(NAME));
    }

    private RecordFile.Found read(final byte[] content) throws IOException {
        Files.write(directory.resolve(NAME), content);
        records.clear();
        return file().read(record -> records.add(new String(record, StandardCharsets.UTF_8)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldReadWhatWasWrittenAndKeepItFromOtherUsers() throws IOException {
        assertThat(file().read(record -> {}).condition()).isEqualTo(Condition.ABSENT);
        written();

        assertThat(read(onDisk()).condition()).isEqualTo(Condition.INTACT);
        assertThat(records).containsExactly("label", "", "first", "second");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(NAME))))
                .isEqualTo("rw-------");
    }

    @Test
    void shouldFindDamageAtEachByteThatWasSynced() throws IOException {
        final byte[] intact = written();
        for (int offset = 0; offset < intact.length; offset++) {
            final byte[] damaged = intact.clone();
            damaged[offset] ^= 1;

            assertThat(read(damaged).condition()).as("byte %d", offset).isEqualTo(Condition.DAMAGED);
            assertThat(records).isEqualTo(List.of("label", "", "first").subList(0, records.size()));
        }
    }

    @Test
    void shouldTellDamageToTheLastRecordFromATornWrite() throws IOException {
        final RecordFile file = file();
        file.replace(List.of(bytes("label")));
        final byte[] before = onDisk();
        file.append(List.of(bytes("last".repeat(300))));
        file.close();
        // The power has failed before the header said that the record is synced.
        final byte[] whole = onDisk();
        System.arraycopy(before, 0, whole, 0, RecordFormat.FILE_HEADER_BYTES);
        final int start = before.length - RecordFormat.HEADER_BYTES;
        final int end = before.length + 1200;
        assertThat(read(whole).condition()).isEqualTo(Condition.INTACT);

        for (int offset = start; offset < end; offset += 7) {
            final byte[] flipped = whole.clone();
            flipped[offset] ^= 1;
            assertThat(read(flipped).condition()).as("bit of byte %d", offset).isEqualTo(Condition.DAMAGED);
            assertThat(read(Arrays.copyOf(whole, offset)).condition())
                    .as("cut at %d", offset)
                    .isEqualTo(Condition.DAMAGED);
        }
        for (int sector = 0; sector < end; sector += 512) {
            final byte[] torn = whole.clone();
            Arrays.fill(torn, Math.max(start, sector), sector + 512, (byte) 0);
            assertThat(read(torn).condition()).isEqualTo(sector == 0 ? Condition.INTACT : Condition.TORN);
            assertThat(records).containsExactly("label");
        }
    }

    @Test
    void shouldNotTakeAnIncompleteSnapshotForATornWrite() throws IOException {
        assertThat(read(Arrays.copyOf(written(), 50)))
                .isEqualTo(
                        new RecordFile.Found(Condition.DAMAGED, "the record at byte 49 does not match its checksum"));
        assertThat(read(new byte[0]).condition()).isEqualTo(Condition.DAMAGED);
    }

    @Test
    void shouldMissTheEndOfAFileThatWasCutOffOrZeroed() throws IOException {
        final RecordFile file = file();
        file.replace(List.of(bytes("label")));
        file.append(List.of(bytes("long".repeat(200_000))));
        file.close();
        final byte[] content = onDisk();
        assertThat(read(content).condition()).isEqualTo(Condition.INTACT);

        assertThat(read(Arrays.copyOf(content, 49)).condition()).isEqualTo(Condition.DAMAGED);
        Arrays.fill(content, 49, content.length, (byte) 0);

        assertThat(read(content).condition()).isEqualTo(Condition.DAMAGED);
    }

    @Test
    void shouldPassALongRecordThroughInPieces() throws IOException {
        final byte[] content = new byte[5 * RecordFormat.PIECE_BYTES + 3];
        new Random(1).nextBytes(content);
        final RecordFile file = file();
        final AtomicInteger pieces = new AtomicInteger();
        file.onProgress(pieces::incrementAndGet);
        file.replace(bytes("label"), List.of(ByteSource.of(content)));
        file.append(List.of(Arrays.copyOf(content, 7), Arrays.copyOfRange(content, 7, content.length)));
        assertThat(pieces).hasValue(1 + 6 + 6);
        file.replaceFirst(bytes("another label"));
        file.close();

        final List<byte[]> found = new ArrayList<>();
        assertThat(file().read(found::add).condition()).isEqualTo(Condition.INTACT);
        assertThat(found).containsExactly(bytes("another label"), content, content);
    }

    @Test
    void shouldCutOffALongRecordWhoseLastPieceWasNeverWritten() throws IOException {
        final byte[] content = new byte[RecordFormat.PIECE_BYTES + 3];
        Arrays.fill(content, (byte) 1);
        final RecordFile file = file();
        file.replace(List.of(bytes("label")));
        final List<byte[]> afterEachPiece = new ArrayList<>();
        file.onProgress(() -> assertThatCode(() -> afterEachPiece.add(onDisk())).doesNotThrowAnyException());
        file.append(List.of(content));
        file.close();
        // The header of the record is written before its last piece.
        final byte[] killed = afterEachPiece.get(0);
        final int header = Arrays.mismatch(killed, afterEachPiece.get(1));
        System.arraycopy(afterEachPiece.get(1), header, killed, header, RecordFormat.HEADER_BYTES);

        assertThat(read(killed).condition()).isEqualTo(Condition.TORN);
        assertThat(records).containsExactly("label");
    }

    @Test
    void shouldPassOnNoPieceOfALongRecordThatIsDamagedAtItsEnd() throws IOException {
        final RecordFile file = file();
        file.replace(List.of(bytes("label"), new byte[3 * RecordFormat.PIECE_BYTES]));
        file.close();
        final byte[] damaged = onDisk();
        damaged[damaged.length - RecordFormat.HEADER_BYTES - 1] ^= 1;

        assertThat(read(damaged).condition()).isEqualTo(Condition.DAMAGED);
        assertThat(records).containsExactly("label");
        assertThatThrownBy(() -> file().replaceFirst(bytes("other"))).hasMessageContaining("is damaged");
        assertThat(onDisk()).isEqualTo(damaged);
    }

    @Test
    void shouldCallAFileDamagedThatFailsWhileACodecReadsIt() throws IOException {
        final RecordFile file = file();
        file.replace(List.of(new byte[3 * RecordFormat.PIECE_BYTES]));
        file.close();

        final RecordFile.Found found = file().readInPieces(record -> {
            assertThatCode(() -> Files.write(directory.resolve(NAME), new byte[100]))
                    .doesNotThrowAnyException();
            record.takeRest();
        });

        assertThat(found.condition()).isEqualTo(Condition.DAMAGED);
    }

    @Test
    void shouldKeepADamagedFileBesideItsSuccessor() throws IOException {
        Files.writeString(directory.resolve(NAME), "something else");
        final RecordFile file = file();
        file.read(record -> {});

        file.replace(List.of(bytes("new")));
        file.replace(List.of(bytes("newer")));
        file.close();

        assertThat(directory.resolve(NAME + ".damaged")).hasContent("something else");
        assertThat(read(onDisk()).condition()).isEqualTo(Condition.INTACT);
    }

    @Test
    void shouldRefuseTheFormatOfALaterBuild() {
        assertThatThrownBy(() -> read(new RecordFormat(4, 0, 0).fileHeader()))
                .hasMessageContaining("format is 4, must be at most 3");
    }

    @Test
    void shouldNameFilesWithinTheirDirectory() {
        assertThat(RecordFiles.nameOf("../" + "ä".repeat(300))).matches("_\\._{158}-\\p{XDigit}{8}\\.state");
        assertThat(RecordFiles.nameOf("a/b")).isNotEqualToIgnoringCase(RecordFiles.nameOf("A:b"));
    }

    @Test
    void shouldGiveAFileToOneUserAtATime() {
        final RecordFiles files = new RecordFiles();
        final RecordFiles.Turn first = files.take("orders");
        final CompletionStage<String> ofFirst = first.submit(RecordFile::toString);
        final CompletionStage<String> ofSecond = files.take("orders").submit(RecordFile::toString);
        assertThat(ofFirst).isNotDone();

        files.mount(new FileDisk(directory, Runnable::run));
        assertThat(ofFirst).isCompleted();
        assertThat(ofSecond).isNotDone();

        first.close();
        assertThat(ofSecond).isCompleted();
    }
}
