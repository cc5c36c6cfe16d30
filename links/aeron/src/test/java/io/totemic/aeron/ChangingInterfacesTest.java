/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.aeron.DataDestination.MultiDestination;
import io.totemic.aeron.DataDestination.Multicast;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** The interface of a running node changes. The scenario {@code interfaces} does the same to real ones. */
@Timeout(60)
@Tag("full")
final class ChangingInterfacesTest {

    private static final int PORT = 35471;
    private static final int WINDOW = 1024 * 1024;

    private final AtomicReference<List<HostInterface>> interfaces =
            new AtomicReference<>(List.of(new HostInterface("bond0", 5, 1500)));
    private final LinkHost host = LinkHosts.withInterfaces(LinkHost.system(), address -> interfaces.get());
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

    private boolean isLogged(final String text) {
        return log.list.stream().anyMatch(event -> event.getFormattedMessage().contains(text));
    }

    private static void awaitData(final LinkBench bench) {
        bench.clear();
        bench.await(() -> {
            bench.links.forEach(link -> link.multicastData(LinkBench.frame(1, 100), 0, 100));
            return bench.data.stream().noneMatch(List::isEmpty);
        });
    }

    @Test
    void shouldFollowTheMtuAndNameTheInterface() {
        try (LinkBench bench = new LinkBench(2, PORT, WINDOW, 29_620, new MultiDestination(), id -> host)) {
            bench.await(() -> bench.node(1).port().datagramBytes() == 1472);
            interfaces.set(List.of(new HostInterface("bond0", 5, 1300)));
            bench.await(() -> bench.node(1).port().datagramBytes() == 1248);
            assertThat(isLogged("The MTU of bond0, this host's interface of link 0, has fallen from 1500 to 1300"))
                    .isTrue();

            interfaces.set(List.of(new HostInterface("bond0", 5, 9000)));
            bench.await(() -> bench.node(1).port().datagramBytes() == 8960);
            assertThat(isLogged("do not reach node")).isFalse();
        }
    }

    @Test
    void shouldJoinTheGroupAgainOnAnInterfaceThatIsCreatedAgain() {
        try (LinkBench bench = new LinkBench(
                2,
                PORT,
                WINDOW,
                1500,
                new Multicast("239.20.91.2", PORT + 1, 1),
                id -> id == 1 ? host : LinkHost.system())) {
            interfaces.set(List.of(new HostInterface("bond0", 6, 1500)));
            bench.await(() -> isLogged("bond0, the interface of link 0, is back or new"));
            awaitData(bench);
        }
    }

    @Test
    void shouldKeepToTheInterfaceOfALinkLocalAddressThatAnotherHasToo() throws IOException {
        final HostInterface other = new HostInterface("eth0", 2, 1500);
        interfaces.set(List.of(other, new HostInterface("eth1", 3, 1500)));
        try (InterfaceWatch watch =
                new InterfaceWatch(InetAddress.getAllByName("fe80::1%3")[0], "3", host.interfaces())) {
            interfaces.set(List.of(other));
            watch.look();
            assertThat(watch.current()).isEmpty();

            interfaces.set(List.of(other, new HostInterface("eth1", 8, 1500)));
            watch.look();
            assertThat(watch.current()).map(HostInterface::index).contains(8);
        }
    }

    @Test
    void shouldUseAGroupWithAnEvenLastOctet() {
        try (LinkBench bench = new LinkBench(2, PORT, WINDOW, new Multicast("239.20.91.2", PORT + 1, 45))) {
            assertThat(isLogged("group 239.20.91.2, UDP port 35472, with ttl 45"))
                    .isTrue();
            awaitData(bench);
        }
    }
}
