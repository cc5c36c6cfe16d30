/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.core.CmapValue;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.journal.NodeEvent;
import io.totemic.journal.NodeJournal;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The connected clients, for the statistics and the journal of the node. Used only on the client loop. Source:
 * cmap_keys(7), stats.ipcs.
 */
final class ConnectedClients {

    /** Indexed by Corosync's service numbers. */
    private static final List<String> SERVICES = List.of("cmap", "cfg", "cpg", "quorum", "pload", "votequorum");

    /** Each client by the prefix of its keys. */
    private final TreeMap<String, NodeEvent.ClientChanged> clients = new TreeMap<>();

    private final NodeJournal journal;
    private long opened;

    ConnectedClients(final NodeJournal journal) {
        this.journal = journal;
    }

    /** Their budget. */
    ClientBudget budget() {
        return journal.host().clients();
    }

    /** Adds a client. Returns the prefix of its keys, which identifies it here. */
    String add(final String service, final ClientSocket.Peer peer) {
        opened++;
        final String connection = "0x" + Long.toHexString(opened);
        final String prefix =
                "stats.ipcs.service" + SERVICES.indexOf(service) + "." + peer.pid() + "." + connection + ".";
        final NodeEvent.ClientChanged client =
                new NodeEvent.ClientChanged(true, connection, peer.pid(), nameOf(peer.pid()));
        clients.put(prefix, client);
        journal.add(client);
        return prefix;
    }

    private static String nameOf(final int processId) {
        try {
            return Files.readString(Path.of("/proc", Integer.toString(processId), "comm"))
                    .strip();
        } catch (final IOException gone) {
            return "";
        }
    }

    /** Removes a client, which is gone. */
    void remove(final String prefix) {
        final NodeEvent.ClientChanged gone = clients.remove(prefix);
        journal.add(new NodeEvent.ClientChanged(false, gone.connection(), gone.processId(), gone.program()));
    }

    /** Adds the statistics of all clients to {@code keys}. */
    void addTo(final Map<String, CmapValue> keys) {
        keys.put("stats.ipcs.global.active", CmapValue.u64(clients.size()));
        keys.put("stats.ipcs.global.closed", CmapValue.u64(opened - clients.size()));
        clients.forEach((prefix, client) -> keys.put(prefix + "procname", CmapValue.string(client.program())));
    }
}
