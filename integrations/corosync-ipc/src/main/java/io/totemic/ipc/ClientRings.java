/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.Handshake;
import io.totemic.ipc.core.SharedRing;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.SharedFile;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The three rings of one connection. Their files are in a separate directory, which is deleted with the connection. The
 * files belong to the user of the client; the directory does not, so that a client cannot put anything in their place.
 */
final class ClientRings implements AutoCloseable {

    private static final String PREFIX = "qb-";
    private static final Pattern DIRECTORY = Pattern.compile(PREFIX + "([0-9]{1,18})-[0-9]+-[0-9]+-[0-9]+");
    private static final int DATA_BYTES = Handshake.RING_BYTES;

    /** All clients are served by one thread. */
    private static final ThreadLocal<SharedRing.Scratch> SCRATCH =
            ThreadLocal.withInitial(() -> new SharedRing.Scratch(DATA_BYTES));

    /** A ring, and the path under which the client finds it. */
    record Ring(String path, SharedRing ring) {}

    private final Path directory;
    private final List<SharedFile> files = new ArrayList<>();
    private final Ring requests;
    private final Ring responses;
    private final Ring events;

    /**
     * Creates the rings for a client of {@code service}.
     *
     * @throws IOException if they cannot be created; no files are left in that case
     */
    ClientRings(final String service, final ClientSocket socket) throws IOException {
        final ClientSocket.Peer peer = socket.peer();
        directory = Files.createTempDirectory(
                Host.SHARED_MEMORY,
                PREFIX + ProcessHandle.current().pid() + "-" + peer.pid() + "-" + socket.number() + "-");
        try {
            requests = ring("request", service, peer);
            responses = ring("response", service, peer);
            events = ring("event", service, peer);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (final IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private Ring ring(final String direction, final String service, final ClientSocket.Peer peer) throws IOException {
        final String path =
                directory.resolve(PREFIX + direction + "-" + service).toString();
        final SharedFile header = file(path + "-header", SharedRing.HEADER_BYTES, peer);
        final SharedFile data = file(path + "-data", DATA_BYTES, peer);
        final SharedRing ring =
                new SharedRing(header, data, DATA_BYTES, header.semaphore(SharedRing.SEMAPHORE_OFFSET), SCRATCH.get());
        ring.format(path + "-header", path + "-data");
        return new Ring(path, ring);
    }

    private SharedFile file(final String path, final int bytes, final ClientSocket.Peer peer) throws IOException {
        final SharedFile file = SharedFile.create(Path.of(path), bytes, peer.uid(), peer.gid());
        files.add(file);
        return file;
    }

    /** Requests of the client. */
    Ring requests() {
        return requests;
    }

    /** Responses to the client. */
    Ring responses() {
        return responses;
    }

    /** Events for the client. */
    Ring events() {
        return events;
    }

    /** Releases the memory and deletes the files, whatever the client has done to them. */
    @Override
    public void close() {
        files.forEach(SharedFile::close);
        SharedFolder.remove(directory);
    }

    /**
     * Deletes what nodes of this user that no longer exist have left behind.
     *
     * @throws IOException if the directory of the shared memory cannot be listed
     */
    static void sweep(final Path folder) throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (final Path each : left) {
                final Matcher name = DIRECTORY.matcher(each.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                    SharedFolder.remove(each);
                }
            }
        }
    }
}
