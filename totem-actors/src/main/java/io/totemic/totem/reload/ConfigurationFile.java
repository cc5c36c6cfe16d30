/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload;

import io.totemic.protocol.NodeId;
import io.totemic.totem.reload.core.Reading;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The configuration file of this node, which can be read again while the node runs. */
public interface ConfigurationFile {

    /** For a node that was not started from a file, or that cannot change while it runs. */
    ConfigurationFile NONE = () -> CompletableFuture.completedFuture(
            new Reading.Refused("this node was not started to reload its configuration"));

    /**
     * Reads the file, and compares it with the running configuration. Changes nothing. Called on the ring loop, must
     * not block; completes on any thread.
     */
    CompletionStage<Reading> read();

    /**
     * The same for a configuration that a member has proposed to all, which takes the place of the file. Its text comes
     * from another node.
     */
    default CompletionStage<Reading> read(final String proposal) {
        return CompletableFuture.completedFuture(
                new Reading.Refused("this node was started from a configuration file: reload the files instead"));
    }

    /** Whether a reload of this file can turn encryption on, for which the node must be prepared from its start. */
    default boolean mayTurnEncryptionOn() {
        return false;
    }

    /** The {@code config_version} that is in force; 0 for none. Called on the ring loop. */
    default long version() {
        return 0;
    }

    /** The members have told their versions. Called on the ring loop, must not block. */
    default void onVersions(final SortedMap<NodeId, Long> versions) {}

    /** The first nodes that this one has met have a higher version. Called on the ring loop, must not block. */
    default void onOutdated(final long higherVersion) {}
}
