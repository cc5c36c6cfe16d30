/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;

/** An unbound socket, where Aeron requires one. */
final class Placeholder {

    private Placeholder() {}

    static DatagramChannel open() {
        DatagramChannel socket = null;
        try {
            socket = DatagramChannel.open();
            socket.configureBlocking(false);
            return socket;
        } catch (final IOException failure) {
            CloseHelper.quietClose(socket);
            throw new UncheckedIOException("cannot open a UDP socket", failure);
        }
    }
}
