/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Logs who sends to this node without being a peer: one line for each address, again after ten minutes. Only a limited
 * number of addresses is remembered at a time, because anyone can forge them. Called only by the loop.
 */
final class Strangers {

    static final int MOST = 16;
    static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");

    private final Map<InetAddress, Long> reportedNs = new HashMap<>();

    /** The sender uses the id of a node that is not in the nodelist. */
    void onUnlisted(final InetSocketAddress source, final long nowNs) {
        if (isNew(source, nowNs)) {
            LOG.warn(
                    "{} sends frames with the id of a node that is not in this nodelist: one of the two nodelists is"
                            + " out of date",
                    Shown.address(source.getAddress()));
        }
    }

    /** The sender sends something that no node of Totemic sends. */
    void onUnknown(final InetSocketAddress source, final long nowNs) {
        if (isNew(source, nowNs)) {
            LOG.warn(
                    "{} sends data that is not Totemic's to this node's port: another program, or Corosync, uses the"
                            + " same port",
                    Shown.address(source.getAddress()));
        }
    }

    private boolean isNew(final InetSocketAddress source, final long nowNs) {
        final Long received = reportedNs.get(source.getAddress());
        if (received != null && nowNs - received < INTERVAL_NS) {
            return false;
        }
        if (reportedNs.size() >= MOST) {
            reportedNs.values().removeIf(at -> nowNs - at >= INTERVAL_NS);
            if (reportedNs.size() >= MOST) {
                return false;
            }
        }
        reportedNs.put(source.getAddress(), nowNs);
        return true;
    }
}
