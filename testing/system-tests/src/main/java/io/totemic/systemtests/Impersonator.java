/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.aeron.AeronLinkSettings;
import io.totemic.aeron.AeronLinks;
import io.totemic.aeron.DataDestination;
import io.totemic.protocol.NodeId;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.totem.link.LinkPlan;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Links to one node in the name of a peer, from an address that is not the peer's. What they send gets past the checks
 * of datagrams, as far as the check of the envelope. One thread.
 */
final class Impersonator implements AutoCloseable {

    private static final int NETMTU_BYTES = 1_500;
    private static final int WINDOW_BYTES = 512 * 1024;
    private static final int OTHER_ADDRESS = 100;

    private final NodeId victim;
    private final AeronLinks links;

    /** In the name of node {@code peer}, to node {@code victim}. */
    Impersonator(final int peer, final int victim, final int port, final Path directory) {
        this.victim = NodeId.of(victim);
        links = new AeronLinks(new AeronLinkSettings(
                NodeId.of(peer),
                LinkPlan.of(
                        port,
                        new TreeMap<>(Map.of(
                                NodeId.of(peer),
                                Hosts.LOOPBACK.address(OTHER_ADDRESS + victim),
                                this.victim,
                                Hosts.LOOPBACK.address(victim)))),
                NETMTU_BYTES,
                WINDOW_BYTES,
                new DataDestination.MultiDestination(),
                Optional.of(directory)));
    }

    /** Sends it as data, as a token and as a control frame, if the window of the victim has room. */
    void send(final byte[] envelope) {
        final UnsafeBuffer buffer = new UnsafeBuffer(envelope);
        links.multicastData(buffer, 0, envelope.length);
        links.sendToken(victim, buffer, 0, envelope.length);
        links.sendControl(victim, buffer, 0, envelope.length);
        links.drive();
    }

    @Override
    public void close() {
        links.close();
    }
}
