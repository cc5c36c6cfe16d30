/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.migration.FileBytes;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * A directory, and the threads that may wait for it. After a power failure, any sectors of what was not synced may be
 * missing. Methods that throw {@link IOException} block: call them only from tasks given to {@link #execute}.
 */
@InternalApi
public interface Disk extends Executor {

    /** An open file. */
    interface File extends FileBytes, Closeable {
        /** Writes all these bytes; the file grows if necessary. */
        void write(long offset, byte[] bytes) throws IOException;

        /** Cuts off what is beyond this length. */
        void truncate(long sizeBytes) throws IOException;

        /** Returns when content and length survive a power failure. */
        void sync() throws IOException;
    }

    /** The unit in which a power failure can tear a write. */
    default int sectorBytes() {
        return 512;
    }

    /** Whether there is a file of this name. */
    boolean exists(String name) throws IOException;

    /** The names of all files. */
    List<String> names() throws IOException;

    /** Opens a file, which is created if it does not exist. */
    File open(String name) throws IOException;

    /** Renames a file in one step. It replaces a file with the new name, and stays open. */
    void rename(String name, String newName) throws IOException;

    /** Deletes a file if it exists. */
    void delete(String name) throws IOException;

    /** Returns when the names of all files survive a power failure. */
    void syncDirectory() throws IOException;

    /** Where an operator finds this file. */
    String pathOf(String name);
}
