/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.driver.status.SubscriberPos;
import io.totemic.config.LinkConfig;
import io.totemic.config.LinkMode;
import io.totemic.config.LinksConfig;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkAddresses;
import io.totemic.totem.link.LinkPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What becomes likely only in large clusters. */
@Timeout(60)
@EnabledOnOs(OS.LINUX) // needs several loopback addresses
final class ManyPeersTest {
    private static final int PORT = 35481;

    private final List<AeronLinks> nodes = new ArrayList<>();

    private void start(final int... ids) {
        final SortedMap<NodeId, LinkAddresses> addresses = new TreeMap<>();
        for (int host = 1; host <= ids.length; host++) {
            addresses.put(NodeId.of(ids[host - 1]), new LinkAddresses(List.of("127.0.0." + host, "127.0.1." + host)));
        }
        final List<LinkConfig> links = Stream.of(0, 1)
                .map(link -> new LinkConfig(link, PORT + link, 1, 100, 500, 8, 2, 2000))
                .toList();
        final LinkPlan plan = new LinkPlan(new LinksConfig(LinkMode.PASSIVE, links), addresses);
        for (final NodeId node : addresses.keySet()) {
            nodes.add(new AeronLinks(new AeronLinkSettings(
                    node, plan, 1500, 128 * 1024, new DataDestination.MultiDestination(), Optional.empty())));
        }
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    private void connect(final Runnable afterEachTurn) {
        final long limitNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        while (!nodes.stream().allMatch(node -> node.session().isConnectedTo(nodes.size() - 1))) {
            assertThat(System.nanoTime() - limitNs).as("deadline").isNegative();
            nodes.forEach(AeronLinks::drive);
            afterEachTurn.run();
        }
    }

    @Test
    void shouldTellPeersApartWhoseSessionIdsBeginAlike() {
        start(1, 2, 50_551);
        connect(() -> {});
        final LinkPort port = nodes.get(0).port();
        for (int peer = 1; peer <= 2; peer++) {
            final int session = nodes.get(peer).session().data().sessionId();
            assertThat(port.sessionIds().peersOf(session)).containsExactly(1, 2);
            assertThat(port.peerOf(session, nodes.get(peer).port().own())).isEqualTo(peer);
        }
    }

    @Test
    void shouldOpenAllIncomingStreamsOneTurnAfterTheDriverHasAcceptedThem() {
        start(1, 2, 3, 4, 5, 6);
        final AeronSession first = nodes.get(0).session();
        final AtomicInteger accepted = new AtomicInteger();
        connect(() -> {
            assertThat(first.incomingStreams()).isGreaterThanOrEqualTo(accepted.getAndSet(0));
            first.client()
                    .countersReader()
                    .forEach((id, type, key, label) ->
                            accepted.addAndGet(type == SubscriberPos.SUBSCRIBER_POSITION_TYPE_ID ? 1 : 0));
        });
        assertThat(accepted).hasValue(10);
    }
}
