/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LastWill;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("full")
final class WillKeeperTest {

    private final LastWill will = LastWill.draw(NodeId.of(10), new Random(1)::nextLong);

    private final BlockingQueue<Boolean> kept = new LinkedBlockingQueue<>();

    private WillKeeper start(final DatagramSocket peer) {
        final WillKeeper keeper = new WillKeeper(will, kept::add);
        // As on a node that starts alone.
        keeper.start(WillKeeper.SHELLS);
        keeper.change(Collections.nCopies(2, new InetSocketAddress(peer.getLocalAddress(), peer.getLocalPort())));
        assumeThat(Path.of("/bin/bash")).exists();
        assertThat(kept.remove()).isTrue();
        return keeper;
    }

    private static DatagramSocket peer() throws IOException {
        return new DatagramSocket(0, InetAddress.getLoopbackAddress());
    }

    private static byte[] receive(final DatagramSocket peer, final int timeoutMs) throws IOException {
        final DatagramPacket packet = new DatagramPacket(new byte[1500], 1500);
        peer.setSoTimeout(timeoutMs);
        peer.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    @Test
    void shouldTellEachPeerWhenThePipeIsClosed() throws IOException {
        try (DatagramSocket peer = peer()) {
            start(peer).closePipe();

            assertThat(receive(peer, 20_000)).isEqualTo(WillDatagram.of(will));
            assertThat(receive(peer, 20_000)).isEqualTo(WillDatagram.of(will));
        }
    }

    @Test
    void shouldTellThePeersOfTheLastNodelist() throws IOException {
        final InetAddress added = InetAddress.getByAddress(new byte[] {127, 0, 0, 9});
        try (DatagramSocket peer = peer();
                DatagramSocket next = new DatagramSocket(0, added)) {
            final WillKeeper keeper = start(peer);
            keeper.change(List.of(new InetSocketAddress(added, next.getLocalPort())));
            keeper.closePipe();

            assertThat(receive(next, 20_000)).isEqualTo(WillDatagram.of(will));
            assertThatThrownBy(() -> receive(peer, 100)).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void shouldTellNobodyWhenTheNodeHasLeft() throws IOException {
        try (DatagramSocket peer = peer()) {
            final WillKeeper keeper = start(peer);
            keeper.dismiss();
            keeper.closePipe();

            assertThatThrownBy(() -> receive(peer, 1_000)).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void shouldReportThatThereIsNoShell() {
        new WillKeeper(will, kept::add).start(List.of("/absent/bash"));

        assertThat(kept).containsExactly(false);
    }

    @Test
    void shouldReplaceAHelperThatWasKilledWithoutTellingAnybody() throws Exception {
        try (DatagramSocket peer = peer()) {
            final WillKeeper keeper = start(peer);

            keeper.helper().destroyForcibly();

            assertThat(kept.take()).isFalse();
            assertThat(kept.take()).isTrue();
            assertThatThrownBy(() -> receive(peer, 100)).isInstanceOf(SocketTimeoutException.class);
            keeper.closePipe();
            assertThat(receive(peer, 20_000)).isEqualTo(WillDatagram.of(will));
        }
    }
}
