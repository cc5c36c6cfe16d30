/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.journal.HostConditions;
import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeEvent;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.spi.NodeServices;
import io.totemic.totem.link.LinkStatus;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two applications in this JVM, which move their ring to another link. */
@EnabledOnOs(OS.LINUX) // needs several loopback addresses
class ReloadedLinksTest {
    @TempDir
    private Path directory;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private int port;

    @AfterEach
    void stop() throws Exception {
        systems.forEach(ActorSystem::terminate);
        for (final ActorSystem<Void> system : systems) {
            get(system.getWhenTerminated());
        }
    }

    private static <T> T get(final CompletionStage<T> asked) throws Exception {
        return asked.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    private Config cluster(final int... links) {
        final StringBuilder text = new StringBuilder("totem.secauth = off\nsystem.state_dir = \"" + directory + "\"\n");
        for (final int link : links) {
            text.append("totem.interface += { linknumber = %d, mcastport = %d }\n".formatted(link, port + link));
        }
        for (int node = 1; node <= 2; node++) {
            text.append("nodelist.node += { nodeid = ").append(node);
            for (final int link : links) {
                text.append(", ring%1$d_addr = \"127.22.%1$d.%2$d\"".formatted(link, node));
            }
            text.append(" }\n");
        }
        return ConfigFactory.parseString("totemic.cluster {" + text + "}");
    }

    private void awaitLinks(final Integer... numbers) throws InterruptedException {
        for (final ActorSystem<Void> system : systems) {
            final HostConditions host =
                    NodeServices.of(Totemic.get(system)).journal().host();
            awaitUntil(() -> host.links().links().stream()
                    .filter(LinkStatus::isConnected)
                    .map(LinkStatus::link)
                    .toList()
                    .equals(List.of(numbers)));
        }
    }

    @Test
    @Timeout(120)
    void shouldAddALinkAndRemoveTheFirstOnOneRing() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0)) {
            port = socket.getLocalPort();
        }
        for (int node = 1; node <= 2; node++) {
            final Config own = ConfigFactory.parseString("totemic { node-id = " + node + ", last-will = off }");
            systems.add(ActorSystem.create(
                    Behaviors.empty(), "node" + node, ConfigFactory.load(own.withFallback(cluster(0)))));
            get(Totemic.get(systems.get(node - 1)).start());
        }
        final Totemic first = Totemic.get(systems.get(0));
        awaitUntil(() -> get(first.view()).verdict().isQuorate());
        final long rings = get(first.view()).membership().operationalEntered();

        assertThat(get(first.reload(cluster(1)))).asString().contains("keeps none of the links");
        assertThat(get(first.reload(cluster(0, 1)))).isInstanceOf(ReloadResult.Made.class);
        awaitLinks(0, 1);
        // Refused while a pause of this JVM leaves the link doubtful.
        awaitUntil(() -> get(first.reload(cluster(1))) instanceof ReloadResult.Made);
        awaitLinks(1);
        try (DatagramSocket taken = new DatagramSocket(new InetSocketAddress("127.22.7.2", port + 7))) {
            assertThat(get(first.reload(cluster(1, 7)))).isInstanceOf(ReloadResult.Made.class);
            assertThat(get(first.reload(cluster(7))))
                    .as("port %d of link 7 is taken", taken.getLocalPort())
                    .asString()
                    .contains("only over links that would be removed");
        }
        awaitLinks(1, 7);

        assertThat(get(first.view()).membership().operationalEntered()).isEqualTo(rings);
        assertThat(NodeServices.of(first).journal().page().after(0))
                .extracting(JournalPage.Entry::event)
                .contains(new NodeEvent.LinkChanged(1, NodeId.of(2), true));
    }
}
