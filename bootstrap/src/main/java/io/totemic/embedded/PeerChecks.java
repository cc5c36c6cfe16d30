/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import io.totemic.storage.MigratedFiles;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateDirectory;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Refuses a list of peers with which a node would not be the one that it is meant to be. */
final class PeerChecks {
    private static final String STATE_DIRECTORY = "totemic.cluster.system.state_dir";

    private PeerChecks() {}

    /** With a laptop's peers in the code and the real nodelist in a file, each instance would be alone. */
    static void refuseOtherNodelist(final Map<Integer, String> peers, final ConfigValue nodelist) {
        final List<ConfigValue> nodes = nodelist instanceof ConfigList list ? list : List.of(nodelist);
        final boolean isAmongPeers = nodes.stream()
                .allMatch(node -> node instanceof ConfigObject keys
                        && keys.containsKey("ring0_addr")
                        && peers.containsValue(
                                String.valueOf(keys.get("ring0_addr").unwrapped())));
        if (!isAmongPeers) {
            throw new IllegalStateException("totemic.cluster.nodelist.node ("
                    + nodelist.origin().description() + ") has other nodes than the peers " + peers.values()
                    + ": remove that list, or the call of peers(...)");
        }
    }

    /** A peer that has moved in the list gets another id, under which it has neither its data nor its promises. */
    static void refuseOtherId(final Config config) {
        final NodeId self = NodeId.of(config.getLong("totemic.node-id"));
        final String cluster = config.getString("totemic.cluster.totem.cluster_name");
        final Path directory =
                StateDirectory.ofAllNodes(config.hasPath(STATE_DIRECTORY) ? config.getString(STATE_DIRECTORY) : "");
        try {
            final List<NodeFolder> members = NodeFolder.allIn(directory).stream()
                    .filter(folder -> new RosterFile(MigratedFiles.in(directory), folder.node())
                            .read()
                            .clusterName()
                            .equals(cluster))
                    .toList();
            // Several nodes may share a directory.
            if (members.size() == 1
                    && !members.get(0).node().equals(self)
                    && !members.get(0).isInUse()) {
                final NodeId former = members.get(0).node();
                throw new IllegalStateException("the peers make this node " + self + ", but " + directory
                        + " has the state of node " + former + ". Restore their order, or give each its id: with"
                        + " peer(id, address), or with totemic.cluster.nodelist.node in Spring. "
                        + StoredState.remedy(directory.toString(), former));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("state directory " + directory + " cannot be used: " + e, e);
        }
    }
}
