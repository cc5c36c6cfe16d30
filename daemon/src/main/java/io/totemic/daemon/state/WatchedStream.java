/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import java.io.IOException;
import java.io.InputStream;

/** Shows a listener all bytes that are read. The listener may end the reading by an exception. */
final class WatchedStream extends InputStream {

    /** Receives the bytes. */
    interface Listener {
        void onRead(byte[] bytes, int offset, int length) throws IOException;
    }

    private final InputStream in;
    private final Listener listener;

    WatchedStream(final InputStream in, final Listener listener) {
        this.in = in;
        this.listener = listener;
    }

    @Override
    public int read() throws IOException {
        final byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int length) throws IOException {
        final int read = in.read(bytes, offset, length);
        if (read > 0) {
            listener.onRead(bytes, offset, read);
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
