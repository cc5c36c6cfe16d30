/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

/** What a node found when it read its configuration file again. */
public sealed interface Reading {

    /**
     * The file is valid, and everything that differs from the running configuration can change while the node runs.
     *
     * @param apply makes the changes; called on the ring loop, must not block
     * @param shared settings that must be equal on all nodes: sorted lines
     * @param isChange false if the file is known to be the one with which the node runs
     */
    record Ready(Runnable apply, String shared, boolean isChange) implements Reading {

        public Ready(final Runnable apply, final String shared) {
            this(apply, shared, true);
        }
    }

    /** The node cannot change to this file. {@code reason} names the file, the line and the rule. */
    record Refused(String reason) implements Reading {}

    /** The node has no file, and changes only to what a member proposes to all. */
    record NoFile() implements Reading {}
}
