/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.ipc.linux.Spawn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a command must get from whoever has called {@code totemic}. The launcher notes it before it or the JVM changes
 * anything. Source: {@code docs/decisions/0136-a-command-inherits-from-the-caller.md}.
 */
public final class Caller {
    /**
     * The descriptor of a pipe from the launcher. It has the lines of the signals from {@code /proc/self/status}, the
     * open descriptors, and then the environment. Each item ends with a zero byte.
     */
    private static final String PROPERTY = "totemic.caller";

    private static final Path SELF = Path.of("/proc/self");

    private final Spawn.Inheritance inheritance;

    private Caller(final Spawn.Inheritance inheritance) {
        this.inheritance = inheritance;
    }

    /** Without the launcher, the JVM stands in for the caller. */
    public static Caller read() throws IOException {
        final String pipe = System.getProperty(PROPERTY);
        if (pipe == null) {
            final String status = Files.readString(SELF.resolve("status"), StandardCharsets.ISO_8859_1);
            return new Caller(new Spawn.Inheritance(itemsOf("environ"), Set.of(0, 1, 2), 0, signals(status, "SigIgn")));
        }
        final List<byte[]> items = itemsOf("fd/" + pipe);
        final String status = new String(items.get(0), StandardCharsets.US_ASCII);
        final Set<Integer> descriptors = new TreeSet<>();
        for (final String number : new String(items.get(1), StandardCharsets.US_ASCII).split(" ", -1)) {
            if (!number.isEmpty()) {
                descriptors.add(Integer.valueOf(number));
            }
        }
        return new Caller(new Spawn.Inheritance(
                items.subList(2, items.size()), descriptors, signals(status, "SigBlk"), signals(status, "SigIgn")));
    }

    private static List<byte[]> itemsOf(final String file) throws IOException {
        final byte[] bytes = Files.readAllBytes(SELF.resolve(file));
        final List<byte[]> items = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == 0) {
                items.add(Arrays.copyOfRange(bytes, start, end));
                start = end + 1;
            }
        }
        return items;
    }

    private static long signals(final String status, final String field) {
        final int start = status.indexOf(field + ":") + field.length() + 1;
        return Long.parseUnsignedLong(
                status.substring(start).lines().findFirst().orElseThrow().strip(), 16);
    }

    /** The bytes that the caller gave for these last arguments. Java keeps only those that are text in its locale. */
    public static List<byte[]> bytesOf(final List<String> lastArguments) throws IOException {
        final List<byte[]> all = itemsOf("cmdline");
        final List<byte[]> last = all.subList(Math.max(0, all.size() - lastArguments.size()), all.size());
        final List<String> read = last.stream()
                .map(each -> new String(each, Spawn.charsetOfSystem()))
                .toList();
        return read.equals(lastArguments) ? last : encode(lastArguments);
    }

    static List<byte[]> encode(final List<String> words) {
        return words.stream()
                .map(word -> word.getBytes(Spawn.charsetOfSystem()))
                .toList();
    }

    /** A copy whose environment has this variable, with no other value. */
    public Caller with(final String name, final String value) {
        final List<byte[]> environment = new ArrayList<>(inheritance.environment());
        environment.removeIf(entry -> new String(entry, StandardCharsets.ISO_8859_1).startsWith(name + "="));
        environment.addAll(encode(List.of(name + "=" + value)));
        return new Caller(new Spawn.Inheritance(
                environment, inheritance.descriptors(), inheritance.blocked(), inheritance.ignored()));
    }

    /** A copy whose standard input is empty. */
    Caller withoutInput() {
        final Set<Integer> descriptors = new TreeSet<>(inheritance.descriptors());
        descriptors.remove(0);
        return new Caller(new Spawn.Inheritance(
                inheritance.environment(), descriptors, inheritance.blocked(), inheritance.ignored()));
    }

    Spawn.Inheritance inheritance() {
        return inheritance;
    }
}
