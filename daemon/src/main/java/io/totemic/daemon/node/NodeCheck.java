/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigNotice;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.management.access.AccessSettings;
import io.totemic.protocol.NodeId;
import io.totemic.storage.StateDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;

/**
 * Checks the configuration of a node as {@link NodeStart} does on this host, without starting or writing anything.
 *
 * @param configFile the corosync.conf
 * @param nodeId id of the node; null for the one with an address of this host
 * @param access names certificates and the token
 */
record NodeCheck(Path configFile, Long nodeId, AccessSettings access) {

    /**
     * Prints notices and the result to {@code out}, and errors to {@code err}. Returns the exit status that a start
     * would have.
     */
    int run(final PrintWriter out, final PrintWriter err) {
        try {
            final ClusterConfig config = NodeStart.load(configFile).config();
            for (final ConfigNotice notice : config.notices()) {
                out.println(notice);
            }
            out.flush();
            NodeStart.check(access);
            final LocalNode local = LocalNode.of(configFile.toString(), config);
            final NodeId self = nodeId == null ? local.found() : local.named(nodeId);
            // Any other user may be checking a file that root will start.
            if (TrustedPath.isRoot()) {
                WrittenPaths.check(config);
            }
            if (StateDirectory.find(config, self).isEmpty()) {
                // Not a mistake of the file, which may be meant for the package.
                out.println(configFile + ": system.state_dir is not set. The package uses " + StateDirectory.OF_PACKAGE
                        + "; without it, a start needs that key or STATE_DIRECTORY");
            }
            local.mixUps(self).forEach(out::println);
            out.println(configFile + ": can be started as node " + self + " of "
                    + config.nodeList().nodes().size());
            out.flush();
            return ExitStatus.OK;
        } catch (final StartFailure refused) {
            err.println(refused.getMessage());
            err.flush();
            return refused.exitStatus();
        }
    }
}
