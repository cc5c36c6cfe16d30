/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.files.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates the file with the key of a cluster. */
public final class KeyFile {

    // The exit statuses of corosync-keygen.
    private static final int NOT_CREATED = 2;
    private static final int NOT_PROTECTED = 3;
    static final int NOT_WRITTEN = 4;

    /** A key file could not be written. No incomplete file is left behind. */
    static final class Failure extends IOException {

        private static final long serialVersionUID = 1L;

        private final int exitStatus;

        private Failure(final int exitStatus, final IOException cause) {
            super(cause.toString(), cause);
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }
    }

    private KeyFile() {}

    /**
     * Creates a file with this key that only its owner can read. The permissions are set before the key is written.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the file exists already; it remains unchanged
     * @throws IOException if the file cannot be written
     */
    public static void create(final Path file, final byte[] secret) throws IOException {
        try (FileChannel channel = open(file)) {
            protect(file);
            write(channel, secret);
        } catch (final Failure failure) {
            if (failure.exitStatus() != NOT_CREATED) {
                Files.deleteIfExists(file);
            }
            throw failure;
        }
    }

    private static FileChannel open(final Path file) throws IOException {
        try {
            return PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (final IOException notMade) {
            throw new Failure(NOT_CREATED, notMade);
        }
    }

    private static void protect(final Path file) throws IOException {
        try {
            if (PrivateFiles.hasModes(file)) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
            }
        } catch (final IOException notChanged) {
            throw new Failure(NOT_PROTECTED, notChanged);
        }
    }

    private static void write(final FileChannel channel, final byte[] secret) throws IOException {
        try {
            Channels.newOutputStream(channel).write(secret);
            channel.force(true);
        } catch (final IOException notWritten) {
            throw new Failure(NOT_WRITTEN, notWritten);
        }
    }
}
