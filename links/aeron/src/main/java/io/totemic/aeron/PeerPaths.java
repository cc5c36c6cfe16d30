/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.protocol.HeaderFlyweight;
import io.totemic.totem.link.LinkStatus.Kind;
import io.totemic.totem.link.core.PathSearch;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines how long datagrams may be: as long as the narrowest path to a peer that is heard carries.
 * {@link PathSearch} finds that length for each peer.
 *
 * <p>A probe is a frame of a type that Aeron skips: length, version 0, kind (probe or answer), a number that only a
 * receiver of the probe can know, and the length of the probe. An answer consists of the header alone. A ping is a
 * probe with a fresh number, and a mark for the counters of its receiver. Called only by the loop.
 */
final class PeerPaths {

    /** Length of a probe's header, and of an answer. */
    static final int PROBE_HEADER_BYTES = 32;

    private static final Logger LOG = LoggerFactory.getLogger("totemic.TOTEM");
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long HEARD_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int LONGEST_DATAGRAM_BYTES = 65_507;
    private static final int NUMBER_OFFSET = 8;
    private static final int ASKED_OFFSET = 16;
    private static final int PING_OFFSET = 20;
    private static final byte ASK = 0;
    private static final byte ANSWER = 1;

    /** Takes the answers to pings. */
    @FunctionalInterface
    interface Answers {
        /** Returns the round trip in ns; negative if the answer does not count. */
        long onAnswer(int node, long ping, long nowNs);
    }

    /** What is known of one peer. */
    private static final class Peer {
        private final PathSearch search;
        private final long number;
        private boolean isHeard;
        private long heardNs;
        private boolean isAtItsAddress;
        private long atItsAddressNs;
        private int reportedBytes;
        private long lastPing;
        private long askedNs;

        Peer(final PathSearch search, final long number) {
            this.search = search;
            this.number = number;
        }
    }

    private final PeerAddresses addresses;
    private final LinkSocket socket;
    private final UdpLink link;
    private final Answers answers;
    private final SecureRandom random = new SecureRandom();
    private final int limitBytes;
    private final int headerBytes;
    private Peer[] peers = {};
    private final ByteBuffer probe =
            ByteBuffer.allocateDirect(LONGEST_DATAGRAM_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long nextTickNs;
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
            final Answers answers,
            final int limitBytes,
            final int headerBytes) {
        this.link = link;
        this.answers = answers;
        this.addresses = link.addresses();
        this.socket = socket;
        this.limitBytes = limitBytes / PathSearch.STEP_BYTES * PathSearch.STEP_BYTES;
        this.headerBytes = headerBytes;
        this.nextTickNs = System.nanoTime();
        change();
    }

    /** The nodelist has changed. What is known of nodes that were added or removed is forgotten. */
    void change() {
        final long nowNs = System.nanoTime();
        final Peer[] before = peers;
        peers = new Peer[addresses.numbers()];
        for (int node = 0; node < peers.length; node++) {
            peers[node] = node < before.length && addresses.isPeer(node)
                    ? before[node]
                    : new Peer(new PathSearch(limitBytes, nowNs), random.nextLong());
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

    /**
     * Sends a ping as long as the datagrams of data, so that a link that passes only short ones is noticed. Returns the
     * same as {@link LinkSocket#send}.
     */
    int ping(final int node, final long ping, final int datagramBytes) {
        final int bytes = Math.min(datagramBytes, usableBytes(node));
        peers[node].lastPing = ping;
        writeProbe(bytes, ASK, peers[node].number + ping, bytes);
        probe.put(PING_OFFSET, (byte) 1);
        final int sent = socket.send(probe, addresses.of(node));
        link.meter(node).onSent(Kind.PING, 1, sent);
        return sent;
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
            // Nothing is heard on a standby link until pings are short enough for it.
            if (!(peer.isHeard || link.isPinged()) || !addresses.isPeer(node) || addresses.of(node) == null) {
                continue;
            }
            for (final int bytes : peer.search.ask(nowNs)) {
                writeProbe(bytes, ASK, peer.number, bytes);
                peer.askedNs = nowNs;
                link.meter(node).onSent(Kind.PMTU, 1, socket.send(probe, addresses.of(node)));
            }
            tell(node, peer);
        }
        usableBytes = narrowest();
    }

    /**
     * Handles a probe or an answer at the start of a buffer. Returns its length in bytes, 0 if it is neither.
     *
     * @param length bytes received from there on
     */
    int onProbe(final UnsafeBuffer frame, final int length, final InetSocketAddress source, final long nowNs) {
        final int bytes = frame.getInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (bytes < PROBE_HEADER_BYTES || bytes > length) {
            return 0;
        }
        final long number = frame.getLong(NUMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
        final byte kind = frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET);
        if (kind != ASK && kind != ANSWER) {
            return bytes;
        }
        if (kind == ASK) {
            writeProbe(PROBE_HEADER_BYTES, ANSWER, number, bytes);
            countAnswered(source, frame.getByte(PING_OFFSET) != 0, bytes, socket.send(probe, source));
            return bytes;
        }
        final int asked = frame.getInt(ASKED_OFFSET, ByteOrder.LITTLE_ENDIAN);
        for (int node = 0; node < peers.length; node++) {
            final Peer peer = peers[node];
            final long ping = number - peer.number;
            if (ping == 0) {
                link.meter(node).onReceived(Kind.PMTU, 1, bytes);
                if (!link.isPinged() && peer.search.isSettled()) {
                    link.onRoundTrip(node, nowNs - peer.askedNs);
                }
                peer.search.onAnswer(asked, nowNs);
                usableBytes = narrowest();
            } else if (ping > 0 && ping <= peer.lastPing) {
                link.meter(node).onReceived(Kind.PONG, 1, bytes);
                final long roundTripNs = answers.onAnswer(node, ping, nowNs);
                if (roundTripNs >= 0) {
                    link.onRoundTrip(node, roundTripNs);
                    onHeard(node, source, nowNs);
                }
            }
        }
        return bytes;
    }

    private void countAnswered(final InetSocketAddress source, final boolean isPing, final int bytes, final int sent) {
        for (int node = 0; node < peers.length; node++) {
            if (source.equals(addresses.of(node))) {
                link.meter(node).onReceived(isPing ? Kind.PING : Kind.PMTU, 1, bytes);
                link.meter(node).onSent(isPing ? Kind.PONG : Kind.PMTU, 1, sent);
            }
        }
    }

    private void writeProbe(final int bytes, final byte kind, final long number, final int asked) {
        probe.clear().limit(bytes);
        probe.putInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, bytes);
        probe.put(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
        probe.put(HeaderFlyweight.FLAGS_FIELD_OFFSET, kind);
        probe.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT);
        probe.putLong(NUMBER_OFFSET, number);
        probe.putInt(ASKED_OFFSET, asked);
        probe.put(PING_OFFSET, (byte) 0);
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
        if (!peer.search.isSettled() || bytes == peer.reportedBytes) {
            return;
        }
        if (bytes < limitBytes) {
            LOG.warn(
                    "Packets of more than {} bytes do not reach node {} ({}), though this host sends up to {}: using"
                            + " shorter ones. Set the same MTU on all hosts, or netmtu: {}",
                    bytes + headerBytes,
                    addresses.node(node),
                    addresses.of(node).getAddress().getHostAddress(),
                    limitBytes + headerBytes,
                    bytes + headerBytes);
        } else if (peer.reportedBytes > 0) {
            LOG.info("Packets of {} bytes reach node {} again", bytes + headerBytes, addresses.node(node));
        }
        peer.reportedBytes = bytes;
    }
}
