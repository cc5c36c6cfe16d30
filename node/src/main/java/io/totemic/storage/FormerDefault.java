/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Up to release 0.6, a node without a state directory used {@code totemic-state/<node id>} below the working directory.
 * Nothing begins there any more, and what is there is not left behind by accident. The methods block.
 */
record FormerDefault(Path parent) {
    static final FormerDefault HERE = new FormerDefault(Path.of("totemic-state"));

    /** Empty unless this node has stored something there. */
    Optional<Path> of(final NodeId node) {
        final Path directory = parent.resolve(node.toString());
        try {
            return NodeFolder.list(directory).isEmpty() ? Optional.empty() : Optional.of(directory);
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "state directory " + directory.toAbsolutePath() + " cannot be used: " + e, e);
        }
    }

    /** Whoever names a new directory and forgets to move the data would start empty. */
    void refuseToLeaveBehind(final NodeFolder named, final String clusterName) throws IOException {
        final NodeFolder former =
                new NodeFolder(parent.resolve(named.node().toString()).toAbsolutePath(), named.node());
        if (NodeFolder.allIn(named.directory()).isEmpty()
                && !former.stateFiles().isEmpty()
                && new RosterFile(MigratedFiles.in(former.directory()), former.node())
                        .read()
                        .clusterName()
                        .equals(clusterName)) {
            throw new IOException("it is new, but this node has data of the cluster '" + clusterName + "' in "
                    + former.directory() + ". Move all files from there into the new directory, or rename that folder"
                    + " to start without them");
        }
    }
}
