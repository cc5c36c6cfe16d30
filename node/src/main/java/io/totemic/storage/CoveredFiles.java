/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.membership.StateFiles;
import java.io.IOException;
import java.util.Optional;

/** The small files of a node, whose writes go on out of a {@link DiskReserve} when the disk is full. */
record CoveredFiles(StateFiles files, DiskReserve reserve) implements StateFiles {
    @Override
    public Optional<byte[]> read(final String name) {
        return files.read(name);
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        reserve.cover(content.length, () -> {
            files.write(name, content);
            return null;
        });
        reserve.takeBack();
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        files.rename(name, newName);
    }

    @Override
    public String pathOf(final String name) {
        return files.pathOf(name);
    }
}
