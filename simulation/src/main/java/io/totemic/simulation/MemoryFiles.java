/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import io.totemic.membership.StateFiles;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The small files of a state directory, in memory. */
@InternalApi
public final class MemoryFiles implements StateFiles {
    private final TreeMap<String, byte[]> files = new TreeMap<>();

    private boolean isFailing;

    /** Lets all writes fail, as on a full disk, or ends that. */
    void fail(final boolean isNowFailing) {
        isFailing = isNowFailing;
    }

    /** The files by their names, to be changed at will. */
    public SortedMap<String, byte[]> contents() {
        return files;
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return Optional.ofNullable(files.get(name));
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        if (isFailing) {
            throw new IOException("No space left on device");
        }
        files.put(name, content);
    }

    @Override
    public void rename(final String name, final String newName) {
        Optional.ofNullable(files.remove(name)).ifPresent(content -> files.put(newName, content));
    }

    @Override
    public String pathOf(final String name) {
        return "state/" + name;
    }
}
