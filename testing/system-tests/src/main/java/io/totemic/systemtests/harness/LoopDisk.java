/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * An ext4 file system in an image file, which can hang, be full, or lose its power. The image has only what the file
 * system has sent to its device; so a copy of it lacks what was still in the kernel's cache, and its journal is
 * replayed when it is mounted.
 */
public final class LoopDisk implements AutoCloseable {

    private static final String CANARY = "not-synced";
    private static final int BLOCK_BYTES = 4096;

    private final Path directory;
    private final Path image;
    private final Path mountPoint;

    /** A process that waits for a frozen disk cannot even be killed. */
    private final Thread thawAtExit = new Thread(this::thawIfFrozen, "thaw-disk");

    private volatile boolean isFrozen;

    /** Creates and mounts one of 32 MiB. Needs root. */
    public LoopDisk() throws IOException, InterruptedException {
        this(32);
    }

    /** The same with this size. */
    public LoopDisk(final int mebibytes) throws IOException, InterruptedException {
        directory = Files.createTempDirectory("totemic-disk-");
        image = directory.resolve("image");
        mountPoint = Files.createDirectory(directory.resolve("mounted"));
        run(
                "mkfs.ext4",
                "-q",
                "-b",
                "4096",
                "-E",
                "lazy_itable_init=0,lazy_journal_init=0",
                image.toString(),
                mebibytes + "M");
        mount();
    }

    /** Whether this process may create one. */
    public static boolean isPossible() {
        return Files.isWritable(Path.of("/dev/loop-control"));
    }

    /** Where it is mounted. */
    public Path path() {
        return mountPoint;
    }

    private void mount() throws InterruptedException {
        // Without the timer and the heuristics by which ext4 saves programs that forget to sync.
        run("mount", "-o", "loop,commit=600,noauto_da_alloc,data=writeback", image.toString(), mountPoint.toString());
    }

    /**
     * Loses what was not synced. No file may be open.
     *
     * @return whether a file is gone that was written just before, without a sync
     */
    public boolean losePower() throws IOException, InterruptedException {
        Files.writeString(mountPoint.resolve(CANARY), CANARY);
        final Path copy = Files.copy(image, directory.resolve("copy"));
        run("umount", mountPoint.toString());
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        mount();
        return !Files.deleteIfExists(mountPoint.resolve(CANARY));
    }

    /** Makes all writes wait, as the backup of a virtual machine does, or lets them go on. */
    public void setFrozen(final boolean isToBeFrozen) throws InterruptedException {
        if (isToBeFrozen == isFrozen) {
            return;
        }
        if (isToBeFrozen) {
            Runtime.getRuntime().addShutdownHook(thawAtExit);
        } else {
            Runtime.getRuntime().removeShutdownHook(thawAtExit);
        }
        isFrozen = isToBeFrozen;
        run("fsfreeze", isToBeFrozen ? "-f" : "-u", mountPoint.toString());
    }

    private void thawIfFrozen() {
        try {
            if (isFrozen) {
                run("fsfreeze", "-u", mountPoint.toString());
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes all free space, or gives it back. */
    public void setFull(final boolean isFull) throws IOException, InterruptedException {
        final Path filler = mountPoint.resolve("filler");
        if (!isFull) {
            Files.delete(filler);
            return;
        }
        Files.createFile(filler);
        long bytes = 0;
        for (long step = Long.highestOneBit(Files.size(image)); step >= BLOCK_BYTES; step /= 2) {
            while (Commands.status(List.of("fallocate", "-l", String.valueOf(bytes + step), filler.toString())) == 0) {
                bytes += step;
            }
        }
    }

    private void run(final String... command) throws InterruptedException {
        final Commands.Output output = Commands.run(List.of(command), directory);
        ScenarioFailure.unless(output.status() == 0, String.join(" ", command) + " has failed: " + output.text());
    }

    @Override
    public void close() {
        try {
            setFrozen(false);
            run("umount", mountPoint.toString());
            Cluster.delete(directory);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
