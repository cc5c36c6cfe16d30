/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ReloadResult;
import io.totemic.spi.NodeServices;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Applications on three nodes in this JVM, whose cluster changes while it runs. */
@EnabledOnOs(OS.LINUX) // needs several loopback addresses
class ReloadedClusterTest {

    @TempDir
    private static Path directory;

    private static int port;
    private static final List<ActorSystem<Void>> SYSTEMS = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        port = freePort();
        for (int node = 1; node <= 2; node++) {
            start(node, cluster(2, 1000));
        }
        awaitMembers(NodeSet.of(NodeId.of(1), NodeId.of(2)));
    }

    @AfterAll
    static void stop() throws Exception {
        for (final ActorSystem<Void> system : SYSTEMS) {
            system.terminate();
        }
        for (final ActorSystem<Void> system : SYSTEMS) {
            get(system.getWhenTerminated());
        }
    }

    private static int freePort() throws SocketException {
        try (DatagramSocket socket = new DatagramSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static void start(final int node, final String cluster) throws Exception {
        final Config config = ConfigFactory.parseString(cluster
                        + "\ntotemic { node-id = " + node + ", last-will = off }"
                        + "\npekko { log-dead-letters = off, coordinated-shutdown.run-by-jvm-shutdown-hook = off }")
                .withFallback(ConfigFactory.load())
                .resolve();
        final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "node" + node, config);
        SYSTEMS.add(system);
        get(Totemic.get(system).start());
    }

    private static String cluster(final int nodes, final int tokenMs) {
        final StringBuilder text = new StringBuilder("""
                totemic.cluster {
                  totem { cluster_name = reloaded, secauth = off, token = %d, interface { mcastport = %d } }
                  system.state_dir = "%s"
                """.formatted(tokenMs, port, directory));
        for (int node = 1; node <= nodes; node++) {
            text.append("nodelist.node += { nodeid = %1$d, ring0_addr = \"127.0.21.%1$d\" }\n".formatted(node));
        }
        return text.append('}').toString();
    }

    private static Totemic totemic(final int node) {
        return Totemic.get(SYSTEMS.get(node - 1));
    }

    private static <T> T get(final CompletionStage<T> asked) throws Exception {
        return asked.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** Until all systems agree, and are quorate. */
    private static void awaitMembers(final NodeSet members) {
        for (int node = 1; node <= SYSTEMS.size(); node++) {
            final Totemic totemic = totemic(node);
            awaitUntil(() -> {
                final ClusterView view = get(totemic.view());
                return view.membership().members().equals(members)
                        && view.verdict().isQuorate();
            });
        }
    }

    private static ReloadResult reload(final int node, final String cluster) throws Exception {
        return get(totemic(node).reload(ConfigFactory.parseString(cluster)));
    }

    private static List<String> refusals(final String cluster) throws Exception {
        return ((ReloadResult.Refused) reload(1, cluster)).reasons();
    }

    @Test
    void shouldChangeAllNodesByACallOnOne() throws Exception {
        final NodeId third = NodeId.of(3);
        assertThat(reload(2, cluster(3, 2000))).isEqualTo(new ReloadResult.Made(NodeSet.of(third)));
        // It starts with another timeout than the others, and takes over theirs.
        start(3, cluster(3, 1500));
        awaitMembers(NodeSet.of(NodeId.of(1), NodeId.of(2), third));

        for (int node = 1; node <= 3; node++) {
            final Totemic member = totemic(node);
            awaitUntil(
                    () -> get(NodeServices.of(member).settings()).membership().tokenNs() == 2_650_000_000L);
        }

        // What is left out stays as it is in force, and not as the node was started.
        assertThat(reload(3, "totemic.cluster.totem.token_coefficient = 100")).isInstanceOf(ReloadResult.Made.class);
        awaitUntil(
                () -> get(NodeServices.of(totemic(1)).settings()).membership().tokenNs() == 2_100_000_000L);
        awaitUntil(() -> reload(1, "totemic.cluster.totem.token_coefficient = null") instanceof ReloadResult.Made);
        awaitUntil(
                () -> get(NodeServices.of(totemic(2)).settings()).membership().tokenNs() == 2_650_000_000L);

        assertThat(refusals(cluster(2, 2000)))
                .contains("node 1: nodes 3 are members of the ring: stop them before you remove them");
    }

    @Test
    void shouldNameWhatItCannotChange() throws Exception {
        final String cluster = cluster(2, 1000);
        assertThat(refusals(cluster.replace("= reloaded", "= other")))
                .containsExactly("node 1: totemic.cluster: totem.cluster_name is other, which needs a restart of all"
                        + " nodes: stop them together, as a rolling restart loses quorum");
        assertThat(refusals(cluster.replace("token = 1000", "token = x")))
                .singleElement()
                .asString()
                .startsWith("node 1: totemic.cluster:")
                .contains("totem.token is x, must be a whole number");
        assertThat(refusals(cluster + "\ntotemic.cluster.quorum.provider = none"))
                .containsExactly("node 1: totemic.cluster: quorum.provider is none, which needs a restart of the node");
        assertThat(refusals(cluster + "\ntotemic.corosync-conf = /a/corosync.conf"))
                .singleElement()
                .asString()
                .contains("totemic.corosync-conf");
        assertThat(refusals("totemic.cluster.nodes.first = 3"))
                .singleElement()
                .asString()
                .contains("totemic.cluster");
    }
}
