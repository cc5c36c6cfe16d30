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
 * An ext4 file system in an image file, whose power can fail. The image has only what the file system has sent to its
 * device; so a copy of it lacks what was still in the kernel's cache, and its journal is replayed when it is mounted.
 */
public final class LoopDisk implements AutoCloseable {

    private static final String CANARY = "not-synced";

    private final Path directory;
    private final Path image;
    private final Path mountPoint;

    /** Creates and mounts it. Needs root. */
    public LoopDisk() throws IOException, InterruptedException {
        directory = Files.createTempDirectory("totemic-disk-");
        image = directory.resolve("image");
        mountPoint = Files.createDirectory(directory.resolve("mounted"));
        run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image.toString(), "32M");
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

    private void run(final String... command) throws InterruptedException {
        final Commands.Output output = Commands.run(List.of(command), directory);
        ScenarioFailure.unless(output.status() == 0, String.join(" ", command) + " has failed: " + output.text());
    }

    @Override
    public void close() {
        try {
            run("umount", mountPoint.toString());
            Cluster.delete(directory);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
