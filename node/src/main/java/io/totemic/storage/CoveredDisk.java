/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import java.io.IOException;
import java.util.List;

/** A disk whose writes go on out of a {@link DiskReserve} when it is full. */
record CoveredDisk(Disk disk, DiskReserve reserve) implements Disk {
    @Override
    public void execute(final Runnable task) {
        disk.execute(task);
    }

    @Override
    public int sectorBytes() {
        return disk.sectorBytes();
    }

    @Override
    public boolean exists(final String name) throws IOException {
        return disk.exists(name);
    }

    @Override
    public List<String> names() throws IOException {
        return disk.names();
    }

    @Override
    public Disk.File open(final String name) throws IOException {
        return new CoveredFile(reserve.cover(0, () -> disk.open(name)), reserve);
    }

    @Override
    public void rename(final String name, final String newName) throws IOException {
        reserve.cover(0, () -> {
            disk.rename(name, newName);
            return null;
        });
        reserve.takeBack();
    }

    @Override
    public void delete(final String name) throws IOException {
        disk.delete(name);
        reserve.takeBack();
    }

    /** Some file systems free the space of a replaced file only now. */
    @Override
    public void syncDirectory() throws IOException {
        disk.syncDirectory();
        reserve.takeBack();
    }

    @Override
    public String pathOf(final String name) {
        return disk.pathOf(name);
    }

    private record CoveredFile(Disk.File file, DiskReserve reserve) implements Disk.File {
        @Override
        public long sizeBytes() throws IOException {
            return file.sizeBytes();
        }

        @Override
        public byte[] read(final long offset, final int lengthBytes) throws IOException {
            return file.read(offset, lengthBytes);
        }

        @Override
        public void write(final long offset, final byte[] bytes) throws IOException {
            reserve.cover(bytes.length, () -> {
                file.write(offset, bytes);
                return null;
            });
        }

        @Override
        public void truncate(final long sizeBytes) throws IOException {
            file.truncate(sizeBytes);
        }

        /** Never repeated: after a failed sync, the kernel may have dropped what it could not write. */
        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
