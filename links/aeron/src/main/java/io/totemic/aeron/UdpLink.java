/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.config.LinkConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.PortTakenException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.slf4j.Logger;

/** One link: its socket, the addresses of the peers on it, and the paths to them. Called only by the loop. */
final class UdpLink implements AutoCloseable {
    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final int ETHERNET_MTU_BYTES = 1500;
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
    private InterfaceWatch interfaceWatch;

    /** The interface at the last look; empty if none had this node's address. */
    private Optional<HostInterface> carrier = Optional.empty();

    private boolean isWaitReported;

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

    void onRoundTrip(final int node, final long roundTripNs, final long nowNs) {
        meter(node).onRoundTrip(roundTripNs, nowNs, config.pingPrecision());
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
        return "UDP port " + wanted.getPort() + " of " + Shown.address(wanted.getAddress())
                + (refusal.isEmpty() ? " is not open: this host lacks that address" : refusal);
    }

    /** What is wrong with this node's end of the path to a peer, or with the pair of addresses; empty if nothing. */
    String addressProblem(final int node) {
        final InetSocketAddress own = addresses.own();
        final InetSocketAddress peer = addresses.of(node);
        if (isPinged && isWaitReported) {
            return AeronLinks.NO_INTERFACE + Shown.address(own.getAddress()) + "; check " + addressKey();
        }
        if (own != null
                && peer != null
                && own.getAddress().getClass() != peer.getAddress().getClass()) {
            return "one of the two nodes has an IPv4 address, and the other an IPv6 address; check " + addressKey();
        }
        return "";
    }

    private String addressKey() {
        return "ring" + number() + "_addr";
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
     * Opens the port, if this host has the address, and follows changes of its interface.
     *
     * @throws PortTakenException if another process has the port
     */
    void open(final long nowNs) {
        if (addresses.own() == null) {
            return;
        }
        followInterface();
        final InetSocketAddress own = addresses.own();
        if (!own.equals(socket.own()) && socket.open(own, nowNs)) {
            if (carrier.isEmpty()) {
                // The address may have come since the last look.
                interfaceWatch.look();
                carrier = interfaceWatch.current();
            }
            refusal = "";
            final int headerBytes =
                    own.getAddress() instanceof Inet6Address ? IPV6_AND_UDP_HEADER_BYTES : IPV4_AND_UDP_HEADER_BYTES;
            paths = new PeerPaths(this, socket, monitor, limitBytes(carrier, headerBytes), headerBytes);
            LOG.atLevel(NodeLoggers.routine())
                    .log("Listening at {}, UDP port {}", Shown.address(own.getAddress()), own.getPort());
        }
        if (carrier.isEmpty() && !isWaitReported) {
            LOG.warn(
                    "No interface of this host has this node's address {} ({}); the node waits for it",
                    Shown.address(own.getAddress()),
                    addressKey());
        }
        isWaitReported = carrier.isEmpty();
    }

    /** Adapts addresses, socket and packets to the interface with this node's address. */
    private void followInterface() {
        final InetAddress own = addresses.own().getAddress();
        if (interfaceWatch == null || !interfaceWatch.isFor(own, addresses.ownZone())) {
            CloseHelper.quietClose(interfaceWatch);
            interfaceWatch = new InterfaceWatch(own, addresses.ownZone(), host.interfaces());
        }
        final Optional<HostInterface> now = interfaceWatch.current();
        now.ifPresent(addresses::scope);
        if (now.isPresent() && addresses.own().equals(socket.own())) {
            if (socket.isTiedToInterface()
                    && !now.map(HostInterface::index).equals(carrier.map(HostInterface::index))) {
                LOG.info(
                        "{}, the interface of link {}, is back or new; its port is opened again",
                        now.get().name(),
                        number());
                socket.close();
            } else if (paths.limitTo(limitBytes(now, paths.headerBytes()))) {
                logMtu(now.get());
            }
        }
        carrier = now;
    }

    private void logMtu(final HostInterface now) {
        if (carrier.filter(before -> before.mtuBytes() > now.mtuBytes()).isPresent()) {
            LOG.warn(
                    "The MTU of {}, this host's interface of link {}, has fallen from {} to {}: using shorter packets."
                            + " Set the same MTU on all interfaces of the link",
                    now.name(),
                    number(),
                    carrier.get().mtuBytes(),
                    now.mtuBytes());
        } else {
            LOG.info(
                    "The MTU of {}, this host's interface of link {}, is {} now", now.name(), number(), now.mtuBytes());
        }
    }

    /** The longest datagram that this host sends in one piece, without the headers of IP and UDP. */
    private int limitBytes(final Optional<HostInterface> carrier, final int headerBytes) {
        final int mtuBytes = carrier.map(HostInterface::mtuBytes).orElse(ETHERNET_MTU_BYTES);
        return Math.min(Math.min(mtuBytes, settings.netmtuBytes()) - headerBytes, settings.aeronMtuBytes());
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
        CloseHelper.quietClose(interfaceWatch);
        addresses.close();
        socket.close();
    }
}
