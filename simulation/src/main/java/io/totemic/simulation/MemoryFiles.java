/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import io.totemic.membership.StateFiles;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The small files of a state directory, in memory. */
@InternalApi
public final class MemoryFiles implements StateFiles {
    private final TreeMap<String, byte[]> files = new TreeMap<>();

    /** The files by their names, to be changed at will. */
    public SortedMap<String, byte[]> contents() {
        return files;
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return Optional.ofNullable(files.get(name));
    }

    @Override
    public void write(final String name, final byte[] content) {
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
