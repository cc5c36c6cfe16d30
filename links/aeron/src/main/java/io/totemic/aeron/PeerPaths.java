/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.protocol.HeaderFlyweight;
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
 * receiver of the probe can know, and the length of the probe. An answer consists of the header alone. Called only by
 * the loop.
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
    private static final byte ASK = 0;
    private static final byte ANSWER = 1;

    /** What is known of one peer. */
    private static final class Peer {
        private final PathSearch search;
        private final long number;
        private boolean isHeard;
        private long heardNs;
        private boolean isAtItsAddress;
        private long atItsAddressNs;
        private int reportedBytes;

        Peer(final PathSearch search, final long number) {
            this.search = search;
            this.number = number;
        }
    }

    private final PeerAddresses addresses;
    private final LinkSocket socket;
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
    PeerPaths(final PeerAddresses addresses, final LinkSocket socket, final int limitBytes, final int headerBytes) {
        this.addresses = addresses;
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
            if (!peer.isHeard) {
                continue;
            }
            if (nowNs - peer.heardNs > HEARD_NS) {
                peer.isHeard = false;
                continue;
            }
            if (addresses.of(node) == null) {
                continue;
            }
            for (final int bytes : peer.search.ask(nowNs)) {
                writeProbe(bytes, ASK, peer.number, bytes);
                socket.send(probe, addresses.of(node));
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
            socket.send(probe, source);
            return bytes;
        }
        final int asked = frame.getInt(ASKED_OFFSET, ByteOrder.LITTLE_ENDIAN);
        for (final Peer peer : peers) {
            if (peer.number == number) {
                peer.search.onAnswer(asked, nowNs);
                usableBytes = narrowest();
            }
        }
        return bytes;
    }

    private void writeProbe(final int bytes, final byte kind, final long number, final int asked) {
        probe.clear().limit(bytes);
        probe.putInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, bytes);
        probe.put(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
        probe.put(HeaderFlyweight.FLAGS_FIELD_OFFSET, kind);
        probe.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT);
        probe.putLong(NUMBER_OFFSET, number);
        probe.putInt(ASKED_OFFSET, asked);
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
