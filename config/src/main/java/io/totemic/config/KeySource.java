/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.files.FileFailures;
import io.totemic.protocol.crypto.ClusterKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Location of the cluster key: a file of its own or the configuration file. Never reveals the key. */
public final class KeySource {

    /** The key file that is used if none is configured; the same as Corosync's. */
    public static final String DEFAULT_FILE = "/etc/corosync/authkey";

    /** Suffix of the file with the next key. */
    public static final String NEXT_SUFFIX = ".next";

    private static final Set<PosixFilePermission> OF_OTHERS = EnumSet.of(
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE);

    private final String configFile;
    private final int line;
    private final String keyFile;
    private final String text;

    private KeySource(final String configFile, final int line, final String keyFile, final String text) {
        this.configFile = configFile;
        this.line = line;
        this.keyFile = keyFile;
        this.text = text;
    }

    /**
     * A key file as created by corosync-keygen.
     *
     * @param configFile name of the configuration file, for messages
     * @param line line number of the setting; 0 if it is not in the file
     */
    static KeySource file(final String configFile, final int line, final String keyFile) {
        return new KeySource(configFile, line, keyFile, null);
    }

    /** A key in the configuration file. Its length must have been validated. */
    static KeySource text(final String configFile, final int line, final String text) {
        return new KeySource(configFile, line, null, text);
    }

    /** The key file; empty if the key is in the configuration file. */
    public Optional<Path> path() {
        return Optional.ofNullable(keyFile).map(Path::of);
    }

    /**
     * The file next to the key file with the key that is to replace it, whether or not it exists; empty if the key is
     * in the configuration file.
     */
    public Optional<KeySource> next() {
        return Optional.ofNullable(keyFile).map(file -> file(configFile, line, file + NEXT_SUFFIX));
    }

    /**
     * Reads the key. May block.
     *
     * @throws ConfigException if the key file does not exist, is not a regular file, has an invalid size, or is
     *     readable or writable by users other than its owner
     */
    public ClusterKey load() {
        if (keyFile == null) {
            return new ClusterKey(text.getBytes(StandardCharsets.UTF_8));
        }
        final byte[] secret = read();
        try {
            return new ClusterKey(secret);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    private byte[] read() {
        try {
            final Path path = Path.of(keyFile);
            if (!Files.isRegularFile(path)) {
                throw refused(
                        Files.exists(path)
                                ? "which is not a file, must be one created by totemic keygen"
                                : "which does not exist: copy it from another node or create it with totemic keygen,"
                                        + " or set totem.secauth: off to run without encryption");
            }
            final Set<PosixFilePermission> permissions = permissions(path);
            if (permissions.stream().anyMatch(OF_OTHERS::contains)) {
                throw refused("whose mode is " + PosixFilePermissions.toString(permissions)
                        + ", must be r-------- (0400): users other than its owner can read or change it");
            }
            final long sizeBytes = Files.size(path);
            if (sizeBytes < ClusterKey.SECRET_MIN_BYTES || sizeBytes > ClusterKey.SECRET_MAX_BYTES) {
                throw refused("which has " + sizeBytes + " bytes, must have " + ClusterKey.SECRET_MIN_BYTES + ".."
                        + ClusterKey.SECRET_MAX_BYTES);
            }
            return Files.readAllBytes(path);
        } catch (final NoSuchFileException gone) {
            throw refused("which no longer exists");
        } catch (final InvalidPathException | IOException unreadable) {
            throw refused("which cannot be read: " + FileFailures.reasonOf(unreadable));
        }
    }

    /** The permissions of a file; none if the file system does not support them. */
    private static Set<PosixFilePermission> permissions(final Path path) throws IOException {
        try {
            return Files.getPosixFilePermissions(path);
        } catch (final UnsupportedOperationException noOwners) {
            return EnumSet.noneOf(PosixFilePermission.class);
        }
    }

    private ConfigException refused(final String rule) {
        final String byDefault = line == 0 ? "by default " : "";
        return new ConfigException(List.of(new ConfigProblem(
                configFile, line, "totem.keyfile", "is " + byDefault + Place.shown(keyFile) + ", " + rule)));
    }

    /** Whether the other one is the same file, or the same key in the configuration file. */
    @Override
    public boolean equals(final Object other) {
        return other instanceof KeySource that
                && Objects.equals(keyFile, that.keyFile)
                && Objects.equals(text, that.text);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keyFile, text);
    }

    /** The path of the key file, or {@code totem.key}. */
    @Override
    public String toString() {
        return keyFile == null ? "totem.key" : keyFile;
    }
}
