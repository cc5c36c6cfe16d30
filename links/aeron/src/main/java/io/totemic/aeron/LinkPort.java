/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.config.LinkConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import io.totemic.totem.link.PortTakenException;
import io.totemic.totem.link.core.LinkChoice;
import io.totemic.totem.link.core.PathSearch;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;

/**
 * The layer between Aeron's logs and the network: the links, which of them each frame takes, and how long datagrams may
 * be. Aeron knows none of these: its channels name this port, and the session of a stream tells where its frames go.
 *
 * <p>Exists as long as the link, however often Aeron is restarted. Called only by the loop.
 */
final class LinkPort implements AutoCloseable {

    /** Destination of frames for all peers. */
    static final int EVERYONE = -1;

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final int UNROUTED = -2;

    private static final long FIRST_LOOKUPS_MS = TimeUnit.SECONDS.toMillis(2);
    private static final long OPEN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A link that was removed is read for this time, because peers remove it a moment later. */
    private static final long RETIRED_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final EarlyRows earlyRows = new EarlyRows();
    private final LinkHost host;
    private final LinkCounters counters;
    private final SocketWatch watch;
    private final SessionIds sessionIds;
    private final Int2IntHashMap routes = new Int2IntHashMap(UNROUTED);
    private final Strangers strangers = new Strangers();
    private final LinkReader reader = new LinkReader();
    private final LinkMonitor monitor;
    private final BulkFrames bulk;
    private final List<UdpLink> retired = new ArrayList<>();

    /** Null if data is sent to each peer. */
    private final MulticastGroup group;

    private UdpLink[] links = {};
    private int narrowestBytes = PathSearch.SAFE_BYTES;
    private Consumer<LastWill> heir = will -> {};
    private Consumer<LinkState> stateListener = state -> {};
    private LinkState reported;
    private long nextOpenNs = System.nanoTime();
    private long nextTickNs = nextOpenNs;
    private long retiredUntilNs;
    private boolean hadOtherLinks;

    /**
     * Opens the ports, or starts to wait for this node's addresses.
     *
     * @param onFailover see {@link LinkMonitor}
     * @throws PortTakenException if another process has the port of the lowest link
     */
    LinkPort(
            final AeronLinkSettings settings,
            final LinkHost host,
            final LinkCounters counters,
            final SocketWatch watch,
            final IntConsumer onFailover) {
        this.host = host;
        this.counters = counters;
        this.bulk = new BulkFrames(counters);
        this.watch = watch;
        this.monitor = new LinkMonitor(onFailover, this::groupProblem);
        this.group = settings.dataDestination() instanceof DataDestination.Multicast multicast
                ? new MulticastGroup(multicast, monitor.frames())
                : null;
        this.sessionIds = new SessionIds(settings.self(), System.nanoTime());
        change(settings);
        try {
            for (final UdpLink link : links) {
                link.addresses().awaitFirst(FIRST_LOOKUPS_MS / links.length);
            }
            final InetSocketAddress own = addresses().own();
            // A port that is taken here means that the node runs already.
            if (links.length == 1 || (own != null && LinkSocket.isHere(own.getAddress()))) {
                links[0].open(System.nanoTime());
            }
            for (final UdpLink link : links) {
                link.openWhenFree(System.nanoTime());
            }
        } catch (final RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    /**
     * Replaces the links and the nodelist. If this node has another address, the port is opened there as soon as
     * possible, and kept at the old one until then.
     */
    void change(final AeronLinkSettings settings) {
        final LinkPlan plan = settings.plan();
        final List<NodeId> numbered = links.length == 0
                ? List.copyOf(plan.nodes().keySet())
                : addresses().numbered();
        closeRetired();
        retired.addAll(List.of(links));
        final List<UdpLink> next = new ArrayList<>();
        for (final LinkConfig config : plan.links().all()) {
            // A link may also have got another number.
            final Optional<UdpLink> kept = retired.stream()
                    .filter(link -> link.number() == config.number())
                    .findFirst()
                    .or(() -> retired.stream()
                            .filter(link -> link.config().port() == config.port()
                                    && plan.links().find(link.number()).isEmpty())
                            .findFirst());
            kept.ifPresent(link -> {
                retired.remove(link);
                link.change(plan, config);
            });
            next.add(kept.orElseGet(() -> new UdpLink(
                    settings,
                    config,
                    host,
                    new LinkSocket(settings, host.offload(), counters, watch),
                    numbered,
                    monitor)));
        }
        retired.forEach(link -> LOG.info("Link {} is removed", link.number()));
        links = next.toArray(UdpLink[]::new);
        next.addAll(retired);
        reader.change(next);
        hadOtherLinks |= next.size() > 1 && group == null;
        monitor.change(links, plan.links());
        narrowestBytes = monitor.narrowestBytes();
        sessionIds.change(addresses());
        nextOpenNs = System.nanoTime();
        retiredUntilNs = nextOpenNs + RETIRED_NS;
    }

    private void closeRetired() {
        retired.forEach(UdpLink::close);
        retired.clear();
        reader.change(List.of(links));
    }

    /** Where frames are received on the lowest link; null while its port is not open. */
    InetSocketAddress own() {
        return links[0].socket().own();
    }

    /** The nodes on the lowest link. They have the same numbers on all. */
    PeerAddresses addresses() {
        return links[0].addresses();
    }

    LinkMonitor monitor() {
        return monitor;
    }

    BulkFrames bulk() {
        return bulk;
    }

    LinkReader reader() {
        return reader;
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

    /** Number of the peer whose session comes from this address, or {@link SessionIds#NOBODY}. */
    int peerOf(final int session, final InetSocketAddress source) {
        final int[] candidates = sessionIds.peersOf(session);
        for (int i = 1; i < candidates.length; i++) {
            for (final UdpLink link : links) {
                if (source.equals(link.addresses().of(candidates[i]))) {
                    return candidates[i];
                }
            }
        }
        return candidates.length == 0 ? SessionIds.NOBODY : candidates[0];
    }

    EarlyRows earlyRows() {
        return earlyRows;
    }

    /** Maximum length of a datagram at the moment, in bytes without the headers of IP and UDP. */
    int datagramBytes() {
        return links.length == 1 && links[0].paths() != null ? links[0].paths().usableBytes() : narrowestBytes;
    }

    /** Forgets the sessions of an Aeron instance that has ended. */
    void forgetSessions() {
        earlyRows.clear();
        routes.clear();
    }

    /** Called regularly: sends pings and path probes, and tries to open ports. */
    void tend(final long nowNs) {
        reader.tend(nowNs);
        if (!retired.isEmpty() && nowNs - retiredUntilNs >= 0) {
            closeRetired();
        }
        if (nowNs - nextOpenNs >= 0) {
            nextOpenNs = nowNs + OPEN_INTERVAL_NS;
            for (final UdpLink link : links) {
                link.openWhenFree(nowNs);
            }
            report();
        }
        for (final UdpLink link : links) {
            link.tend(nowNs);
        }
        if (nowNs - nextTickNs >= 0) {
            nextTickNs = nowNs + TICK_NS;
            if (group != null) {
                group.tick(links[0], datagramBytes(), nowNs);
            }
            if (monitor.tick(nowNs)) {
                report();
            }
            narrowestBytes = monitor.narrowestBytes();
        }
    }

    void onState(final Consumer<LinkState> listener) {
        stateListener = listener;
        reported = null;
        report();
    }

    private void report() {
        final Map<InetSocketAddress, Integer> ports = new HashMap<>();
        for (final UdpLink link : links) {
            link.socket().held().forEach(port -> ports.put(port, link.number()));
        }
        final Set<String> lostNames =
                Stream.of(links).flatMap(link -> link.addresses().lostNames()).collect(Collectors.toSet());
        final LinkState state =
                new LinkState(addresses().resolved(), problem(), monitor.statuses(System.nanoTime()), ports, lostNames);
        if (!state.equals(reported)) {
            reported = state;
            stateListener.accept(state);
        }
    }

    private String groupProblem(final int peer) {
        return group == null ? "" : group.problem(peer);
    }

    private String problem() {
        return Stream.of(links).anyMatch(link -> link.socket().isOpen()) ? "" : links[0].problem();
    }

    void onLastWill(final Consumer<LastWill> newHeir) {
        heir = newHeir;
    }

    /**
     * Handles a frame that is ours and not Aeron's: a path probe, its answer, a last will or a frame of a transfer.
     * Returns its length in bytes, 0 if it is none of these.
     *
     * @param length bytes received from the start of the frame on
     */
    int onOwnFrame(final UnsafeBuffer frame, final int length, final InetSocketAddress source, final long nowNs) {
        if (BulkFrames.isBulk(frame)) {
            return bulk.take(frame, length, source);
        }
        final LastWill will = WillDatagram.read(frame, length);
        if (will == null) {
            final int bytes = reader.current().paths().onProbe(frame, length, source, nowNs);
            if (group != null && bytes > 0) {
                group.onFrame(links[0], frame);
            }
            return bytes;
        }
        heir.accept(will);
        return WillDatagram.frameBytes();
    }

    /** The last datagram has so many bytes of a stream of this peer. */
    void onHeard(final int peer, final InetSocketAddress source, final int bytes, final long nowNs) {
        final UdpLink link = reader.current();
        reader.onStream(peer);
        // A link that was removed does not know the nodes that were added with that.
        if (peer < link.addresses().numbers()) {
            link.paths().onHeard(peer, source, nowNs);
            link.meter(peer).onReceived(LinkStatus.Kind.DATA, packets(bytes), bytes);
        }
    }

    /** An estimate: the kernel cuts and joins datagrams. */
    private int packets(final int bytes) {
        return 1 + (bytes - 1) / datagramBytes();
    }

    /**
     * Sends frames of one session to their destination, in datagrams that the paths carry. Returns the bytes that were
     * sent or never will be.
     */
    int send(final ByteBuffer frames) {
        final int node = routes.get(Segments.sessionId(frames));
        if (node == UNROUTED) {
            return frames.remaining();
        }
        final int from = frames.position();
        final int to = frames.limit();
        int at = from;
        while (at < to) {
            frames.limit(to);
            final int end = Segments.endOfRun(frames, at, to, datagramBytes(), segmentsAtOnce());
            final int sent = sendRun(frames, at, end, node);
            if (sent < end - at) {
                break;
            }
            at = end;
        }
        frames.limit(to).position(to);
        return at - from;
    }

    private int segmentsAtOnce() {
        int most = 1;
        for (final UdpLink link : links) {
            most = Math.max(most, link.segmentsAtOnce());
        }
        return most;
    }

    /** Sends to one peer or to all. If the socket is full for one of them, all get the frames again. */
    private int sendRun(final ByteBuffer frames, final int from, final int to, final int node) {
        if (node != EVERYONE) {
            return sendToPeer(frames, from, to, node);
        }
        if (group != null && group.send(links[0], frames, from, to, datagramBytes()) == 0) {
            return 0;
        }
        final PeerAddresses addresses = addresses();
        int least = to - from;
        for (int peer = 0; peer < addresses.numbers(); peer++) {
            if (addresses.isPeer(peer) && (group == null || group.needsCopy(links[0], peer))) {
                least = Math.min(least, sendToPeer(frames, from, to, peer));
            }
        }
        return least;
    }

    /**
     * Sends over the chosen links. A full socket holds frames back only if its link is relied on, and no other such
     * link has taken them: a dead link must not stop the others.
     */
    private int sendToPeer(final ByteBuffer frames, final int from, final int to, final int peer) {
        final LinkChoice choice = monitor.choice(peer);
        boolean isFull = false;
        boolean isTaken = false;
        for (final UdpLink link : links) {
            if (choice.isChosen(link.number())) {
                final int sent = link.send(
                        frames, from, to, datagramBytes(), link.addresses().of(peer));
                link.onSent(peer, to - from);
                link.meter(peer).onSent(LinkStatus.Kind.DATA, packets(to - from), sent);
                if (sent == LinkSocket.NO_WAY) {
                    choice.onSendFailed(link.number(), System.nanoTime());
                } else if (links.length == 1 || choice.health(link.number()).isUp()) {
                    isFull |= sent == 0;
                    isTaken |= sent > 0;
                }
            }
        }
        return isFull && !isTaken ? 0 : to - from;
    }

    /** Sends a frame of a transfer over one link only, because nothing would sort its copies out. */
    void sendBulk(final int peer, final DirectBuffer envelope, final int offset, final int length) {
        final LinkChoice choice = monitor.choice(peer);
        for (final UdpLink link : links) {
            if (choice.isChosen(link.number())) {
                final ByteBuffer datagrams = bulk.datagramsOf(envelope, offset, length, datagramBytes());
                final int bytes = datagrams.remaining();
                final int runBytes = datagramBytes() * link.segmentsAtOnce();
                for (int at = 0; at < bytes; at += runBytes) {
                    final int end = Math.min(bytes, at + runBytes);
                    final int sent = link.send(
                            datagrams,
                            at,
                            end,
                            datagramBytes(),
                            link.addresses().of(peer));
                    link.meter(peer).onSent(LinkStatus.Kind.DATA, packets(end - at), sent);
                }
                link.onSent(peer, bytes);
                return;
            }
        }
    }

    /** Sends a receiver's report to the sender. Never by the multicast group, which the sender may not receive. */
    int sendReport(final ByteBuffer report, final InetSocketAddress sender) {
        final int bytes = report.remaining();
        final int session = Segments.reportedSessionId(report);
        final int peer = peerOf(session, sender);
        if (peer != SessionIds.NOBODY && hadOtherLinks) {
            // Aeron remembers the address at which the stream began, whose link may be dead or gone.
            final int from = report.position();
            int least = bytes;
            for (final int candidate : sessionIds.peersOf(session)) {
                least = Math.min(least, sendToPeer(report, from, from + bytes, candidate));
            }
            return least;
        }
        final InetSocketAddress receiver =
                peer == SessionIds.NOBODY ? sender : addresses().replacing(peer, sender);
        final int sent = links[0].socket().send(report, receiver);
        return sent == LinkSocket.NO_WAY ? bytes : sent;
    }

    @Override
    public void close() {
        closeRetired();
        Stream.of(links).forEach(UdpLink::close);
    }
}
