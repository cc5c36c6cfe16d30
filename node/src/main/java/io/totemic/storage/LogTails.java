/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For each file that the {@link NodeLog} continues, the parts that the file may lack. Not thread-safe. */
final class LogTails {

    private record Tail(int salt, ArrayDeque<LogPart> parts) {}

    private final Map<String, Tail> tails = new TreeMap<>();
    private long bytes;

    /** A part of a later file of the same name ends the tail of the earlier one. */
    void add(final LogPart part) {
        if (!has(part.name(), part.salt())) {
            remove(part.name());
            tails.put(part.name(), new Tail(part.salt(), new ArrayDeque<>()));
        }
        if (part.bytes().length > 0) {
            tails.get(part.name()).parts.addLast(part);
            bytes += part.sizeBytes();
        }
    }

    boolean has(final String name, final int salt) {
        final Tail tail = tails.get(name);
        return tail != null && tail.salt == salt;
    }

    /** The file has all that comes before this position. */
    void trim(final String name, final long position) {
        final Tail tail = tails.get(name);
        while (tail != null && !tail.parts.isEmpty() && tail.parts.getFirst().end() <= position) {
            bytes -= tail.parts.removeFirst().sizeBytes();
        }
    }

    void remove(final String name) {
        trim(name, Long.MAX_VALUE);
        tails.remove(name);
    }

    /** The bytes that follow this position without a hole. Nobody has relied on what follows a hole. */
    List<byte[]> after(final String name, final int salt, final long position) {
        final List<byte[]> rest = new ArrayList<>();
        long end = position;
        for (final LogPart part : has(name, salt) ? tails.get(name).parts : List.<LogPart>of()) {
            if (part.position() == end) {
                rest.add(part.bytes());
                end = part.end();
            }
        }
        return rest;
    }

    /** The anchor of each file. */
    List<LogPart> anchors() {
        final List<LogPart> anchors = new ArrayList<>();
        tails.forEach((name, tail) -> anchors.add(LogPart.anchor(name, tail.salt)));
        return anchors;
    }

    /** All that a new log must begin with. */
    List<LogPart> all() {
        final List<LogPart> all = anchors();
        tails.values().forEach(tail -> all.addAll(tail.parts));
        return all;
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return tails.isEmpty();
    }
}
