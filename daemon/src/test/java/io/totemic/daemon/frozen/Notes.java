/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import io.totemic.replicated.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the writer has noted of its runs, as lines {@code name=value}. */
record Notes(List<String> lines) {

    static Notes of(final Path cluster) throws IOException {
        final Path file = cluster.resolve("notes");
        return new Notes(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /** The halves, such as {@code 0.4a} and {@code 0.4b}, that release 0.{@code minor} and later ones have written. */
    List<String> halvesSince(final int minor) {
        return all("half").stream()
                .filter(half -> Integer.parseInt(half, "0.".length(), half.length() - 1, 10) >= minor)
                .toList();
    }

    Optional<String> last(final String name) {
        return all(name).stream().reduce((earlier, later) -> later);
    }

    /** The highest revision or token of this name. */
    Place place(final String name) {
        return all(name).stream()
                .map(text -> text.split(" ", -1))
                .map(parts -> new Place(Long.parseLong(parts[0]), Long.parseLong(parts[1])))
                .max(Place::compareTo)
                .orElseThrow();
    }

    List<String> all(final String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }
}
