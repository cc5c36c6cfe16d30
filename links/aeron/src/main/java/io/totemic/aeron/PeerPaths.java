/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.protocol.crypto.PingProof;
import io.totemic.totem.link.LinkStatus.Kind;
import io.totemic.totem.link.core.LinkHealth;
import io.totemic.totem.link.core.PathSearch;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;

/**
 * Determines how long datagrams may be: as long as the narrowest path to a peer that is heard carries.
 * {@link PathSearch} finds that length for each peer.
 *
 * <p>Also sends the pings of this link, and checks who answers them. Called only by the loop.
 */
final class PeerPaths {

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long HEARD_NS = TimeUnit.SECONDS.toNanos(3);

    /** So many pings may be answered before a path probe is, without a report of a path that is too narrow. */
    private static final int IMPASSABLE_PINGS = 20;

    /** What is known of one peer. */
    private static final class Peer {
        private final SentPings pings = new SentPings();
        private final long number;
        private PathSearch search;
        private boolean isHeard;
        private long heardNs;
        private boolean isAtItsAddress;
        private long atItsAddressNs;
        private int reportedBytes;
        private int impassablePings;

        /** The most that was sent at once since the last answer to a ping. */
        private int unconfirmedBytes;

        Peer(final PathSearch search, final long number) {
            this.search = search;
            this.number = number;
        }
    }

    private final PeerAddresses addresses;
    private final LinkSocket socket;
    private final UdpLink link;
    private final LinkMonitor monitor;
    private final ProbeFrames frames;
    private final int headerBytes;
    private int limitBytes;
    private Peer[] peers = {};
    private long nextTickNs;
    private long blameFromNs;
    private int usableBytes;

    /**
     * The paths to all nodes, by their numbers.
     *
     * @param limitBytes longest datagram that this host sends in one piece, without the {@code headerBytes} of IP and
     *     UDP
     */
    PeerPaths(
            final UdpLink link,
            final LinkSocket socket,
            final LinkMonitor monitor,
            final int limitBytes,
            final int headerBytes) {
        this.link = link;
        this.monitor = monitor;
        this.frames = monitor.frames();
        this.addresses = link.addresses();
        this.socket = socket;
        this.limitBytes = rounded(limitBytes);
        this.headerBytes = headerBytes;
        this.nextTickNs = System.nanoTime();
        this.blameFromNs = nextTickNs;
        change();
    }

    private static int rounded(final int bytes) {
        return Math.max(1, bytes / PathSearch.STEP_BYTES) * PathSearch.STEP_BYTES;
    }

    int headerBytes() {
        return headerBytes;
    }

    /** Sets the longest datagram that this host sends. If that is a change, searches again and returns true. */
    boolean limitTo(final int bytes) {
        if (rounded(bytes) == limitBytes) {
            return false;
        }
        limitBytes = rounded(bytes);
        for (final Peer peer : peers) {
            peer.search = new PathSearch(limitBytes, System.nanoTime());
            peer.reportedBytes = 0;
        }
        usableBytes = narrowest();
        return true;
    }

    /** The nodelist has changed. What is known of nodes that were added or removed is forgotten. */
    void change() {
        final long nowNs = System.nanoTime();
        final Peer[] before = peers;
        peers = new Peer[addresses.numbers()];
        for (int node = 0; node < peers.length; node++) {
            peers[node] = node < before.length && addresses.isPeer(node)
                    ? before[node]
                    : new Peer(new PathSearch(limitBytes, nowNs), frames.draw());
        }
        usableBytes = narrowest();
    }

    /** Maximum length of a datagram at the moment, without the headers of IP and UDP. */
    int usableBytes() {
        return usableBytes;
    }

    /** The same for one peer. */
    int usableBytes(final int node) {
        return peers[node].search.usableBytes();
    }

    boolean isHeard(final int node) {
        return peers[node].isHeard;
    }

    /** Whether the peer has recently proved that it is at the other end. */
    boolean isProven(final int node, final long nowNs) {
        return peers[node].pings.isProven(nowNs);
    }

    /** Why the answers to pings do not count; empty if they do, or if there are none. */
    String problem(final int node, final long nowNs) {
        return peers[node].pings.problem(nowNs);
    }

    /**
     * Sends the ping that {@link LinkHealth} has given this number. It is short unless longer datagrams have just been
     * sent, so that a link which stops passing those is left at once. Returns the same as {@link LinkSocket#send}.
     */
    int ping(final int node, final long label, final long nowNs) {
        final Peer peer = peers[node];
        final long nonce = frames.draw();
        final long number = peer.number + peer.pings.add(nonce, label, nowNs);
        final int usedBytes = link.isPinged() && peer.isHeard ? Math.min(peer.unconfirmedBytes, usableBytes(node)) : 0;
        final int sent = socket.send(
                frames.ping(Math.max(ProbeFrames.PING_BYTES, usedBytes), number, nonce), addresses.of(node));
        link.meter(node).onSent(Kind.PING, 1, sent);
        return sent;
    }

    /** So many bytes of a stream were sent to the peer at once. */
    void onSent(final int node, final int bytes) {
        final Peer peer = peers[node];
        peer.search.onSent(bytes);
        peer.unconfirmedBytes = Math.max(peer.unconfirmedBytes, bytes);
    }

    /**
     * A frame arrived from a peer. If its source is not the address that this node sends to, the peer may have moved,
     * and its name is looked up again.
     */
    void onHeard(final int node, final InetSocketAddress source, final long nowNs) {
        final Peer peer = peers[node];
        peer.heardNs = nowNs;
        if (addresses.onSource(node, source)) {
            peer.atItsAddressNs = nowNs;
            if (!peer.isAtItsAddress) {
                peer.isAtItsAddress = true;
                addresses.isHeard(node, true);
            }
        }
        if (!peer.isHeard) {
            peer.isHeard = true;
            peer.search.onReturn(nowNs);
            usableBytes = narrowest();
            nextTickNs = nowNs;
        }
    }

    /** Sends the probes that are due. */
    void tick(final long nowNs) {
        if (nowNs - nextTickNs < 0) {
            return;
        }
        nextTickNs = nowNs + TICK_NS;
        for (int node = 0; node < peers.length; node++) {
            final Peer peer = peers[node];
            if (peer.isAtItsAddress && nowNs - peer.atItsAddressNs > HEARD_NS) {
                peer.isAtItsAddress = false;
                addresses.isHeard(node, false);
            }
            peer.isHeard &= nowNs - peer.heardNs <= HEARD_NS;
            if (!addresses.isPeer(node) || addresses.of(node) == null) {
                continue;
            }
            if (!link.isPinged() && peer.pings.isDueOnSingleLink(peer.isHeard, nowNs)) {
                ping(node, LinkHealth.NO_PING, nowNs);
            }
            if (!peer.isHeard) {
                continue;
            }
            for (final int bytes : peer.search.ask(nowNs)) {
                final int sent = socket.send(frames.probe(bytes, peer.number), addresses.of(node));
                link.meter(node).onSent(Kind.PMTU, 1, sent);
                if (sent == LinkSocket.NO_WAY) {
                    // This host has refused the probe, perhaps for an MTU that the link does not know of yet.
                    blameFromNs = nowNs + 2 * InterfaceWatch.INTERVAL_MAX_NS;
                }
            }
            if (nowNs - blameFromNs >= 0) {
                tell(node, peer);
            }
        }
        usableBytes = narrowest();
    }

    /**
     * Handles a probe or an answer at the start of a buffer. Returns its length in bytes, 0 if it is neither.
     *
     * @param length bytes received from there on
     */
    int onProbe(final UnsafeBuffer frame, final int length, final InetSocketAddress source, final long nowNs) {
        final int bytes = ProbeFrames.bytes(frame);
        if (bytes < ProbeFrames.HEADER_BYTES || bytes > length) {
            return 0;
        }
        if (ProbeFrames.isProbe(frame) && frames.isIdentified()) {
            countAnswered(source, ProbeFrames.hasProof(frame), bytes, socket.send(frames.answer(frame), source));
        } else if (ProbeFrames.isAnswer(frame)) {
            for (int node = 0; node < peers.length; node++) {
                final long ping = ProbeFrames.number(frame) - peers[node].number;
                if (ping == 0) {
                    onProbeAnswered(node, frame, nowNs);
                } else if (peers[node].pings.isOpen(ping)) {
                    onPingAnswered(node, ping, frame, source, nowNs);
                }
            }
        }
        return bytes;
    }

    private void onProbeAnswered(final int node, final UnsafeBuffer answer, final long nowNs) {
        final Peer peer = peers[node];
        link.meter(node).onReceived(Kind.PMTU, 1, ProbeFrames.bytes(answer));
        peer.search.onAnswer(ProbeFrames.askedBytes(answer), nowNs);
        usableBytes = narrowest();
    }

    private void onPingAnswered(
            final int node,
            final long ping,
            final UnsafeBuffer answer,
            final InetSocketAddress source,
            final long nowNs) {
        final Peer peer = peers[node];
        link.meter(node).onReceived(Kind.PONG, 1, ProbeFrames.bytes(answer));
        if (!isOfPeer(node, ping, answer, nowNs)) {
            return;
        }
        if (peer.pings.onProven(ping, nowNs) && !peer.search.isPassable()) {
            peer.search.onReturn(nowNs);
        }
        onHeard(node, source, nowNs);
        peer.unconfirmedBytes = 0;
        peer.impassablePings = peer.search.isPassable() ? 0 : peer.impassablePings + 1;
        if (!link.isPinged()) {
            link.onRoundTrip(node, peer.pings.roundTripNs(ping, nowNs), nowNs);
        } else if (peer.search.isPassable()) {
            final long roundTripNs = monitor.choice(node).onAnswer(link.number(), peer.pings.label(ping), nowNs);
            if (roundTripNs >= 0) {
                link.onRoundTrip(node, roundTripNs, nowNs);
            }
        } else if (peer.impassablePings > IMPASSABLE_PINGS) {
            peer.pings.onRefused("it passes pings, but no packet long enough for data; check its MTU", nowNs);
        }
    }

    private boolean isOfPeer(final int node, final long ping, final UnsafeBuffer answer, final long nowNs) {
        final SentPings pings = peers[node].pings;
        if (!ProbeFrames.hasProof(answer)) {
            pings.onRefused(
                    "the node that answers there cannot prove who it is, as before release 0.4; upgrade it, or check"
                            + " ring" + link.number() + "_addr",
                    nowNs);
            return false;
        }
        final PingProof.Verdict verdict = frames.judge(answer, addresses.node(node), pings.nonce(ping));
        switch (verdict) {
            case PROVEN -> {}
            case OTHER_CLUSTER -> refuse(node, "a node of another cluster", nowNs);
            case OTHER_NODE -> refuse(node, "node " + Integer.toUnsignedString(ProbeFrames.sender(answer)), nowNs);
            case OTHER_KEY ->
                pings.onRefused(
                        "the node that answers there has another key; check its key and ring" + link.number() + "_addr",
                        nowNs);
        }
        return verdict == PingProof.Verdict.PROVEN;
    }

    private void refuse(final int node, final String stranger, final long nowNs) {
        peers[node].pings.onRefused(stranger + " answers at that address; check ring" + link.number() + "_addr", nowNs);
    }

    private void countAnswered(final InetSocketAddress source, final boolean isPing, final int bytes, final int sent) {
        for (int node = 0; node < peers.length; node++) {
            if (source.equals(addresses.of(node))) {
                link.meter(node).onReceived(isPing ? Kind.PING : Kind.PMTU, 1, bytes);
                link.meter(node).onSent(isPing ? Kind.PONG : Kind.PMTU, 1, sent);
            }
        }
    }

    private int narrowest() {
        int bytes = limitBytes;
        boolean isAnyHeard = false;
        for (final Peer peer : peers) {
            if (peer.isHeard) {
                isAnyHeard = true;
                bytes = Math.min(bytes, peer.search.usableBytes());
            }
        }
        return isAnyHeard ? bytes : Math.min(bytes, PathSearch.SAFE_BYTES);
    }

    private void tell(final int node, final Peer peer) {
        final int bytes = peer.search.usableBytes();
        if (!peer.search.isCertain() || bytes == peer.reportedBytes) {
            return;
        }
        if (bytes < limitBytes) {
            LOG.warn(
                    "Packets of more than {} bytes do not reach node {} ({}) on link {}, though this host sends up to"
                            + " {}: using shorter ones. Set the same MTU on all interfaces and switches of the link",
                    bytes + headerBytes,
                    addresses.node(node),
                    Shown.address(addresses.of(node).getAddress()),
                    link.number(),
                    limitBytes + headerBytes);
        } else if (peer.reportedBytes > 0) {
            LOG.info(
                    "Packets of {} bytes reach node {} on link {} again",
                    bytes + headerBytes,
                    addresses.node(node),
                    link.number());
        }
        peer.reportedBytes = bytes;
    }
}
