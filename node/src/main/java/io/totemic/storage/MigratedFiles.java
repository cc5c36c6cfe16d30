/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.membership.StateFiles;
import io.totemic.migration.Migration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The small files of a directory as they will be after its migration, which reading them does not cause. For all who
 * look into a directory that no node of this build has opened, and on which an older one may be running.
 */
@InternalApi
public record MigratedFiles(StateFiles stored) implements StateFiles {
    /** The files in this directory. */
    public static MigratedFiles in(final Path directory) {
        return new MigratedFiles(StateFiles.in(directory));
    }

    /** Whether the file is stored in an earlier format. */
    public boolean isOld(final String name) {
        return stored.read(name)
                .flatMap(content -> Migration.ofSmallFile(name, content))
                .isPresent();
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return stored.read(name)
                .map(content -> Migration.ofSmallFile(name, content).orElse(content));
    }

    @Override
    public void write(final String name, final byte[] content) throws IOException {
        stored.write(name, content);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        stored.rename(name, newName);
    }

    @Override
    public String pathOf(final String name) {
        return stored.pathOf(name);
    }
}
