/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** An archive of what real releases have stored. {@code testing/frozen/README.md} says what it holds. */
public record FrozenData(String name) {

    private static final Path ARCHIVES = Path.of("src/test/resources/frozen");
    private static final String ENDING = ".zip";

    public static List<FrozenData> all() throws IOException {
        try (Stream<Path> files = Files.list(ARCHIVES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(ENDING))
                    .sorted()
                    .map(file -> new FrozenData(file.substring(0, file.length() - ENDING.length())))
                    .toList();
        }
    }

    /** Those with a file whose path, such as {@code application/1/roster_1}, matches this regular expression. */
    public static List<FrozenData> having(final String path) throws IOException {
        final List<FrozenData> found = new ArrayList<>();
        for (final FrozenData data : all()) {
            try (ZipFile archive = new ZipFile(data.path().toFile())) {
                if (archive.stream().anyMatch(entry -> entry.getName().matches(path))) {
                    found.add(data);
                }
            }
        }
        return found;
    }

    /** Unpacks it into this empty directory. Only the owner can read the files, as keys and tokens require. */
    public void copyTo(final Path directory) throws IOException {
        try (ZipInputStream archive = new ZipInputStream(Files.newInputStream(path()))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                final Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(archive, file);
                    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                    }
                }
            }
        }
    }

    private Path path() {
        return ARCHIVES.resolve(name + ENDING);
    }

    @Override
    public String toString() {
        return name;
    }
}
