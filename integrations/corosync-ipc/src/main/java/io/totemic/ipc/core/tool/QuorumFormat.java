/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;

/**
 * How {@code corosync-quorumtool} prints the state of a cluster.
 *
 * @param isJson whether it is a JSON object, to which the other options do not apply
 * @param isParsable whether the column of the quorum device is always present
 * @param isHexadecimal whether node ids are hexadecimal
 * @param isNumeric whether addresses are printed instead of names
 * @param isByName whether members are sorted by name, not by node id
 */
public record QuorumFormat(
        boolean isJson, boolean isParsable, boolean isHexadecimal, boolean isNumeric, boolean isByName) {

    /** A node id as it is printed. */
    String nodeId(final NodeId node) {
        return isHexadecimal ? String.format("0x%08x", node.value()) : node.toString();
    }
}
