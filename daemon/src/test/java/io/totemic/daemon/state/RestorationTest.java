/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.Backup;
import io.totemic.replicated.engine.core.Version;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With a backup in format 1, which every later build must restore. */
@Timeout(60)
final class RestorationTest {

    private static final Path STORED = Path.of("src/test/resources/format-1.backup");

    @TempDir
    Path directory;

    private void assertServes() throws IOException {
        final int port;
        try (DatagramSocket free = new DatagramSocket(0)) {
            port = free.getLocalPort();
        }
        try (EmbeddedNode node = EmbeddedNode.builder("other")
                .peer(5, "127.0.0.1")
                .port(port)
                .unencrypted()
                .stateDirectory(directory)
                .start()) {
            assertThat(node.map("visits", String.class, Long.class).asMap()).containsEntry("home", 7L);
        }
    }

    @Test
    void shouldRestoreAStoredBackup() throws IOException {
        DataCommandTest.run(0, "restore " + STORED + " " + directory + " --node-id 5");
        assertServes();
    }

    @Test
    void shouldRestoreFromAClusterWhoseClockWasAhead() throws IOException {

        final long ahead = StateDirectory.timeOfDayMs() + TimeUnit.DAYS.toMillis(400);
        final byte[] backup = Files.readAllBytes(STORED);
        // The version follows the header of the file and the length of the label.
        new Version(ahead, ahead, 1, 1).encode(ByteBuffer.wrap(backup).position(28));
        final CRC32C checksum = new CRC32C();
        checksum.update(backup, 0, backup.length - Integer.BYTES);
        ByteBuffer.wrap(backup).putInt(backup.length - Integer.BYTES, (int) checksum.getValue());
        assertThatThrownBy(() -> Restoration.restore(new ByteArrayInputStream(backup), directory, Optional.empty()))
                .hasMessageContaining("--node-id");
        Restoration.restore(new ByteArrayInputStream(backup), directory, Optional.of(NodeId.of(5)));
        assertServes();
    }

    @Test
    void shouldRefuseEachTruncationAndEachChangedByte() throws IOException {
        final byte[] whole = Files.readAllBytes(STORED);
        for (int at = 0; at < whole.length; at++) {
            final byte[] changed = whole.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            for (final byte[] wrong : List.of(changed, Arrays.copyOf(whole, at))) {
                assertThatThrownBy(() -> Backup.verify(new ByteArrayInputStream(wrong)))
                        .isInstanceOf(IOException.class);
            }
        }
        final Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));
        assertThat(DataCommandTest.run(1, "restore " + cut + " " + directory)).contains("truncated");
        DataCommandTest.run(1, "restore " + cut + " " + directory.resolve("new/below"));
        assertThat(NodeFolder.list(directory)).containsExactly(cut);
    }

    @Test
    void shouldRefuseTheParentOfTheDefaultDirectories() {
        final Path parent = directory.resolve("totemic-state");

        assertThat(DataCommandTest.run(1, "restore " + STORED + " " + parent)).contains("<node id>");
        assertThat(parent).doesNotExist();
        DataCommandTest.run(0, "restore " + STORED + " " + parent + "/.");
    }
}
