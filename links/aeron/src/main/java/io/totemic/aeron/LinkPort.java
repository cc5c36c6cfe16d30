/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.PortTakenException;
import io.totemic.totem.link.core.PathSearch;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The layer between Aeron's logs and the network: one socket, the addresses of the peers, and how long datagrams to
 * them may be. Aeron knows none of these: its channels name this port, and the session of a stream tells where its
 * frames go.
 *
 * <p>Exists as long as the link, however often Aeron is restarted. Called only by the loop.
 */
final class LinkPort implements AutoCloseable {

    /** Destination of frames for all peers. */
    static final int EVERYONE = -1;

    private static final Logger LOG = LoggerFactory.getLogger("totemic.TOTEM");
    private static final int UNROUTED = -2;
    private static final int IPV4_AND_UDP_HEADER_BYTES = 28;
    private static final int IPV6_AND_UDP_HEADER_BYTES = 48;
    private static final long FIRST_LOOKUPS_MS = TimeUnit.SECONDS.toMillis(2);
    private static final long OPEN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * After this many consecutive batches that the kernel refused, although it accepted their datagrams one by one, no
     * more batches are sent: the cause is not a missing route.
     */
    private static final int REFUSED_ROWS_LIMIT = 16;

    private final AeronLinkSettings settings;
    private final LinkHost host;
    private final LinkCounters counters;
    private final PeerAddresses addresses;
    private final LinkSocket socket;
    private final SessionIds sessionIds;
    private final Int2IntHashMap routes = new Int2IntHashMap(UNROUTED);
    private final Strangers strangers = new Strangers();
    private final InetSocketAddress group;
    private final InetSocketAddress groupControl;
    private PeerPaths paths;
    private int segmentsAtOnce;
    private int refusedRows;
    private boolean isTakenReported;
    private Consumer<LastWill> heir = will -> {};
    private Consumer<LinkState> stateListener = state -> {};
    private LinkState reported;
    private long nextOpenNs = System.nanoTime();

    /**
     * Opens the port, or starts to wait for this node's address.
     *
     * @throws PortTakenException if another process has the port
     */
    LinkPort(
            final AeronLinkSettings settings,
            final LinkHost host,
            final LinkCounters counters,
            final SocketWatch watch) {
        this.settings = settings;
        this.host = host;
        this.counters = counters;
        this.segmentsAtOnce = host.offload().mostSegments();
        final boolean hasGroup = settings.dataDestination() instanceof DataDestination.Multicast;
        this.group = hasGroup ? ((DataDestination.Multicast) settings.dataDestination()).dataAddress() : null;
        this.groupControl = hasGroup ? ((DataDestination.Multicast) settings.dataDestination()).controlAddress() : null;
        this.sessionIds = new SessionIds(settings.self(), System.nanoTime());
        this.socket = new LinkSocket(settings, host.offload(), counters, watch);
        this.addresses = new PeerAddresses(settings.addresses(), settings.self(), settings.port(), host.names());
        sessionIds.change(addresses);
        try {
            addresses.awaitFirst(FIRST_LOOKUPS_MS);
            open(System.nanoTime());
        } catch (final RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    /**
     * Replaces the nodelist, which must contain this node. If this node has another address, the port is opened there
     * as soon as possible, and kept at the old one until then.
     */
    void change(final SortedMap<NodeId, String> newAddresses) {
        addresses.change(newAddresses);
        sessionIds.change(addresses);
        if (paths != null) {
            paths.change();
        }
        nextOpenNs = System.nanoTime();
    }

    /** Where frames are received; null while the port is not open. */
    InetSocketAddress own() {
        return socket.own();
    }

    PeerAddresses addresses() {
        return addresses;
    }

    SessionIds sessionIds() {
        return sessionIds;
    }

    Strangers strangers() {
        return strangers;
    }

    LinkCounters counters() {
        return counters;
    }

    /** A session id for a new publication whose frames go to the node with this number, or to {@link #EVERYONE}. */
    int newSession(final int streamId, final int node) {
        final int session = sessionIds.next(streamId);
        routes.put(session, node);
        return session;
    }

    /** Maximum length of a datagram at the moment, in bytes without the headers of IP and UDP. */
    int datagramBytes() {
        return paths == null ? PathSearch.SAFE_BYTES : paths.usableBytes();
    }

    /** Forgets the sessions of an Aeron instance that has ended. */
    void forgetSessions() {
        routes.clear();
    }

    /** Called regularly: sends path probes, or tries to open the port. */
    void tend(final long nowNs) {
        if (socket.isOpen()) {
            paths.tick(nowNs);
            socket.tend(nowNs);
        }
        if (nowNs - nextOpenNs >= 0) {
            nextOpenNs = nowNs + OPEN_INTERVAL_NS;
            openWhenFree(nowNs);
            report();
        }
    }

    void onState(final Consumer<LinkState> listener) {
        stateListener = listener;
        reported = null;
        report();
    }

    private void report() {
        final LinkState state = new LinkState(addresses.resolved(), problem());
        if (!state.equals(reported)) {
            reported = state;
            stateListener.accept(state);
        }
    }

    private String problem() {
        final InetSocketAddress wanted = addresses.own();
        if (socket.isOpen()) {
            return "";
        }
        if (wanted == null) {
            return "the name of this node cannot be resolved";
        }
        return "UDP port " + wanted.getPort() + " of " + wanted.getAddress().getHostAddress()
                + (isTakenReported ? " is used by another process" : " is not open: this host lacks that address");
    }

    /** The node is already running, so it goes on waiting even if the port is taken. */
    private void openWhenFree(final long nowNs) {
        try {
            open(nowNs);
        } catch (final PortTakenException taken) {
            if (!isTakenReported) {
                isTakenReported = true;
                LOG.error("{}; the node waits for it", taken.getMessage());
            }
        }
    }

    private void open(final long nowNs) {
        final InetSocketAddress own = addresses.own();
        if (own != null && !own.equals(socket.own()) && socket.open(own, nowNs)) {
            isTakenReported = false;
            paths = paths(own.getAddress());
            LOG.info("Listening at {}, UDP port {}", own.getAddress().getHostAddress(), own.getPort());
        }
    }

    private PeerPaths paths(final InetAddress own) {
        final int headerBytes = own instanceof Inet6Address ? IPV6_AND_UDP_HEADER_BYTES : IPV4_AND_UDP_HEADER_BYTES;
        final int packetBytes = Math.min(host.interfaceMtuBytes().applyAsInt(own), settings.netmtuBytes());
        return new PeerPaths(
                addresses, socket, Math.min(packetBytes - headerBytes, settings.aeronMtuBytes()), headerBytes);
    }

    InetSocketAddress receive(final ByteBuffer buffer) {
        return socket.receive(buffer);
    }

    void onLastWill(final Consumer<LastWill> newHeir) {
        heir = newHeir;
    }

    /**
     * Handles a frame that is ours and not Aeron's: a path probe, its answer, or a last will. Returns its length in
     * bytes, 0 if it is none of these.
     *
     * @param length bytes received from the start of the frame on
     */
    int onOwnFrame(final UnsafeBuffer frame, final int length, final InetSocketAddress source, final long nowNs) {
        final LastWill will = WillDatagram.read(frame, length);
        if (will == null) {
            return paths.onProbe(frame, length, source, nowNs);
        }
        heir.accept(will);
        return WillDatagram.frameBytes();
    }

    PeerPaths paths() {
        return paths;
    }

    /**
     * Sends frames of one session to their destination, in datagrams that the paths carry. Returns the bytes that were
     * sent or never will be.
     */
    int send(final ByteBuffer frames) {
        final int node = routes.get(Segments.sessionId(frames));
        if (node == UNROUTED || !socket.isOpen()) {
            return frames.remaining();
        }
        final int from = frames.position();
        final int to = frames.limit();
        int at = from;
        while (at < to) {
            frames.limit(to);
            final int end = Segments.endOfRun(frames, at, to, datagramBytes(), segmentsAtOnce);
            final int sent = sendRun(frames, at, end, node);
            if (sent < end - at) {
                break;
            }
            at = end;
        }
        frames.limit(to).position(to);
        return at - from;
    }

    /** Sends to one peer or to all. If the socket is full for one of them, all get the frames again. */
    private int sendRun(final ByteBuffer frames, final int from, final int to, final int node) {
        if (node != EVERYONE) {
            return sendRun(frames, from, to, addresses.of(node));
        }
        if (group != null) {
            return sendRun(frames, from, to, group);
        }
        int least = to - from;
        for (int peer = 0; peer < addresses.numbers(); peer++) {
            if (addresses.isPeer(peer)) {
                least = Math.min(least, sendRun(frames, from, to, addresses.of(peer)));
            }
        }
        return least;
    }

    private int sendRun(final ByteBuffer frames, final int from, final int to, final InetSocketAddress peer) {
        final int segmentBytes = datagramBytes();
        frames.limit(to).position(from);
        final boolean isWhole = to - from <= segmentBytes || Segments.frameBytes(frames, from) > segmentBytes;
        if (isWhole || segmentsAtOnce == 1) {
            final int sent = socket.send(frames, peer);
            return sent == LinkSocket.NO_WAY ? to - from : sent;
        }
        final int sent = socket.sendCut(frames, segmentBytes, peer);
        if (sent == LinkSocket.NO_WAY) {
            return to - from;
        }
        if (sent == LinkSocket.NOT_CUT) {
            return sendOneByOne(frames, from, to, peer);
        }
        refusedRows = 0;
        return sent;
    }

    private int sendOneByOne(final ByteBuffer frames, final int from, final int to, final InetSocketAddress peer) {
        int at = from;
        while (at < to) {
            frames.limit(to);
            final int end = Segments.endOfRun(frames, at, to, datagramBytes(), 1);
            frames.limit(end).position(at);
            final int sent = socket.send(frames, peer);
            if (sent == LinkSocket.NO_WAY) {
                return to - from;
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

    /** Sends a receiver's report to the sender; reports about the data of a multicast group go to the group instead. */
    int sendReport(final ByteBuffer report, final InetSocketAddress sender) {
        final int bytes = report.remaining();
        final boolean isOfGroup = groupControl != null && Segments.reportedStreamId(report) == AeronSession.DATA_STREAM;
        final int peer = sessionIds.peerOf(Segments.reportedSessionId(report));
        final InetSocketAddress receiver = peer == SessionIds.NOBODY ? sender : addresses.replacing(peer, sender);
        final int sent = socket.send(report, isOfGroup ? groupControl : receiver);
        return sent == LinkSocket.NO_WAY ? bytes : sent;
    }

    @Override
    public void close() {
        addresses.close();
        socket.close();
    }
}
