/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** To which node a session id belongs. */
class SessionIdsTest {

    private static final NodeSet NODES = NodeSet.of(NodeId.of(1), NodeId.of(2), NodeId.of(NodeId.MAX));

    private static SessionIds of(final NodeId self, final long seed) {
        final TreeMap<NodeId, String> hosts = new TreeMap<>();
        NODES.forEach(node -> hosts.put(node, "127.0.0.1"));
        final SessionIds sessions = new SessionIds(self, seed);
        try (PeerAddresses addresses = new PeerAddresses(
                hosts, self, 5405, host -> List.of(InetAddress.getByName(host)), List.copyOf(hosts.keySet()))) {
            sessions.change(addresses);
        }
        return sessions;
    }

    @Test
    void shouldKnowEachSessionOfEachPeer() {
        for (final NodeId receiver : NODES) {
            final SessionIds known = of(receiver, 1);
            int place = -1;
            for (final NodeId sender : NODES) {
                place++;
                if (sender.equals(receiver)) {
                    continue;
                }
                final SessionIds sending = of(sender, sender.unsigned());
                for (int stream = AeronSession.DATA_STREAM; stream <= AeronSession.PEER_STREAM; stream++) {
                    assertThat(known.peersOf(sending.next(stream))).containsExactly(place);
                    assertThat(known.peersOf(sending.next(stream))).containsExactly(place);
                }
            }
        }
    }

    @Test
    void shouldTakeFewSessionsForThoseOfPeers() {
        final SessionIds known = of(NodeId.of(1), 1);
        final SplittableRandom random = new SplittableRandom(7);
        int taken = 0;
        for (int i = 0; i < 100_000; i++) {
            taken += known.peersOf(random.nextInt()).length;
        }
        assertThat(taken).as("4 of 65536 in the mean").isLessThan(40);
        assertThat(known.limit()).as("of 16 peers or more").isEqualTo(128);
    }

    /** Aeron refuses the second of two equal ids, and a node with many peers then fails to start. */
    @Test
    void shouldGiveEachPublicationAnIdOfItsOwn() {
        final SessionIds sending = of(NodeId.of(1), 3);
        assertThat(IntStream.range(0, 65_536)
                        .map(i -> sending.next(AeronSession.PEER_STREAM))
                        .distinct()
                        .count())
                .isEqualTo(65_536);
    }

    @Test
    void shouldBeginElsewhereAfterARestart() {
        assertThat(of(NodeId.of(1), 3).next(1)).isNotEqualTo(of(NodeId.of(1), 4).next(1));
    }
}
