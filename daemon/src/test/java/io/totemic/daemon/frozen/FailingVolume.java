/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import io.totemic.membership.StateFiles;
import io.totemic.storage.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of one node in memory, small ones and durable states, on which an operation fails. Each half of a write
 * is an operation. Contents are text with one character for each byte, so that they can be compared.
 */
final class FailingVolume implements Disk, StateFiles {

    /** What happens from the chosen operation on. */
    enum Fault {
        /** Nothing is changed any more, and no handler runs to its end. */
        KILL,
        /** Whatever needs space fails. */
        FULL_DISK
    }

    /** The process has ended. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final Fault fault;
    private final int faultyOperation;
    private final Map<String, Content> names = new TreeMap<>();
    private Map<String, Content> syncedNames;
    private int operations;

    /** Operations that change something are counted from 0. */
    FailingVolume(final Map<String, String> files, final Fault fault, final int faultyOperation) {
        this.fault = fault;
        this.faultyOperation = faultyOperation;
        files.forEach((name, text) -> names.put(name, new Content(text.getBytes(StandardCharsets.ISO_8859_1))));
        syncedNames = Map.copyOf(names);
    }

    static FailingVolume healthy(final Map<String, String> files) {
        return new FailingVolume(files, Fault.KILL, Integer.MAX_VALUE);
    }

    int operations() {
        return operations;
    }

    /** What the next process finds. */
    Map<String, String> files() {
        return textOf(names, false);
    }

    /** What it may find if the power has failed too: only synced bytes, under the old names or the new. */
    List<Map<String, String>> filesAfterLossOfPower() {
        return List.of(textOf(names, true), textOf(syncedNames, true));
    }

    private static Map<String, String> textOf(final Map<String, Content> files, final boolean isOnlySynced) {
        final Map<String, String> texts = new TreeMap<>();
        files.forEach((name, content) -> texts.put(
                name, new String(isOnlySynced ? content.synced : content.cached, StandardCharsets.ISO_8859_1)));
        return texts;
    }

    private void operate(final boolean needsSpace) throws IOException {
        final boolean isFaulty = operations++ >= faultyOperation;
        if (isFaulty && fault == Fault.KILL) {
            throw new Killed();
        }
        if (isFaulty && needsSpace) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public Optional<byte[]> read(final String name) {
        return Optional.ofNullable(names.get(name)).map(content -> content.cached.clone());
    }

    /** With the operations of the real files. */
    @Override
    public void write(final String name, final byte[] content) throws IOException {
        try (Disk.File next = open(name + ".next")) {
            next.write(0, content);
            next.truncate(content.length);
            next.sync();
        }
        rename(name + ".next", name);
        syncDirectory();
    }

    @Override
    public boolean exists(final String name) {
        return names.containsKey(name);
    }

    @Override
    public List<String> names() {
        return List.copyOf(names.keySet());
    }

    @Override
    public Disk.File open(final String name) throws IOException {
        if (!exists(name)) {
            operate(true);
            names.put(name, new Content(new byte[0]));
        }
        return names.get(name);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        operate(true);
        names.put(newName, names.remove(name));
    }

    @Override
    public void delete(final String name) throws IOException {
        operate(false);
        names.remove(name);
    }

    @Override
    public void syncDirectory() throws IOException {
        operate(true);
        syncedNames = Map.copyOf(names);
    }

    @Override
    public String pathOf(final String name) {
        return name;
    }

    @Override
    public void execute(final Runnable task) {
        task.run();
    }

    private final class Content implements Disk.File {
        private byte[] cached;
        private byte[] synced;

        private Content(final byte[] bytes) {
            cached = bytes;
            synced = bytes.clone();
        }

        @Override
        public long sizeBytes() {
            return cached.length;
        }

        @Override
        public byte[] read(final long offset, final int lengthBytes) {
            return Arrays.copyOfRange(cached, (int) offset, (int) offset + lengthBytes);
        }

        @Override
        public void write(final long offset, final byte[] bytes) throws IOException {
            for (final int length : new int[] {bytes.length / 2, bytes.length}) {
                operate(true);
                cached = Arrays.copyOf(cached, Math.max(cached.length, (int) offset + length));
                System.arraycopy(bytes, 0, cached, (int) offset, length);
            }
        }

        @Override
        public void truncate(final long sizeBytes) throws IOException {
            operate(false);
            cached = Arrays.copyOf(cached, (int) Math.min(sizeBytes, cached.length));
        }

        @Override
        public void sync() throws IOException {
            operate(true);
            synced = cached.clone();
        }

        @Override
        public void close() {}
    }
}
