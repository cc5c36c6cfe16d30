/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One section of a file as read: its lines in order, not validated. */
final class ConfSection {

    /** A line {@code key: value}. */
    record Entry(int line, String name, String value) {}

    /** Whether the content of a section is validated. */
    enum Standing {
        KNOWN,
        WITHOUT_EFFECT,
        UNKNOWN
    }

    private final String path;
    private final int line;
    private final Standing standing;
    private final List<Entry> entries = new ArrayList<>();
    private final List<ConfSection> children = new ArrayList<>();

    ConfSection(final String path, final int line, final Standing standing) {
        this.path = path;
        this.line = line;
        this.standing = standing;
    }

    /** Section names from the outermost to this one, separated by dots; empty for the file itself. */
    String path() {
        return path;
    }

    /** Line that opens the section; 0 for the file itself. */
    int line() {
        return line;
    }

    Standing standing() {
        return standing;
    }

    List<Entry> entries() {
        return entries;
    }

    void add(final Entry entry) {
        entries.add(entry);
    }

    void add(final ConfSection child) {
        children.add(child);
    }

    /** All sections directly in this one, in the order of the file. */
    List<ConfSection> children() {
        return children;
    }

    String pathOf(final String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /** All known sections with path {@code wantedPath} within this one, in the order of the file. */
    List<ConfSection> all(final String wantedPath) {
        final List<ConfSection> found = new ArrayList<>();
        for (final ConfSection child : children) {
            if (child.standing == Standing.KNOWN) {
                if (child.path.equals(wantedPath)) {
                    found.add(child);
                }
                found.addAll(child.all(wantedPath));
            }
        }
        return found;
    }

    /** The value that is written last under one of these names. */
    Optional<String> last(final String... names) {
        return entries.stream()
                .filter(entry -> List.of(names).contains(entry.name()))
                .map(Entry::value)
                .reduce((before, after) -> after);
    }
}
