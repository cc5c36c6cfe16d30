/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a node has stored for its next life. None of it may ever decrease.
 *
 * @param ringSeq upper limit of the ring sequences that it has used
 * @param expectedVotes highest number of expected votes
 * @param activation number of changes of the key
 */
record StoredPromises(long ringSeq, int expectedVotes, long activation) {

    static final StoredPromises NONE = new StoredPromises(0, 0, 0);

    /** Reads the files in a state directory; a missing one counts as 0. */
    static StoredPromises read(final Path directory, final int node) throws IOException {
        return new StoredPromises(
                content(directory.resolve("ringid_" + node), Long.BYTES).getLong(),
                content(directory.resolve("ev_tracking"), Integer.BYTES).getInt(),
                content(directory.resolve("keys"), Long.BYTES).getLong());
    }

    private static ByteBuffer content(final Path file, final int leastBytes) throws IOException {
        final byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[leastBytes];
        if (bytes.length < leastBytes) {
            throw new IOException(file + " has " + bytes.length + " bytes, must have at least " + leastBytes);
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether nothing that was promised before is forgotten now. */
    boolean includes(final StoredPromises before) {
        return ringSeq >= before.ringSeq && expectedVotes >= before.expectedVotes && activation >= before.activation;
    }
}
