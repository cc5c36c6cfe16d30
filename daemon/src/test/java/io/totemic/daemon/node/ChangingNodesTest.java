/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ByteGroup;
import io.totemic.config.ClusterConfig;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.spi.NodeServices;
import io.totemic.waits.Waits;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes over real sockets whose nodelist changes while all of them send. */
@Timeout(120)
final class ChangingNodesTest {

    private static final long DEADLINE_S = 60;
    private static final int BATCH = 200;

    private final TreeMap<Integer, RunningNode> nodes = new TreeMap<>();
    private final TreeMap<Integer, ByteGroup> groups = new TreeMap<>();
    private final TreeMap<Integer, List<String>> received = new TreeMap<>();
    private int port;
    private int sent;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.values().forEach(RunningNode::stop);
    }

    @BeforeEach
    void choosePort() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
    }

    /** Each restarted node first takes over the shorter nodelist of the other, so none lists the new node. */
    @Test
    void shouldAdmitANodeThatWasAddedByARollingRestart() throws Exception {
        start(config(0, 1), 1);
        awaitRing(1);
        final ClusterConfig two = config(0, 1, 2);
        get(NodeServices.of(nodes.get(1).totemic()).reconfigure(two));
        start(two, 2);
        awaitRoster(2, 1, 2);

        final ClusterConfig three = config(0, 1, 2, 3);
        for (int id = 1; id <= 2; id++) {
            nodes.remove(id).stop();
            start(three, id);
            awaitRing(1, 2);
        }
        awaitRoster(3, 1, 2);
        start(three, 3);

        awaitRing(1, 2, 3);
    }

    private void awaitRoster(final int size, final int... ids) {
        for (final int id : ids) {
            Waits.awaitUntil(() -> get(nodes.get(id).totemic().quorum().status())
                            .roster()
                            .votes()
                            .size()
                    == size);
        }
    }

    @Test
    void shouldLoseNothingAndKeepTheRing() throws Exception {
        final ClusterConfig three = config(0, 1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            start(three, id);
        }
        awaitRing(1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            join(id);
        }
        send();
        final long firstRings = rings();

        final ClusterConfig four = config(0, 1, 2, 3, 4);
        change(four, 1, 2, 3);
        send();
        assertThat(rings()).as("node 4 is not up yet").isEqualTo(firstRings);
        start(four, 4);
        awaitRing(1, 2, 3, 4);
        send();
        assertThat(rings()).as("node 4 has joined").isEqualTo(firstRings + 1);

        nodes.remove(4).stop();
        awaitRing(1, 2, 3);
        change(three, 1, 2, 3);
        send();

        final ClusterConfig moved = config(2, 1, 2, 3);
        assertThat(refusalOf(moved)).isEmpty();
        try (DatagramSocket other =
                new DatagramSocket(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 77}), port))) {
            assertThat(other.isBound()).isTrue();
            assertThat(refusalOf(moved)).startsWith("node 2 cannot listen at 127.0.0.77, UDP port " + port);
        }
        change(moved, 1, 2, 3);
        send();

        assertThat(refusalOf(three))
                .as("the way back, to a port that node 2 still holds")
                .isEmpty();
        change(three, 1, 2, 3);
        send();
        assertThat(rings()).as("node 4 has left").isEqualTo(firstRings + 2);
    }

    private String refusalOf(final ClusterConfig next) throws Exception {
        return get(NodeServices.of(nodes.get(2).totemic()).refusalOf(next)).orElse("");
    }

    private void start(final ClusterConfig config, final int id) throws Exception {
        nodes.put(
                id,
                RunningNode.start(config, NodeId.of(id), ManagementSettings.at("127.0.0.1", 0), Instrumentation.NONE));
    }

    private void join(final int id) throws Exception {
        final List<String> payloads = Collections.synchronizedList(new ArrayList<>());
        received.put(id, payloads);
        groups.put(
                id,
                get(nodes.get(id)
                        .totemic()
                        .joinBytes(
                                "load",
                                events -> events.forEach(event -> {
                                    if (event instanceof MemberEvent.Delivered delivered) {
                                        payloads.add(new String(delivered.payload(), StandardCharsets.UTF_8));
                                    }
                                }),
                                Runnable::run,
                                0)));
    }

    /** Nodes 1, 2 and 3 change while messages of theirs are on the way. */
    private void change(final ClusterConfig next, final int... ids) throws Exception {
        final List<CompletionStage<SendResult>> results = new ArrayList<>();
        for (final int id : ids) {
            sendBatch(results);
            get(NodeServices.of(nodes.get(id).totemic()).reconfigure(next));
        }
        sendBatch(results);
        awaitAll(results);
    }

    private void send() throws Exception {
        final List<CompletionStage<SendResult>> results = new ArrayList<>();
        sendBatch(results);
        awaitAll(results);
    }

    private void sendBatch(final List<CompletionStage<SendResult>> results) {
        for (int i = 0; i < BATCH; i++) {
            for (final ByteGroup group : groups.values()) {
                results.add(group.offer(Integer.toString(sent++).getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    private void awaitAll(final List<CompletionStage<SendResult>> results) throws Exception {
        for (final CompletionStage<SendResult> result : results) {
            assertThat(get(result)).isInstanceOf(SendResult.Accepted.class);
        }
        Waits.awaitUntil(() -> received.values().stream().allMatch(each -> each.size() >= sent));
        assertThat(received.get(1)).hasSize(sent).doesNotHaveDuplicates();
        assertThat(received.get(2)).isEqualTo(received.get(1));
        assertThat(received.get(3)).isEqualTo(received.get(1));
    }

    private void awaitRing(final int... ids) throws Exception {
        final NodeSet wanted =
                NodeSet.copyOf(IntStream.of(ids).mapToObj(NodeId::of).toList());
        for (final int id : ids) {
            Waits.awaitUntil(() -> membership(id).members().equals(wanted));
        }
    }

    /** How many rings node 1 has been in. */
    private long rings() throws Exception {
        return membership(1).operationalEntered();
    }

    private MembershipStatus membership(final int id) throws Exception {
        return get(nodes.get(id).totemic().view()).membership();
    }

    private static <T> T get(final CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(DEADLINE_S, TimeUnit.SECONDS);
    }

    /** Node N has the address 127.0.0.N, and the node {@code moved} has 127.0.0.77. */
    private ClusterConfig config(final int moved, final int... ids) {
        final StringBuilder text = new StringBuilder("""
                totem {
                    version: 2
                    cluster_name: changing
                    secauth: off
                    token: 5000
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }
                }
                system {
                    state_dir: %s
                }
                quorum {
                    provider: corosync_votequorum
                }
                nodelist {
                """.formatted(port, directory));
        for (final int id : ids) {
            text.append("node {\nnodeid: %d\nring0_addr: 127.0.0.%d\n}\n".formatted(id, id == moved ? 77 : id));
        }
        return ClusterConfig.fromText(text.append("}\n").toString());
    }
}
