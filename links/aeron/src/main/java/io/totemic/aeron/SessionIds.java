/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.protocol.NodeId;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Aeron session ids that identify the sender. The upper half is derived from node and stream. The lower half counts
 * the publications from a random start, because Aeron takes a repeated id for the same session. So sessions that belong
 * to no node of the nodelist cost no memory. Anyone who knows the node ids can forge such an id; the frames are then
 * dropped because of their envelope.
 */
final class SessionIds {

    private static final int SPREAD = 0x9E37_79B1;
    private static final int HALF_BITS = 16;

    /** No peer. */
    static final int NOBODY = -1;

    /** Sessions of a stream that each peer may have: a node that is restarted repeatedly has several for a second. */
    private static final int SESSIONS_FOR_EACH_PEER = 8;

    /** Nodes may be added while Aeron runs, whose limit is fixed. */
    private static final int PEERS_AT_LEAST = 16;

    private static final int[] NO_PEERS = {};

    private final NodeId self;
    private final Int2ObjectHashMap<int[]> peerTags = new Int2ObjectHashMap<>();
    private int publications;

    /** The session ids of node {@code self}, which has no peers yet. */
    SessionIds(final NodeId self, final long seed) {
        this.self = self;
        publications = new SplittableRandom(seed).nextInt();
    }

    /** Replaces the peers, by the numbers that they have in {@code addresses}. */
    void change(final PeerAddresses addresses) {
        peerTags.clear();
        for (int number = 0; number < addresses.numbers(); number++) {
            if (addresses.isPeer(number)) {
                for (int stream = AeronSession.DATA_STREAM; stream <= AeronSession.PEER_STREAM; stream++) {
                    final int tag = tag(addresses.node(number), stream);
                    peerTags.put(
                            tag,
                            IntStream.concat(IntStream.of(peersOf(tag << HALF_BITS)), IntStream.of(number))
                                    .toArray());
                }
            }
        }
    }

    /** A session id for a new publication of this node. */
    int next(final int streamId) {
        return tag(self, streamId) << HALF_BITS | Math.floorMod(publications++, 1 << HALF_BITS);
    }

    /** Numbers of the peers that the session can belong to. Node ids that are far apart can share an upper half. */
    int[] peersOf(final int sessionId) {
        return peerTags.getOrDefault(sessionId >>> HALF_BITS, NO_PEERS);
    }

    /** Whether the session can belong to this node; a multicast group also returns a node's own frames. */
    boolean isOwn(final int sessionId) {
        return sessionId >>> HALF_BITS == tag(self, AeronSession.DATA_STREAM);
    }

    /** Maximum number of simultaneous sessions of one stream. */
    int limit() {
        return SESSIONS_FOR_EACH_PEER * Math.max(PEERS_AT_LEAST, peerTags.size() / AeronSession.PEER_STREAM);
    }

    private static int tag(final NodeId node, final int streamId) {
        return (node.value() * SPREAD + streamId * (SPREAD >>> 7)) >>> HALF_BITS;
    }
}
