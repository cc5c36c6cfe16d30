/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.aeron.LinkCounters.Counter;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Two nodes with a path between them that silently drops long datagrams, as a tunnel or a switch does. */
@Timeout(60)
@EnabledOnOs(OS.LINUX) // needs several loopback addresses
final class PeerPathsTest {

    private static final int PORT = 35441;
    private static final int FRAME_BYTES = 20_000;

    /** Each node knows the other by an address of this path, which forwards datagrams that are not too long. */
    private static final class NarrowPath implements AutoCloseable {
        private final List<DatagramChannel> sockets = new ArrayList<>();
        private final ByteBuffer datagram = ByteBuffer.allocateDirect(65_536);
        private int carriedBytes;
        private int longestBytes;

        NarrowPath(final int carriedBytes) throws IOException {
            this.carriedBytes = carriedBytes;
            // 127.0.0.12 is node 2 as node 1 sees it, 127.0.0.21 node 1 as node 2 sees it.
            for (final String address : List.of("127.0.0.12", "127.0.0.21")) {
                final DatagramChannel socket = DatagramChannel.open();
                socket.configureBlocking(false);
                sockets.add(socket.bind(new InetSocketAddress(address, PORT)));
            }
        }

        void pass() {
            try {
                while (pass(0, "127.0.0.2") || pass(1, "127.0.0.1")) {
                    // until both are empty
                }
            } catch (final IOException failure) {
                throw new AssertionError(failure);
            }
        }

        private boolean pass(final int from, final String to) throws IOException {
            datagram.clear();
            if (sockets.get(from).receive(datagram) == null) {
                return false;
            }
            datagram.flip();
            if (datagram.remaining() <= carriedBytes) {
                longestBytes = Math.max(longestBytes, datagram.remaining());
                sockets.get(1 - from).send(datagram, new InetSocketAddress(to, PORT));
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            for (final DatagramChannel socket : sockets) {
                socket.close();
            }
        }
    }

    private static AeronLinks link(final int self, final LinkHost host) {
        final TreeMap<NodeId, String> addresses = new TreeMap<>();
        addresses.put(new NodeId(1), self == 1 ? "127.0.0.1" : "127.0.0.21");
        addresses.put(new NodeId(2), self == 2 ? "127.0.0.2" : "127.0.0.12");
        return new AeronLinks(
                new AeronLinkSettings(
                        new NodeId(self),
                        LinkPlan.of(PORT, addresses),
                        29_620,
                        1024 * 1024,
                        new DataDestination.MultiDestination(),
                        Optional.empty()),
                LinkHosts.withInterfaceMtuBytes(host, 9000));
    }

    private static void shouldDeliverOver(final int carriedBytes, final LinkHost host, final int expectedBytes)
            throws IOException {
        try (NarrowPath path = new NarrowPath(carriedBytes);
                AeronLinks first = link(1, host);
                AeronLinks second = link(2, host)) {
            final List<Integer> received = new ArrayList<>();
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_BYTES]);
            final long limitNs = System.nanoTime() + 20_000_000_000L;
            int sent = 0;
            while (received.size() < 20 || first.port().datagramBytes() != expectedBytes) {
                assertThat(System.nanoTime() - limitNs).as("deadline").isNegative();
                if (received.size() == sent && first.session().isConnectedTo(1)) {
                    frame.putInt(0, ++sent);
                    first.multicastData(frame, 0, FRAME_BYTES);
                }
                first.drive();
                path.pass();
                second.drive();
                second.pollData(
                        (buffer, offset, length) -> {
                            assertThat(length).isEqualTo(FRAME_BYTES);
                            return received.add(buffer.getInt(offset));
                        },
                        10);
                path.pass();
            }
            assertThat(received).as("nothing was lost, from the first frame on").hasSize(sent);
            assertThat(path.longestBytes).isBetween(expectedBytes, carriedBytes);
            assertThat(first.counters().get(Counter.AERON_ERRORS)).isZero();
        }
    }

    @Test
    void shouldSendNothingThatIsTooLongForThePath() throws IOException {
        shouldDeliverOver(1372, LinkHost.system(), 1344);
    }

    @Test
    void shouldSendNothingThatIsTooLongForThePathWithoutOffload() throws IOException {
        shouldDeliverOver(1372, LinkHosts.with(LinkHost.system(), SegmentationOffload.NONE), 1344);
    }

    @Test
    void shouldUseJumboFramesWhereTheyGetThrough() throws IOException {
        shouldDeliverOver(65_507, LinkHost.system(), 8960);
    }
}
