/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class NotificationSocketTest {

    private static final String READY = "READY=1\n";

    /** A datagram socket, as a service manager has it. */
    private static Descriptor bound(final String path) {
        final Descriptor socket = new Descriptor(LibC.socket(LibC.AF_UNIX, LibC.SOCK_DGRAM | LibC.SOCK_NONBLOCK, 0));
        final byte[] name = path.getBytes(StandardCharsets.US_ASCII);
        final NativeMemory address = new NativeMemory(Short.BYTES + name.length);
        address.buffer().putShort(0, (short) LibC.AF_UNIX, ByteOrder.nativeOrder());
        address.buffer().putBytes(Short.BYTES, name);
        assertThat(LibC.bind(socket.number(), address.address(), Short.BYTES + name.length))
                .isZero();
        return socket;
    }

    private static String received(final Descriptor socket) {
        final NativeMemory datagram = new NativeMemory(64);
        final int length = (int) LibC.recv(socket.number(), datagram.address(), 64, 0);
        return length < 0 ? "nothing" : datagram.buffer().getStringWithoutLengthAscii(0, length);
    }

    @Test
    void shouldSendToAPath(@TempDir final Path folder) throws IOException {
        final String path = folder.resolve("notify").toString();
        try (Descriptor manager = bound(path)) {
            NotificationSocket.send(path, READY);

            assertThat(received(manager)).isEqualTo(READY);
        }
    }

    @Test
    void shouldSendToAnAbstractName() throws IOException {
        final String name = "totemic-" + UUID.randomUUID();
        try (Descriptor manager = bound("\0" + name)) {
            NotificationSocket.send("@" + name, READY);

            assertThat(received(manager)).isEqualTo(READY);
        }
    }

    @Test
    void shouldReportThatNobodyListens(@TempDir final Path folder) {
        assertThatThrownBy(() -> NotificationSocket.send(folder.resolve("none").toString(), READY))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("nobody receives messages");
    }

    @Test
    void shouldRefuseWhatIsNoNameOfALocalSocket() {
        for (final String name : new String[] {"", "/", "notify", "vsock:2:1", "/" + "x".repeat(200)}) {
            assertThatThrownBy(() -> NotificationSocket.send(name, READY))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no local socket");
        }
    }
}
