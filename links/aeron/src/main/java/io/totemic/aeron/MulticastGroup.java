/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.protocol.crypto.PingProof;
import io.totemic.totem.link.core.GroupHearing;
import io.totemic.totem.link.core.LinkHealth;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;

/**
 * Sends data to the multicast group, and finds the peers that do not receive it there, as behind a switch that snoops
 * IGMP without a querier. It pings the group, and peers answer by unicast.
 *
 * <p>Called only by the loop.
 */
final class MulticastGroup {
    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final long PROBE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ProbeFrames frames;
    private final long number;
    private final SentPings pings = new SentPings();
    private final List<GroupHearing> hearings = new ArrayList<>();
    private final InetSocketAddress address;
    private long nextProbeNs = System.nanoTime();
    private int longestSentBytes;

    MulticastGroup(final DataDestination.Multicast multicast, final ProbeFrames frames) {
        this.address = multicast.address();
        this.frames = frames;
        number = frames.draw();
        LOG.info(
                "Data goes to the multicast group {}, UDP port {}, with ttl {}",
                Shown.address(address.getAddress()),
                address.getPort(),
                multicast.ttl());
    }

    private GroupHearing hearing(final int node) {
        while (hearings.size() <= node) {
            hearings.add(new GroupHearing());
        }
        return hearings.get(node);
    }

    /** Sends a run of frames to the group. Returns the same as {@link LinkSocket#send}. */
    int send(final UdpLink link, final ByteBuffer run, final int from, final int to, final int datagramBytes) {
        longestSentBytes = Math.max(longestSentBytes, to - from);
        for (int node = 0; node < link.addresses().numbers(); node++) {
            link.onSent(node, to - from);
        }
        return link.send(run, from, to, datagramBytes, address);
    }

    /** Whether this peer is alive, but may not receive what is sent to the group. */
    boolean needsCopy(final UdpLink link, final int node) {
        return link.isHeard(node) && !hearing(node).isHearing();
    }

    /** What to tell an operator about this peer; empty if it receives the group. */
    String problem(final int node) {
        return hearing(node).isDeaf()
                ? "the node does not receive the multicast group "
                        + Shown.address(address.getAddress())
                        + ", so data is sent to it by unicast; check its firewall, IGMP snooping on the switch, and"
                        + " ttl if there is a router between the nodes"
                : "";
    }

    /** Sends a probe if one is due. It is as long as the data, because a group may pass only short packets. */
    void tick(final UdpLink link, final int datagramBytes, final long nowNs) {
        if (nowNs - nextProbeNs < 0) {
            return;
        }
        nextProbeNs = nowNs + PROBE_NS;
        for (int node = 0; node < link.addresses().numbers(); node++) {
            hearing(node).onProbe(link.isHeard(node) && link.paths().isProven(node, nowNs));
            longestSentBytes = needsCopy(link, node) ? datagramBytes : longestSentBytes;
        }
        final int bytes = Math.max(ProbeFrames.PING_BYTES, Math.min(longestSentBytes, datagramBytes));
        longestSentBytes = 0;
        final long nonce = frames.draw();
        link.socket().send(frames.ping(bytes, number + pings.add(nonce, LinkHealth.NO_PING, nowNs), nonce), address);
    }

    /** Handles a well-formed probe or answer, of which it takes only the answers to its own probes. */
    void onFrame(final UdpLink link, final DirectBuffer frame) {
        final long ping = ProbeFrames.number(frame) - number;
        if (!ProbeFrames.isAnswer(frame) || !pings.isOpen(ping)) {
            return;
        }
        final PeerAddresses addresses = link.addresses();
        for (int node = 0; node < addresses.numbers(); node++) {
            final boolean isOfPeer = addresses.isPeer(node)
                    && ProbeFrames.hasProof(frame)
                    && frames.judge(frame, addresses.node(node), pings.nonce(ping)) == PingProof.Verdict.PROVEN;
            if (isOfPeer) {
                hearing(node).onAnswer();
            }
        }
    }
}
