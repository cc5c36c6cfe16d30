/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import java.util.List;

/**
 * Tells a node that has another edition of the nodelist which one the sender has. A long list takes several messages.
 *
 * @param sender the node that sends it
 * @param edition number of the sender's edition
 * @param total number of nodes in that edition; 0 if the sender asks for a later one
 * @param nodes some of these nodes, in ascending order
 * @param cluster whose edition it is; {@link ClusterId#NONE} if the sender does not know
 */
public record Nodelist(NodeId sender, long edition, int total, List<Entry> nodes, ClusterId cluster)
        implements TotemMessage {

    /** Maximum length of an address or a name in UTF-8, in bytes. */
    public static final int TEXT_BYTES_MAX = 255;

    /**
     * A node of the list.
     *
     * @param address its host name or address literal
     * @param name its name; empty if it has none
     */
    public record Entry(NodeId node, String address, String name) {}

    public Nodelist {
        nodes = List.copyOf(nodes);
    }
}
