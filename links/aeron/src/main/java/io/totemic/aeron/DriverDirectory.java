/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Chooses the directory of the driver's files, and removes those that killed nodes have left.
 *
 * <p>Checks the free space first, because writing to a full memory file system causes a memory fault.
 */
final class DriverDirectory {

    private static final Logger LOG = NodeLoggers.get(AeronLinks.class);
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final long FULL_BYTES = 1024 * 1024;
    /** Directories claimed by this process, locked or not. */
    private static final Set<Path> LIVE = ConcurrentHashMap.newKeySet();

    private final String user = System.getProperty("user.name", "nobody").replaceAll("[^A-Za-z0-9_.]", "_");
    private final Pattern ours = Pattern.compile("(totemic-" + Pattern.quote(user) + "-\\d+-(\\d{1,18})-[0-9a-z]+)("
            + Pattern.quote(DirectoryLock.SUFFIX) + ")?");
    private final ToLongFunction<Path> freeBytes;
    private boolean isFull;

    DriverDirectory(final ToLongFunction<Path> freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Bytes that this process may still write below a directory; 0 if that is unknown. Needs no descriptor. */
    static long usableBytes(final Path directory) {
        return Files.isWritable(directory) ? directory.toFile().getUsableSpace() : 0;
    }

    /** Warns once each time that the place of the claimed directory has filled up. */
    void warnIfFull(final Path parent) {
        final boolean wasFull = isFull;
        isFull = freeBytes.applyAsLong(parent) < FULL_BYTES;
        if (isFull && !wasFull) {
            LOG.warn("{} is full. This node has its network buffers and goes on, but free some space there", parent);
        }
    }

    /** A directory that does not exist yet, in a place with enough space; {@link #release} removes it. */
    Path claim(final AeronLinkSettings settings) {
        final Path temporary = temporary();
        Path parent = settings.driverDirectory().orElseGet(() -> defaultParent(settings));
        removeLeftovers(parent);
        final long free = freeBytes.applyAsLong(parent);
        if (free < settings.neededBytes()) {
            LOG.warn(
                    "{} has {} MiB free, but the network buffers need {} MiB. They go to {}, which is slower and stops"
                            + " the node if that disk hangs. Free some space, or set aeron_dir in section totemic",
                    parent,
                    free / (1024 * 1024),
                    settings.neededMebibytes(),
                    temporary);
            parent = temporary;
            removeLeftovers(parent);
        }
        return claimIn(parent, settings.self());
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /**
     * A service has a directory in which no other user has a say. It shares its space with the system, so some is left.
     */
    private Path defaultParent(final AeronLinkSettings settings) {
        final String own = System.getProperty(SharedFolder.RUN_DIRECTORY_PROPERTY);
        if (own == null) {
            return Files.isDirectory(SHARED_MEMORY) ? SHARED_MEMORY : temporary();
        }
        try {
            Files.setPosixFilePermissions(
                    Files.createDirectory(Path.of(own)), PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (final IOException usuallyThere) {
            LOG.debug("{} was not created: {}", own, usuallyThere.toString());
        }
        removeLeftovers(SHARED_MEMORY);
        removeLeftovers(Path.of(own));
        return freeBytes.applyAsLong(Path.of(own)) >= 2 * settings.neededBytes() ? Path.of(own) : SHARED_MEMORY;
    }

    private Path claimIn(final Path parent, final NodeId self) {
        final Path claimed =
                parent.resolve(nameFor(self, ProcessHandle.current().pid()));
        LIVE.add(claimed);
        try {
            if (DirectoryLock.create(claimed)) {
                return claimed;
            }
        } catch (final IOException withoutLocks) {
            LOG.warn(
                    "{} cannot be locked ({}): nodes in other containers may remove it",
                    claimed,
                    withoutLocks.toString());
            return claimed;
        }
        // Another process took the file for a leftover before it was locked.
        LIVE.remove(claimed);
        return claimIn(parent, self);
    }

    /** Removes a claimed directory if the driver has not done so. */
    void release(final Path claimed) {
        LIVE.remove(claimed);
        SharedFolder.remove(claimed);
        try {
            DirectoryLock.release(claimed);
        } catch (final IOException leftBehind) {
            LOG.debug("The lock of {} is left for the next start: {}", claimed, leftBehind.toString());
        }
    }

    /** The last part is random, because processes in different containers can have the same id. */
    String nameFor(final NodeId node, final long pid) {
        final String unique = Long.toString(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), Character.MAX_RADIX);
        return String.format(Locale.ROOT, "totemic-%s-%s-%d-x%s", user, node, pid, unique);
    }

    private void removeLeftovers(final Path parent) {
        final SortedMap<Path, Long> found = new TreeMap<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(parent, "totemic-*")) {
            for (final Path child : children) {
                final Matcher matcher = ours.matcher(child.getFileName().toString());
                if (matcher.matches() && SharedFolder.isOwn(child)) {
                    found.put(parent.resolve(matcher.group(1)), Long.parseLong(matcher.group(2)));
                }
            }
        } catch (final IOException | DirectoryIteratorException unreadable) {
            LOG.debug("Leftovers in {} were not looked for: {}", parent, unreadable.toString());
        }
        found.forEach((directory, pid) -> {
            if (isLeftover(directory, pid)) {
                LOG.atLevel(NodeLoggers.routine()).log("Removing {}, left by a node that was killed", directory);
                release(directory);
            }
        });
    }

    /** Without a lock file (on a file system without locks) only the process id in the name can tell. */
    private static boolean isLeftover(final Path directory, final long pid) {
        if (LIVE.contains(directory)) {
            return false;
        }
        if (!SharedFolder.isOwn(DirectoryLock.fileOf(directory))) {
            // In a container a new process often has the id of the killed one.
            return pid == ProcessHandle.current().pid()
                    || !ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
        }
        try {
            return DirectoryLock.seize(directory);
        } catch (final IOException unknown) {
            LOG.debug("{} is left alone: {}", directory, unknown.toString());
            return false;
        }
    }
}
