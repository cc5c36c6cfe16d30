/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of a host, as far as {@code /proc} shows them to this one.
 *
 * @param root the root of the host's files
 */
record HostProcesses(Path root) {
    private static final int ADDRESS_COLUMN = 1;
    private static final int INODE_COLUMN = 9;

    boolean isRunning(final String name) {
        return all().anyMatch(process -> nameOf(process).equals(name));
    }

    /**
     * The names of the processes that have this port.
     *
     * @param protocol {@code udp} or {@code tcp}
     */
    List<String> holdersOf(final String protocol, final int port) {
        final Set<String> sockets = Stream.of(protocol, protocol + "6")
                .flatMap(table -> lines(root.resolve("proc/net/" + table)).stream())
                .map(line -> line.strip().split(" +", -1))
                .filter(row -> row.length > INODE_COLUMN && row[ADDRESS_COLUMN].endsWith(":%04X".formatted(port)))
                .map(row -> "socket:[" + row[INODE_COLUMN] + "]")
                .collect(Collectors.toSet());
        return all().filter(process -> entries(process.resolve("fd")).stream()
                        .map(HostProcesses::target)
                        .anyMatch(sockets::contains))
                .map(HostProcesses::nameOf)
                .distinct()
                .toList();
    }

    private Stream<Path> all() {
        return entries(root.resolve("proc")).stream()
                .filter(entry -> entry.getFileName().toString().matches("[0-9]+"));
    }

    private static String nameOf(final Path process) {
        return String.join(" ", lines(process.resolve("comm")));
    }

    /** Empty if it cannot be read. */
    static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException gone) {
            return List.of();
        }
    }

    /** Empty if it cannot be read. */
    static List<Path> entries(final Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (final IOException | UncheckedIOException gone) {
            return List.of();
        }
    }

    private static String target(final Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (final IOException gone) {
            return "";
        }
    }
}
