/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

import io.totemic.protocol.NodeId;
import java.util.Optional;

/** The ids of nodes that DNS lists. */
public final class NodeIds {

    /** Longer numbers are no numbers of hosts. */
    private static final int DIGITS_MAX = 9;

    private NodeIds() {}

    /**
     * The id of a host whose name ends with a number, such as {@code totemic-0}, which a StatefulSet gives to its pods.
     * The number is one less than the id; empty if there is none. The host keeps its id when its address changes.
     */
    public static Optional<NodeId> ofHost(final String name) {
        final int dot = name.indexOf('.');
        final int end = dot < 0 ? name.length() : dot;
        int begin = end;
        while (begin > 0 && name.charAt(begin - 1) >= '0' && name.charAt(begin - 1) <= '9') {
            begin--;
        }
        return begin == end || end - begin > DIGITS_MAX
                ? Optional.empty()
                : Optional.of(NodeId.of(Long.parseLong(name.substring(begin, end)) + 1));
    }

    /** The id that Corosync derives from an IPv4 address: its bits. */
    public static NodeId ofAddress(final byte[] ipv4) {
        long bits = 0;
        for (final byte each : ipv4) {
            bits = bits << 8 | (each & 0xFF);
        }
        return NodeId.of(bits);
    }
}
