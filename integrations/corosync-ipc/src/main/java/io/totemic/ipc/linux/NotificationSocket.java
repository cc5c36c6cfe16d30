/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * The socket on which a service manager such as systemd waits for messages of its services. It takes datagrams, for
 * which the JDK has no local sockets. Source: sd_notify(3).
 */
public final class NotificationSocket {

    private static final int NAME_BYTES = 108;

    private NotificationSocket() {}

    /**
     * Sends a message.
     *
     * @param name the value of {@code $NOTIFY_SOCKET}: a path, or an abstract name after {@code @}
     * @throws IOException if it cannot be sent
     */
    public static void send(final String name, final String message) throws IOException {
        final byte[] path = name.getBytes(StandardCharsets.UTF_8);
        final boolean isAbstract = name.startsWith("@");
        if (path.length < 2 || path.length >= NAME_BYTES || !(isAbstract || name.startsWith("/"))) {
            throw new IOException("no local socket can have the name " + name);
        }
        if (isAbstract) {
            path[0] = 0;
        }
        final NativeMemory address = new NativeMemory(Short.BYTES + NAME_BYTES);
        address.buffer().putShort(0, (short) LibC.AF_UNIX, ByteOrder.nativeOrder());
        address.buffer().putBytes(Short.BYTES, path);
        final byte[] text = message.getBytes(StandardCharsets.UTF_8);
        final NativeMemory datagram = new NativeMemory(text.length);
        datagram.buffer().putBytes(0, text);

        final int number = LibC.socket(LibC.AF_UNIX, LibC.SOCK_DGRAM | LibC.SOCK_CLOEXEC, 0);
        if (number < 0) {
            throw new IOException("no socket can be opened (errno " + LibC.errno() + ")");
        }
        try (Descriptor socket = new Descriptor(number)) {
            if (LibC.connect(socket.number(), address.address(), Short.BYTES + path.length) != 0
                    || LibC.send(socket.number(), datagram.address(), text.length, LibC.MSG_NOSIGNAL) != text.length) {
                throw new IOException("nobody receives messages at " + name + " (errno " + LibC.errno() + ")");
            }
        }
    }
}
