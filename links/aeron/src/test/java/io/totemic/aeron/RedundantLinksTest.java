/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.totemic.config.LinkConfig;
import io.totemic.config.LinkMode;
import io.totemic.config.LinksConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.crypto.PingProof;
import io.totemic.totem.link.LinkAddresses;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes with two links over real sockets. Each knows the other by the addresses of a relay. */
@Timeout(60)
@Tag("full")
final class RedundantLinksTest {
    private static final int PORT = 35471;
    private static final int FRAME_BYTES = 64;
    private static final int WITH_HEADER_BYTES = 96;

    /** By link and receiving node. */
    private final DatagramChannel[][] relays = new DatagramChannel[2][3];

    private final int[] carriedBytes = {65_536, 65_536};
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(65_536);
    private final List<AeronLinks> nodes = new ArrayList<>();
    private final List<Integer> received = new ArrayList<>();
    private LinkState state;
    private boolean isSplittingRows;
    private boolean isSwapping;
    private int keyOfSecond = 1;

    /** If set, it gets what node 1 sends on link 1, and returns the answer or null. */
    private UnaryOperator<ByteBuffer> stranger;

    private static String address(final int link, final int host) {
        return "127.0." + link + "." + host;
    }

    private static LinkPlan plan(final int self, final LinkMode mode, final int... links) {
        final SortedMap<NodeId, LinkAddresses> addresses = new TreeMap<>();
        for (int node = 1; node <= 2; node++) {
            final int host = node == self ? node : 10 + node;
            addresses.put(NodeId.of(node), new LinkAddresses(List.of(address(0, host), address(1, host))));
        }
        return new LinkPlan(
                new LinksConfig(
                        mode,
                        IntStream.of(links)
                                .mapToObj(link -> new LinkConfig(link, PORT + link, 1, 100, 500, 8, 2, 2000))
                                .toList()),
                addresses);
    }

    private void start(final LinkMode mode, final int... links) throws IOException {
        for (int node = 1; node <= 2; node++) {
            for (int link = 0; link < 2; link++) {
                relays[link][node] =
                        DatagramChannel.open().bind(new InetSocketAddress(address(link, 10 + node), PORT + link));
                relays[link][node].configureBlocking(false);
            }
            nodes.add(new AeronLinks(new AeronLinkSettings(
                    NodeId.of(node),
                    plan(node, mode, links),
                    1500,
                    128 * 1024,
                    new DataDestination.MultiDestination(),
                    Optional.empty())));
        }
        nodes.get(0).identify(0, keys(1, 1));
        nodes.get(1).identify(0, keys(2, keyOfSecond));
        nodes.get(0).onState(next -> state = next);
        await(() -> nodes.stream().allMatch(node -> node.session().isConnectedTo(1)));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
        Stream.of(relays).forEach(CloseHelper::closeAll);
    }

    private void await(final BooleanSupplier condition) throws IOException {
        final long limitNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - limitNs).as("deadline; %s", state).isNegative();
            for (int link = 0; link < 2; link++) {
                nodes.forEach(AeronLinks::drive);
                pass(link, 1);
                pass(link, 2);
            }
            nodes.get(1).pollData((buffer, offset, length) -> received.add(buffer.getInt(offset)), 64);
            nodes.get(1).pollTokenAndControl((buffer, offset, length) -> received.add(buffer.getInt(offset)), 64);
        }
    }

    private void pass(final int link, final int to) throws IOException {
        if (isSwapping) {
            passBackwards(link, to);
            return;
        }
        while (relays[link][to].receive(datagram.clear()) != null) {
            datagram.flip();
            if (isSplittingRows && link == 0 && datagram.remaining() == 3 * WITH_HEADER_BYTES) {
                datagram.limit(WITH_HEADER_BYTES);
            }
            if (stranger != null && link == 1 && to == 2) {
                final ByteBuffer answer = stranger.apply(datagram);
                if (answer != null) {
                    relays[1][2].send(answer, new InetSocketAddress(address(1, 1), PORT + 1));
                }
            } else if (datagram.remaining() <= carriedBytes[link]) {
                relays[link][3 - to].send(datagram, new InetSocketAddress(address(link, to), PORT + link));
            }
        }
    }

    /** Each datagram overtakes those that wait with it. The node runs between them, as it would on a slow path. */
    private void passBackwards(final int link, final int to) throws IOException {
        final List<ByteBuffer> waiting = new ArrayList<>();
        while (relays[link][to].receive(datagram.clear()) != null) {
            waiting.addFirst(ByteBuffer.allocate(datagram.flip().remaining())
                    .put(datagram)
                    .flip());
        }
        for (final ByteBuffer each : waiting) {
            nodes.get(to - 1).drive();
            relays[link][3 - to].send(each, new InetSocketAddress(address(link, to), PORT + link));
        }
    }

    @Test
    void shouldLoseNothingOnAPathThatReordersOnceItHasNoticedThat() throws IOException {
        start(LinkMode.PASSIVE, 0);
        awaitState(0, LinkStatus.State.UP);
        isSwapping = true;

        for (int value = 0; value < 400; value += 2) {
            for (final int each : List.of(value, value + 1)) {
                nodes.get(0).multicastData(LinkBench.frame(each, 1400), 0, 1400);
                nodes.get(0).drive();
            }
            final int last = value + 1;
            await(() -> received.contains(last));
        }

        assertThat(received)
                .isSorted()
                .endsWith(2, IntStream.range(3, 400).boxed().toArray(Integer[]::new));
    }

    private void awaitState(final int link, final LinkStatus.State expected) throws IOException {
        await(() -> state.find(link, NodeId.of(2))
                .filter(status -> status.state() == expected)
                .isPresent());
    }

    /** More than a window, so the reports of the receiver must get through as well. */
    private void assertCarried() throws IOException {
        for (int value = 0; value < 300; value++) {
            received.clear();
            await(() -> nodes.get(0).session().data().isConnected());
            nodes.get(0).multicastData(LinkBench.frame(value, 1400), 0, 1400);
            await(() -> !received.isEmpty());
            assertThat(received).containsExactly(value);
        }
    }

    @Test
    void shouldReportTheMoveToTheSecondLinkAndGoOnThere() throws IOException {
        start(LinkMode.PASSIVE, 0, 1);
        awaitState(0, LinkStatus.State.UP);
        carriedBytes[0] = 0;
        nodes.get(0).onFailover(peer -> nodes.get(0).sendToken(peer, LinkBench.frame(7, FRAME_BYTES), 0, FRAME_BYTES));
        await(() -> received.contains(7));
        nodes.get(0).onFailover(peer -> {});
        awaitState(0, LinkStatus.State.DOWN);
        awaitState(1, LinkStatus.State.UP);

        assertThat(state.failed()).extracting(LinkStatus::link).containsExactly(0);
        assertCarried();
    }

    @Test
    void shouldConnectWhileTheFirstLinkIsDown() throws IOException {
        carriedBytes[0] = 0;
        start(LinkMode.PASSIVE, 0, 1);
        assertCarried();
    }

    @Test
    void shouldTakeTheRestOfARowWhoseFirstFrameCameOverTheOtherLink() throws IOException {
        start(LinkMode.ACTIVE, 0, 1);
        awaitState(1, LinkStatus.State.UP);
        assertCarried();
        received.clear();
        isSplittingRows = true;
        for (int value = 1; value <= 3; value++) {
            nodes.get(0).multicastData(LinkBench.frame(value, FRAME_BYTES), 0, FRAME_BYTES);
        }
        await(() -> received.size() >= 3);

        assertThat(received).containsExactly(1, 2, 3);
    }

    @Test
    void shouldCutDatagramsForTheNarrowerStandbyLink() throws IOException {
        carriedBytes[1] = 544;
        start(LinkMode.PASSIVE, 0, 1);
        await(() -> nodes.get(0).port().datagramBytes() == 544);
        carriedBytes[0] = 0;
        awaitState(0, LinkStatus.State.DOWN);
        assertCarried();
    }

    @Test
    void shouldMoveToALinkThatWasAddedAndFreeThePortOfOneThatWasRemoved() throws IOException {
        start(LinkMode.PASSIVE, 0);
        for (final int[] links : new int[][] {{0, 1}, {1}}) {
            nodes.get(0).change(plan(1, LinkMode.PASSIVE, links));
            nodes.get(1).change(plan(2, LinkMode.PASSIVE, links));
            awaitState(1, LinkStatus.State.UP);
        }
        await(() -> AeronLinks.refusalOf(address(0, 1), PORT).isEmpty());
        assertCarried();
    }

    private static Optional<KeyRing> keys(final int node, final int seed) {
        final byte[] secret = new byte[ClusterKey.SECRET_MIN_BYTES];
        secret[0] = (byte) seed;
        return Optional.of(
                new KeyRing(node, List.of(new ClusterKey(secret)), CipherSuite.AES_256_GCM, CryptoModel.JDK, 100));
    }

    private void letAnswer(final Function<UnsafeBuffer, ByteBuffer> answers) {
        stranger = sent -> {
            final UnsafeBuffer frame = new UnsafeBuffer(sent);
            return FrameDescriptor.frameType(frame, 0) == HeaderFlyweight.HDR_TYPE_EXT && ProbeFrames.isProbe(frame)
                    ? answers.apply(frame)
                    : null;
        };
    }

    private void awaitProblem(final int link, final String problem) throws IOException {
        await(() -> state.find(link, NodeId.of(2)).orElseThrow().problem().contains(problem));
        assertThat(state.failed()).singleElement().satisfies(failed -> {
            assertThat(failed.link()).isEqualTo(link);
            assertThat(failed.isConnected()).isFalse();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "2, 8, 1, a node of another cluster answers",
        "3, 0, 1, node 3 answers",
        "2, 0, 2, has another key",
    })
    void shouldNotTakeAnotherNodeForThePeer(final int id, final long cluster, final int key, final String problem)
            throws IOException {
        final ProbeFrames other = new ProbeFrames();
        other.identify(new PingProof(NodeId.of(id), cluster, keys(id, key)));
        letAnswer(other::answer);
        start(LinkMode.PASSIVE, 0, 1);

        awaitState(0, LinkStatus.State.UP);
        awaitProblem(1, problem);
    }

    @Test
    void shouldNotCountAnswersWithoutProof() throws IOException {
        final ProbeFrames older = new ProbeFrames();
        letAnswer(ping -> {
            // An older build knows no mark for a proof.
            ping.putByte(20, (byte) 1);
            return older.answer(ping);
        });
        start(LinkMode.PASSIVE, 0, 1);
        awaitProblem(1, "cannot prove who it is");

        carriedBytes[0] = 0;
        awaitState(0, LinkStatus.State.DOWN);
        awaitState(1, LinkStatus.State.DOWN);
    }

    @Test
    void shouldReportASingleLinkAsDownIfThePeerHasAnotherKey() throws IOException {
        keyOfSecond = 2;
        start(LinkMode.PASSIVE, 0);

        awaitProblem(0, "has another key");

        nodes.get(1).identify(0, keys(2, 1));
        awaitState(0, LinkStatus.State.UP);
    }

    @Test
    void shouldNotRelyOnALinkThatPassesOnlyPings() throws IOException {
        carriedBytes[0] = ProbeFrames.PING_BYTES;
        start(LinkMode.PASSIVE, 0, 1);

        awaitProblem(0, "check its MTU");
        assertCarried();
    }

    @Test
    void shouldLeaveALinkThatStopsPassingLongDatagramsBeforeItsPathIsSearchedAgain() throws IOException {
        start(LinkMode.PASSIVE, 0, 1);
        awaitState(0, LinkStatus.State.UP);
        awaitState(1, LinkStatus.State.UP);
        assertCarried();

        carriedBytes[0] = 544;
        await(() -> {
            nodes.get(0).multicastData(LinkBench.frame(0, 1400), 0, 1400);
            return state.find(1, NodeId.of(2)).orElseThrow().isUsed();
        });

        assertThat(state.find(0, NodeId.of(2)).orElseThrow().mtuBytes()).isGreaterThan(1400);
    }
}
