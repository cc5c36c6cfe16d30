/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.protocol.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(30)
final class PeerAddressesTest {

    private static final int PORT = 5405;

    private final Map<String, List<String>> names = new ConcurrentHashMap<>();
    private final Logger totem = (Logger) LoggerFactory.getLogger("totemic.TOTEM");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        totem.setLevel(Level.INFO);
        totem.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        totem.detachAppender(log);
        totem.setLevel(null);
    }

    private List<InetAddress> lookUp(final String host) throws UnknownHostException {
        final List<String> known = names.getOrDefault(host, List.of(host));
        final InetAddress[] found = new InetAddress[known.size()];
        for (int i = 0; i < found.length; i++) {
            if (known.get(i).startsWith("db")) {
                throw new UnknownHostException(host);
            }
            found[i] = InetAddress.getByName(known.get(i));
        }
        return List.of(found);
    }

    /** The addresses as node 1 sees them; nodes are numbered in this order. */
    private PeerAddresses addresses(final String... hosts) {
        final TreeMap<NodeId, String> nodes = new TreeMap<>();
        for (final String host : hosts) {
            nodes.put(NodeId.of(nodes.size() + 1), host);
        }
        final PeerAddresses addresses =
                new PeerAddresses(nodes, NodeId.of(1), PORT, this::lookUp, List.copyOf(nodes.keySet()));
        addresses.awaitFirst(TimeUnit.SECONDS.toMillis(10));
        return addresses;
    }

    private static String of(final PeerAddresses addresses, final int node) {
        return addresses.of(node) == null
                ? null
                : addresses.of(node).getAddress().getHostAddress();
    }

    private String received() {
        return String.join(
                "\n", log.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
    }

    @Test
    void shouldGoOnWithoutANameAndFindItLater() throws InterruptedException {
        names.put("db1", List.of("10.0.0.1"));
        try (PeerAddresses addresses = addresses("db1", "db2")) {
            assertThat(of(addresses, 0)).isEqualTo("10.0.0.1");
            assertThat(addresses.of(1)).isNull();
            assertThat(received()).contains("Cannot resolve db2, the address of node 2");

            names.put("db2", List.of("10.0.0.2"));
            awaitUntil(() -> addresses.of(1) != null);

            assertThat(of(addresses, 1)).isEqualTo("10.0.0.2");
            assertThat(addresses.of(1).getPort()).isEqualTo(PORT);
        }
    }

    @Test
    void shouldFollowTheNameOfAPeerThatIsAwayAndOfNoOther() throws InterruptedException {
        names.put("db1", List.of("10.0.0.1"));
        names.put("db2", List.of("10.0.0.2"));
        names.put("db3", List.of("10.0.0.3"));
        try (PeerAddresses addresses = addresses("db1", "db2", "db3")) {
            addresses.isHeard(1, true);
            names.put("db2", List.of("10.0.0.12"));
            names.put("db3", List.of("10.0.0.13"));

            awaitUntil(() -> received()
                    .contains("Node 3 is not heard; its name db3 now resolves to 10.0.0.13 instead of 10.0.0.3"));

            assertThat(of(addresses, 2)).isEqualTo("10.0.0.13");
            assertThat(of(addresses, 1)).as("it is heard").isEqualTo("10.0.0.2");
        }
    }

    @Test
    void shouldReportANameInUseThatNoLongerResolvesAndKeepItsAddress() throws InterruptedException {
        names.put("db1", List.of("127.0.0.1"));
        names.put("db2", List.of("127.0.0.2"));
        try (PeerAddresses addresses = addresses("db1", "db2", "db3")) {
            addresses.isHeard(1, true);

            names.remove("db2");

            awaitUntil(() -> addresses.lostNames().findAny().isPresent());
            assertThat(addresses.lostNames()).containsExactly("db2");
            assertThat(received()).contains("db2, the address of node 2, no longer resolves");
            assertThat(of(addresses, 1)).isEqualTo("127.0.0.2");

            names.put("db2", List.of("127.0.0.2"));

            awaitUntil(() -> addresses.lostNames().findAny().isEmpty());
        }
    }

    /** It may have moved while this node was away. */
    @Test
    void shouldSendToAPeerWhereItIsHeardIfThatIsNotAtItsAddress() {
        final InetSocketAddress moved = new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT);
        try (PeerAddresses addresses = addresses("10.0.0.1", "10.0.0.2")) {
            final InetSocketAddress listed = addresses.of(1);

            assertThat(addresses.onSource(1, moved)).isFalse();
            assertThat(addresses.of(1)).isEqualTo(moved);

            assertThat(addresses.onSource(1, listed)).isTrue();
            addresses.isHeard(1, true);
            assertThat(addresses.onSource(1, moved)).isFalse();
            assertThat(addresses.of(1)).as("it is heard at its address").isEqualTo(listed);
        }
    }

    @Test
    void shouldTakeAddressesOfThisNodesFamily() {
        names.put("db1", List.of("fd00::1"));
        names.put("db2", List.of("10.0.0.2", "fd00::2"));
        try (PeerAddresses addresses = addresses("db1", "db2")) {
            assertThat(of(addresses, 1)).isEqualTo("fd00:0:0:0:0:0:0:2");
        }
    }

    /** As in Debian's /etc/hosts. */
    @Test
    void shouldWarnOfAnOwnNameThatNoOtherHostCanReach() {
        names.put("db1", List.of("127.0.1.1"));
        names.put("db2", List.of("10.0.0.2"));
        try (PeerAddresses addresses = addresses("db1", "db2")) {
            assertThat(received()).contains("db1, the address of this node, resolves to 127.0.1.1");
            assertThat(addresses.own()).isNotNull();
        }
    }

    @Test
    void shouldNotWarnWhereAllNodesAreOnOneHost() {
        try (PeerAddresses addresses = addresses("127.0.0.1", "127.0.0.2")) {
            assertThat(addresses.own()).isNotNull();
            assertThat(received()).isEmpty();
        }
    }

    @Test
    void shouldTakeTheOwnAddressThatThisHostHas() {
        names.put("db1", List.of("2001:db8::1", "198.51.100.1", "127.0.0.1"));
        names.put("db2", List.of("2001:db8::2", "127.0.0.2"));
        try (PeerAddresses addresses = addresses("db1", "db2")) {
            assertThat(of(addresses, 0)).isEqualTo("127.0.0.1");
            assertThat(of(addresses, 1)).isEqualTo("127.0.0.2");
        }
    }

    @Test
    void shouldAcceptLinkLocalAddressesInBrackets() {
        try (PeerAddresses addresses = addresses("[fe80::1%1]", "[fe80::2%1]")) {
            assertThat(addresses.ownZone()).isEqualTo("1");
            assertThat(addresses.of(1)).isNotNull();
        }
    }

    @Test
    void shouldReachLinkLocalPeersThroughTheInterfaceThatThisNodeHasNow() {
        try (PeerAddresses addresses = addresses("fe80::1%1", "fe80::2%named-otherwise-there")) {
            final InetSocketAddress before = addresses.of(1);
            addresses.scope(new HostInterface("eth1", 9, 1500));

            assertThat(addresses.ownZone()).isEqualTo("1");
            assertThat(of(addresses, 0)).endsWith(":1%9");
            assertThat(of(addresses, 1)).endsWith(":2%9");
            assertThat(addresses.replacing(1, before).getAddress().getHostAddress())
                    .endsWith(":2%9");
        }
    }
}
