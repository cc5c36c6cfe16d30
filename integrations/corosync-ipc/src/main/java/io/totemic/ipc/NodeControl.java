/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

/** What clients may do to the process of the node. Called on the client loop; must not block. */
public interface NodeControl {

    /** For a node whose process clients must not stop. */
    NodeControl NONE = new NodeControl() {
        @Override
        public void shutDown() {}

        @Override
        public void kill(final String reason) {}

        @Override
        public boolean reopenLogs() {
            return false;
        }
    };

    /** Leaves the ring and ends the process. */
    void shutDown();

    /** Ends the process at once. Called when an operator has killed this node from any node of the cluster. */
    void kill(String reason);

    /** Opens the log files again after they were moved away. False if that is not possible. */
    boolean reopenLogs();

    /** Switches the debug lines of the log on or off. */
    default void logDebugLines(final boolean isOn) {}
}
