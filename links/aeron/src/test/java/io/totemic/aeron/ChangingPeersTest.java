/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.aeron.DataDestination.MultiDestination;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkPlan;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Links whose nodelist changes while they carry frames. */
@Timeout(60)
@Tag("full")
final class ChangingPeersTest {

    private static final int WINDOW = 256 * 1024;
    private static final int FRAME_BYTES = 1000;

    private int sent;

    /** Node {@code each} has the address 127.0.0.{@code each}, but the node {@code moved} has 127.0.0.77. */
    private static SortedMap<NodeId, String> addresses(final int nodes, final int moved) {
        final TreeMap<NodeId, String> addresses = new TreeMap<>();
        IntStream.rangeClosed(1, nodes)
                .forEach(id -> addresses.put(NodeId.of(id), "127.0.0." + (id == moved ? 77 : id)));
        return addresses;
    }

    /** Each node sends data, and a token to the next one. */
    private void send(final LinkBench bench, final int nodes) {
        for (int id = 1; id <= nodes; id++) {
            bench.node(id).multicastData(LinkBench.frame(sent, FRAME_BYTES), 0, FRAME_BYTES);
            bench.node(id).sendToken(NodeId.of(id % nodes + 1), LinkBench.frame(sent, 70), 0, 70);
        }
        sent++;
        bench.turn();
    }

    private void sendFor(final LinkBench bench, final int nodes, final int rounds) {
        for (int i = 0; i < rounds; i++) {
            send(bench, nodes);
            bench.turnFor(1);
        }
    }

    private void assertNothingLost(final LinkBench bench, final int nodes) {
        for (int node = 0; node < nodes; node++) {
            final int index = node;
            bench.await(() -> bench.data.get(index).size() >= sent * (nodes - 1)
                    && bench.tokens.get(index).size() >= sent);
            assertThat(bench.data.get(node)).as("data of node %d", node + 1).hasSize(sent * (nodes - 1));
            assertThat(bench.tokens.get(node)).as("tokens of node %d", node + 1).hasSize(sent);
        }
    }

    @Test
    void shouldLoseNothingWhenAPeerIsAddedAndRemoved() {
        try (LinkBench bench = new LinkBench(4, 35450, WINDOW, new MultiDestination())) {
            for (int id = 1; id <= 3; id++) {
                bench.node(id).change(LinkPlan.of(35450, addresses(3, 0)));
            }
            sendFor(bench, 3, 50);
            assertThat(bench.data.get(3))
                    .as("data of the node that was removed")
                    .isEmpty();
            assertThat(bench.node(1).sendToken(NodeId.of(4), LinkBench.frame(0, 70), 0, 70))
                    .isFalse();

            for (int id = 1; id <= 3; id++) {
                bench.node(id).change(LinkPlan.of(35450, addresses(4, 0)));
            }
            sendFor(bench, 3, 300);
            bench.data.get(3).clear();
            sendFor(bench, 3, 50);

            assertNothingLost(bench, 3);
            bench.await(() -> bench.data.get(3).size() == 3 * 50);
            bench.node(4).sendToken(NodeId.of(1), LinkBench.frame(-4, 70), 0, 70);
            bench.await(() -> bench.tokens.get(0).contains(-4));
        }
    }

    /** All nodes change at about the same time, but not at the same. */
    @Test
    void shouldLoseNothingWhenANodeMoves() {
        try (LinkBench bench = new LinkBench(3, 35451, WINDOW, new MultiDestination())) {
            sendFor(bench, 3, 50);
            for (final int id : new int[] {1, 2, 3}) {
                bench.node(id).change(LinkPlan.of(35451, addresses(3, 2)));
                sendFor(bench, 3, 50);
            }
            sendFor(bench, 3, 300);

            assertNothingLost(bench, 3);
            assertThat(bench.node(2).port().own().getAddress().getHostAddress()).isEqualTo("127.0.0.77");
            assertThat(bench.node(1).counters().get(LinkCounters.Counter.DROPPED_NOT_CONNECTED))
                    .isZero();
        }
    }

    /** Regression: the node waited for the port that it held itself, for as long as its peers sent there. */
    @Test
    void shouldListenAtItsFormerAddressWhenANodeMovesBack() {
        try (LinkBench bench = new LinkBench(3, 35453, WINDOW, new MultiDestination())) {
            for (final int moved : new int[] {2, 0, 2, 0}) {
                for (int id = 1; id <= 3; id++) {
                    bench.node(id).change(LinkPlan.of(35453, addresses(3, moved)));
                }
                bench.turnFor(20);
                sendFor(bench, 3, 50);

                assertThat(bench.node(2).port().own().getAddress().getHostAddress())
                        .isEqualTo(addresses(3, moved).get(NodeId.of(2)));
                assertNothingLost(bench, 3);
            }
        }
    }

    @Test
    void shouldGiveUpAnAddressAtWhichNothingArrives() throws IOException {
        final InetSocketAddress old = new InetSocketAddress(InetAddress.getLoopbackAddress(), 35452);
        final ByteBuffer buffer = ByteBuffer.allocateDirect(100);
        try (SocketWatch watch = new SocketWatch();
                LinkSocket socket = new LinkSocket(
                        LinkBench.settings(1, 2, 35452, WINDOW, new MultiDestination(), Optional.empty()),
                        SegmentationOffload.NONE,
                        new LinkCounters(),
                        watch);
                DatagramSocket peer = new DatagramSocket()) {
            assertThat(socket.open(old, 0)).isTrue();
            assertThat(socket.open(new InetSocketAddress("127.0.0.77", 35452), 0))
                    .isTrue();
            peer.send(new DatagramPacket(new byte[7], 7, old));
            assertThat(socket.receive(buffer)).isNotNull();

            socket.tend(LinkSocket.FORMER_KEPT_NS);
            assertThat(isFree(old)).as("a peer has just used it").isFalse();

            socket.tend(2 * LinkSocket.FORMER_KEPT_NS);
            assertThat(isFree(old)).isTrue();
        }
    }

    private static boolean isFree(final InetSocketAddress address) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(address)) {
            return socket.isBound();
        } catch (final BindException taken) {
            return false;
        }
    }
}
