/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ipc.RunDirectory;
import io.totemic.ipc.linux.NotificationSocket;
import io.totemic.ipc.linux.ThisProcess;
import io.totemic.log.NodeLoggers;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.slf4j.Logger;

/** The node as a service of its host: what a service manager expects of it. Nothing here keeps a node from starting. */
final class ServiceProcess {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final String READY = "READY=1\n";
    private static final String SOCKET = "NOTIFY_SOCKET";
    private static final String DESCRIPTOR = "TOTEMIC_NOTIFY_FD";

    private final Map<String, String> environment;

    /**
     * Reports to whoever these variables name.
     *
     * @param environment {@code NOTIFY_SOCKET} is the socket of systemd. {@code TOTEMIC_NOTIFY_FD} is the number of an
     *     open descriptor that receives a line, as supervisors such as s6 expect it
     */
    ServiceProcess(final Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * Takes a directory in /run and a name that scripts look for, and keeps the memory and the code of the process from
     * being swapped out. Must come before the node joins a ring, because the others count on it from then on. Returns
     * whether the memory is locked.
     */
    static boolean begin(final String name) {
        RunDirectory.prepare()
                .ifPresent(own -> System.setProperty(SharedFolder.RUN_DIRECTORY_PROPERTY, own.toString()));
        try {
            ThisProcess.rename(name);
            ThisProcess.lockMemory();
        } catch (final IOException | LinkageError refused) {
            MAIN.warn("This process cannot lock its memory, or take the name {}: {}", name, refused.getMessage());
            return false;
        }
        try {
            ResidentCode.load();
        } catch (final IOException unreadable) {
            warnOfDisk(unreadable);
        }
        return true;
    }

    /** For a process that has locked its memory: also keeps the native libraries that its start has loaded. */
    static void keepLaterLibraries() {
        try {
            ResidentCode.loadPrograms();
        } catch (final IOException unreadable) {
            warnOfDisk(unreadable);
        }
    }

    private static void warnOfDisk(final IOException cause) {
        MAIN.warn(
                "This process cannot keep its code in memory, so a system disk that hangs can stop it: {}",
                cause.toString());
    }

    /** Reports that the node serves. */
    void reportReady() {
        try {
            final String socket = environment.get(SOCKET);
            if (socket != null) {
                NotificationSocket.send(socket, READY);
            }
            final String descriptor = environment.get(DESCRIPTOR);
            if (descriptor != null) {
                Files.writeString(Path.of("/proc/self/fd", descriptor), READY, StandardOpenOption.WRITE);
            }
        } catch (final IOException | LinkageError unheard) {
            MAIN.warn("The service manager does not learn that this node is ready: {}", unheard.getMessage());
        }
    }
}
