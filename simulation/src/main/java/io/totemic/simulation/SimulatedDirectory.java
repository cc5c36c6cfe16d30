/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.storage.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The files of the durable replicas of one node. It keeps no promise beyond those of {@link Disk}: a node may end in
 * the middle of a task, and a power failure keeps any of the sectors that were not synced, and the old names or the
 * new.
 */
final class SimulatedDirectory {

    /** Far smaller than real ones, so that short records are torn too. */
    private static final int SECTOR_BYTES = 32;

    /** A task is interrupted after fewer operations than this, or completed if it has no more. */
    private static final int OPERATIONS_OF_A_TASK = 12;

    /** One end in this many spares the cache of the kernel. */
    private static final int ENDS_WITH_POWER = 3;

    private final SimulatedScheduling scheduling;
    private final LongSupplier taskNs;
    private TreeMap<String, Content> names = new TreeMap<>();
    private TreeMap<String, Content> syncedNames = new TreeMap<>();
    private boolean isFailing;

    /** Far shorter than a real log, so that a run has many checkpoints and replacements. */
    int logBytes = 4096;

    long syncs;

    /** A file as programs see it, and as it is on the medium. */
    private static final class Content {
        /** Zeros beyond the length. It grows ahead of that, or a file written in pieces would be copied for each. */
        private byte[] cached = new byte[0];

        private int lengthBytes;
        private byte[] synced = new byte[0];
        private final BitSet dirtySectors = new BitSet();

        /** What lies before the last append that was synced; the whole file if there was none. */
        private int settledBytes;

        private void write(final int offset, final byte[] bytes) {
            if (offset + bytes.length > cached.length) {
                cached = Arrays.copyOf(cached, Math.max(offset + bytes.length, cached.length + cached.length / 2));
            }
            lengthBytes = Math.max(lengthBytes, offset + bytes.length);
            System.arraycopy(bytes, 0, cached, offset, bytes.length);
            dirtySectors.set(offset / SECTOR_BYTES, (offset + bytes.length) / SECTOR_BYTES + 1);
        }

        private void setCached(final byte[] bytes) {
            cached = bytes;
            lengthBytes = bytes.length;
        }

        private void writeBack(final int sizeBytes, final BooleanSupplier isWritten) {
            if (synced.length != sizeBytes) {
                synced = Arrays.copyOf(synced, sizeBytes);
            }
            dirtySectors.stream().map(sector -> sector * SECTOR_BYTES).forEach(offset -> {
                final int length = Math.min(SECTOR_BYTES, Math.min(sizeBytes, lengthBytes) - offset);
                if (length > 0 && isWritten.getAsBoolean()) {
                    System.arraycopy(cached, offset, synced, offset, length);
                }
            });
            dirtySectors.clear();
        }
    }

    /** {@code taskNs} draws the duration of a task. */
    SimulatedDirectory(final SimulatedScheduling scheduling, final LongSupplier taskNs) {
        this.scheduling = scheduling;
        this.taskNs = taskNs;
    }

    /** Deletes all files. */
    void lose() {
        names.clear();
        syncedNames.clear();
    }

    /** The files as programs see them. */
    SortedMap<String, byte[]> copy() {
        final TreeMap<String, byte[]> copy = new TreeMap<>();
        names.forEach((name, content) -> copy.put(name, Arrays.copyOf(content.cached, content.lengthBytes)));
        return copy;
    }

    /** Adds a file that is wholly on the medium. */
    void put(final String name, final byte[] bytes) {
        final Content content = new Content();
        content.setCached(bytes.clone());
        content.synced = bytes.clone();
        names.put(name, content);
        syncedNames.put(name, content);
    }

    /** Whether syncs fail from now on. As in Linux, the sectors of a sync that has failed are never written. */
    void fail(final boolean isNowFailing) {
        isFailing = isNowFailing;
    }

    /** Inverts a byte of each file, but none of the last append: nobody could tell that from a torn write. */
    void damage() {
        for (final Content content : names.values()) {
            final int bytes = Math.min(content.settledBytes, Math.min(content.synced.length, content.lengthBytes));
            if (bytes > 0) {
                final int offset = scheduling.random().nextInt(bytes);
                content.synced[offset] = (byte) ~content.synced[offset];
                content.cached[offset] = content.synced[offset];
            }
        }
    }

    private void losePower() {
        final SplittableRandom random = scheduling.random();
        names = new TreeMap<>(random.nextBoolean() ? names : syncedNames);
        syncedNames = new TreeMap<>(names);
        for (final Content content : names.values()) {
            final int keptOfFour = random.nextInt(5);
            content.writeBack(
                    random.nextBoolean() ? content.lengthBytes : content.synced.length,
                    () -> random.nextInt(4) < keptOfFour);
            content.setCached(content.synced.clone());
        }
    }

    /** The directory as one incarnation of the node has it open. */
    final class Access implements Disk {
        private final List<Runnable> running = new ArrayList<>();
        private long operationsLeft = Long.MAX_VALUE;
        private boolean isClosed;

        /** The node ends. */
        void close() {
            if (isClosed) {
                return;
            }
            isClosed = true;
            for (final Runnable task : running) {
                operationsLeft = scheduling.random().nextInt(OPERATIONS_OF_A_TASK);
                task.run();
            }
            running.clear();
            if (!names.isEmpty() && scheduling.random().nextInt(ENDS_WITH_POWER) != 0) {
                losePower();
            }
        }

        private void operate() throws IOException {
            if (--operationsLeft < 0) {
                throw new IOException("the node has ended");
            }
        }

        @Override
        public void execute(final Runnable task) {
            if (!isClosed) {
                running.add(task);
                scheduling.schedule(taskNs.getAsLong(), () -> {
                    if (running.remove(task)) {
                        task.run();
                    }
                });
            }
        }

        @Override
        public int sectorBytes() {
            return SECTOR_BYTES;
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
        public Disk.File open(final String name) {
            return new OpenFile(this, names.computeIfAbsent(name, absent -> new Content()));
        }

        @Override
        public void rename(final String name, final String newName) throws IOException {
            operate();
            names.put(newName, names.remove(name));
        }

        @Override
        public void delete(final String name) throws IOException {
            operate();
            names.remove(name);
        }

        @Override
        public void syncDirectory() throws IOException {
            operate();
            syncedNames = new TreeMap<>(names);
        }

        @Override
        public String pathOf(final String name) {
            return name;
        }
    }

    private final class OpenFile implements Disk.File {
        private final Access access;
        private final Content content;

        private OpenFile(final Access access, final Content content) {
            this.access = access;
            this.content = content;
        }

        @Override
        public long sizeBytes() {
            return content.lengthBytes;
        }

        @Override
        public byte[] read(final long offset, final int lengthBytes) {
            return Arrays.copyOfRange(content.cached, (int) offset, (int) offset + lengthBytes);
        }

        @Override
        public void write(final long offset, final byte[] bytes) throws IOException {
            access.operate();
            content.write(Math.toIntExact(offset), bytes);
        }

        @Override
        public void truncate(final long sizeBytes) throws IOException {
            access.operate();
            content.setCached(Arrays.copyOf(content.cached, (int) Math.min(sizeBytes, content.lengthBytes)));
        }

        @Override
        public void sync() throws IOException {
            access.operate();
            syncs++;
            if (isFailing) {
                content.dirtySectors.clear();
                throw new IOException("Input/output error");
            }
            // The first sector is a header, which each append changes.
            final int firstDirty = content.dirtySectors.nextSetBit(1);
            content.settledBytes = firstDirty > 1 ? firstDirty * SECTOR_BYTES : content.lengthBytes;
            content.writeBack(content.lengthBytes, () -> true);
        }

        @Override
        public void close() {}
    }
}
