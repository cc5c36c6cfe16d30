/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.config.LinkConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.PortTakenException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/** One link: its socket, the addresses of the peers on it, and the paths to them. Called only by the loop. */
final class UdpLink implements AutoCloseable {
    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final int IPV4_AND_UDP_HEADER_BYTES = 28;
    private static final int IPV6_AND_UDP_HEADER_BYTES = 48;

    /**
     * After this many consecutive batches that the kernel refused, although it accepted their datagrams one by one, no
     * more batches are sent: the cause is not a missing route.
     */
    private static final int REFUSED_ROWS_LIMIT = 16;

    private final AeronLinkSettings settings;
    private final LinkHost host;
    private final PeerAddresses addresses;
    private final LinkSocket socket;
    private final LinkMonitor monitor;
    private final List<PathMeter> meters = new ArrayList<>();
    private LinkConfig config;
    private boolean isPinged;
    private PeerPaths paths;
    private int segmentsAtOnce;
    private int refusedRows;
    private String refusal = "";

    /**
     * A link whose port is not open yet.
     *
     * @param numbered the nodes, by the numbers that they have on all links
     */
    UdpLink(
            final AeronLinkSettings settings,
            final LinkConfig config,
            final LinkHost host,
            final LinkSocket socket,
            final List<NodeId> numbered,
            final LinkMonitor monitor) {
        this.settings = settings;
        this.config = config;
        this.host = host;
        this.socket = socket;
        this.monitor = monitor;
        this.isPinged = settings.plan().links().isRedundant();
        this.segmentsAtOnce = host.offload().mostSegments();
        this.addresses = new PeerAddresses(
                settings.plan().addressesOn(config.number()), settings.self(), config.port(), host.names(), numbered);
    }

    /** Replaces the nodelist and the settings, except for the port. */
    void change(final LinkPlan plan, final LinkConfig newConfig) {
        config = newConfig;
        isPinged = plan.links().isRedundant();
        addresses.change(plan.addressesOn(number()));
        if (paths != null) {
            paths.change();
        }
    }

    int number() {
        return config.number();
    }

    LinkConfig config() {
        return config;
    }

    /** Whether this is one of several links. */
    boolean isPinged() {
        return isPinged;
    }

    PeerAddresses addresses() {
        return addresses;
    }

    LinkSocket socket() {
        return socket;
    }

    /** Null until the port is open. */
    PeerPaths paths() {
        return paths;
    }

    boolean isHeard(final int node) {
        return paths != null && paths.isHeard(node);
    }

    /** So many bytes of a stream were sent to the peer at once. */
    void onSent(final int node, final int bytes) {
        if (paths != null) {
            paths.onSent(node, bytes);
        }
    }

    PathMeter meter(final int node) {
        while (meters.size() <= node) {
            meters.add(new PathMeter());
        }
        return meters.get(node);
    }

    void onRoundTrip(final int node, final long roundTripNs) {
        meter(node).onRoundTrip(roundTripNs, config.pingPrecision());
    }

    /** Sends the path probes that are due. */
    void tend(final long nowNs) {
        if (socket.isOpen()) {
            paths.tick(nowNs);
            socket.tend(nowNs);
        }
    }

    /** Why the port is not open; empty if it is. */
    String problem() {
        final InetSocketAddress wanted = addresses.own();
        if (socket.isOpen()) {
            return "";
        }
        if (wanted == null) {
            return "the name of this node cannot be resolved";
        }
        return "UDP port " + wanted.getPort() + " of " + wanted.getAddress().getHostAddress()
                + (refusal.isEmpty() ? " is not open: this host lacks that address" : refusal);
    }

    /** Like {@link #open}, but goes on waiting if the port cannot be had. */
    void openWhenFree(final long nowNs) {
        try {
            open(nowNs);
        } catch (final PortTakenException taken) {
            onRefusal(" is used by another process", taken.getMessage());
        } catch (final UncheckedIOException | UnsupportedOperationException failure) {
            // As for IPv6 on a host without it. The other links must go on.
            onRefusal(" cannot be opened", "Link " + number() + " cannot be opened: " + failure.getMessage());
        }
    }

    private void onRefusal(final String newRefusal, final String message) {
        if (!refusal.equals(newRefusal)) {
            refusal = newRefusal;
            LOG.error("{}; the node waits for it", message);
        }
    }

    /**
     * Opens the port, if this host has the address.
     *
     * @throws PortTakenException if another process has the port
     */
    void open(final long nowNs) {
        final InetSocketAddress own = addresses.own();
        if (own != null && !own.equals(socket.own()) && socket.open(own, nowNs)) {
            refusal = "";
            paths = pathsFrom(own.getAddress());
            LOG.info("Listening at {}, UDP port {}", own.getAddress().getHostAddress(), own.getPort());
        }
    }

    private PeerPaths pathsFrom(final InetAddress own) {
        final int headerBytes = own instanceof Inet6Address ? IPV6_AND_UDP_HEADER_BYTES : IPV4_AND_UDP_HEADER_BYTES;
        final int packetBytes = Math.min(host.interfaceMtuBytes().applyAsInt(own), settings.netmtuBytes());
        return new PeerPaths(
                this, socket, monitor, Math.min(packetBytes - headerBytes, settings.aeronMtuBytes()), headerBytes);
    }

    /** Maximum number of datagrams that the kernel takes in one call. */
    int segmentsAtOnce() {
        return segmentsAtOnce;
    }

    /** Sends a run of frames, see {@link Segments#endOfRun}. Returns the same as {@link LinkSocket#send}. */
    int send(
            final ByteBuffer frames,
            final int from,
            final int to,
            final int segmentBytes,
            final InetSocketAddress peer) {
        frames.limit(to).position(from);
        if (to - from <= segmentBytes || Segments.frameBytes(frames, from) > segmentBytes) {
            return socket.send(frames, peer);
        }
        final int sent = segmentsAtOnce == 1 ? LinkSocket.NOT_CUT : socket.sendCut(frames, segmentBytes, peer);
        if (sent == LinkSocket.NOT_CUT) {
            return sendOneByOne(frames, from, to, segmentBytes, peer);
        }
        if (sent != LinkSocket.NO_WAY) {
            refusedRows = 0;
        }
        return sent;
    }

    private int sendOneByOne(
            final ByteBuffer frames,
            final int from,
            final int to,
            final int segmentBytes,
            final InetSocketAddress peer) {
        int at = from;
        while (at < to) {
            frames.limit(to);
            final int end = Segments.endOfRun(frames, at, to, segmentBytes, 1);
            frames.limit(end).position(at);
            final int sent = socket.send(frames, peer);
            if (sent == LinkSocket.NO_WAY) {
                return sent;
            }
            if (sent < end - at) {
                return 0;
            }
            at = end;
        }
        refusedRows++;
        if (refusedRows == REFUSED_ROWS_LIMIT) {
            LOG.warn("The kernel refuses segmentation offload on this link; datagrams are sent one by one from now on");
            segmentsAtOnce = 1;
        }
        return to - from;
    }

    @Override
    public void close() {
        addresses.close();
        socket.close();
    }
}
