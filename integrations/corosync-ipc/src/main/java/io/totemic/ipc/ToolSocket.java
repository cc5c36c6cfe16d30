/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.ServerSocket;
import io.totemic.journal.HostConditions;
import io.totemic.log.NodeLoggers;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;

/** The socket at which tools find the node. Is opened again if its name is removed. Used only on the client loop. */
final class ToolSocket {
    private static final Logger LOG = NodeLoggers.get("totemic.IPC");
    private static final Path NAMESPACE = Path.of("/proc/self/ns/net");
    private static final int INSPECTION_INTERVAL_MS = 500;

    private final ClientLoop loop = ClientLoop.here();
    private final String prefix;
    private final HostConditions host;
    private final Runnable onConnecting;
    private Path path;
    private ServerSocket server;
    private boolean isFailureLogged;
    private boolean isClosed;

    ToolSocket(final String prefix, final HostConditions host, final Runnable onConnecting) {
        this.prefix = prefix;
        this.host = host;
        this.onConnecting = onConnecting;
    }

    /** Opens the socket, and sees to it that it can be reached until it is closed. */
    void keepOpen() {
        if (isClosed) {
            return;
        }
        if (server == null || !SharedFolder.isOwn(path)) {
            try {
                open();
                isFailureLogged = false;

            } catch (final IOException failure) {
                release();
                host.onClients("the socket for tools cannot be opened: " + failure);
                if (!isFailureLogged) {
                    isFailureLogged = true;
                    LOG.warn("Totemic's own tools are not served: {}", failure.toString());
                }
            }
        }
        if (server != null) {
            // Shared memory can run full at any time.
            host.onClients(Host.missing().orElse(""));
        }
        loop.after(INSPECTION_INTERVAL_MS, this::keepOpen);
    }

    private void open() throws IOException {
        release();
        final String namespace = Files.readSymbolicLink(NAMESPACE).toString();
        path = Path.of(
                RunDirectory.prepare().isPresent()
                        ? ToolProtocol.runSocket(prefix, namespace)
                        : ToolProtocol.socket(prefix, namespace));
        Files.deleteIfExists(path);
        server = ServerSocket.listen(path);
        loop.watchConnections(server, onConnecting);
        // Who may use it is decided for each call, as for other clients.
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** The next tool that has connected; null if there is none. */
    ClientSocket accept() {
        return server == null ? null : server.accept();
    }

    private void release() {
        if (server != null) {
            loop.close(server);
            server = null;
        }
    }

    void close() {
        isClosed = true;
        host.onClients("their service has ended");
        release();
        try {
            if (path != null && SharedFolder.isOwn(path)) {
                Files.deleteIfExists(path);
            }
        } catch (final IOException kept) {
            LOG.warn("{} cannot be deleted: {}", path, kept.toString());
        }
    }
}
