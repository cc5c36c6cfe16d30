/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of one node id in a state directory. Its methods block. */
@InternalApi
public record NodeFolder(Path directory, NodeId node) {
    private static final Pattern OF_A_NODE =
            Pattern.compile("(?:ringid|roster|cluster|lives|replicas)_([1-9][0-9]{0,9})");

    /** One for each node id that has files in this directory, in ascending order. */
    public static List<NodeFolder> allIn(final Path directory) throws IOException {
        return list(directory).stream()
                .map(file -> OF_A_NODE.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> Long.parseLong(name.group(1)))
                .filter(id -> id <= NodeId.MAX)
                .distinct()
                .sorted()
                .map(id -> new NodeFolder(directory, NodeId.of(id)))
                .toList();
    }

    /** What a directory contains, sorted; nothing if it is none. */
    public static List<Path> list(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** The folder of the durable states. */
    public Path replicas() {
        return directory.resolve("replicas_" + node);
    }

    /** The file that holds space for the others; see {@link DiskReserve}. */
    Path reserve() {
        return directory.resolve("reserve_" + node);
    }

    /** The files of the durable states. */
    public List<Path> stateFiles() throws IOException {
        return list(replicas()).stream()
                .filter(file -> file.toString().endsWith(".state"))
                .toList();
    }

    /** Exists if an operator has offered the durable states to the next node that starts here, whatever its id. */
    public Path offer() {
        return replicas().resolve("adopted");
    }

    /** Whether a node or a command uses the files. */
    public boolean isInUse() throws IOException {
        return StateLock.isHeld(directory, node);
    }
}
