/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Takes one kind of small file from one format to the next. */
interface Step {
    /** The new content; empty if this is another kind of file, or has another format. */
    Optional<byte[]> apply(String name, byte[] content);

    /** The checksum that small files have in format 2: the CRC-32C of the name and of the first bytes. */
    static int checksum(final String name, final byte[] bytes, final int lengthBytes) {
        final CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        checksum.update(bytes, 0, lengthBytes);
        return (int) checksum.getValue();
    }
}
