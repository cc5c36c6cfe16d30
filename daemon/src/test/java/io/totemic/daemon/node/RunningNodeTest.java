/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.LoneNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node joins the ring before HTTP is served, but never without it. */
class RunningNodeTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    Path directory;

    @Test
    void shouldNotOpenItsLinksWhenThePortOfHttpIsTaken() throws Exception {
        final ClusterConfig config = LoneNode.config(directory, LoneNode.freeUdpPort());
        try (ServerSocket taken = new ServerSocket(0, 1, LOOPBACK)) {
            assertThatThrownBy(() -> start(config, taken.getLocalPort(), links -> fail("links were opened")))
                    .isInstanceOfSatisfying(
                            StartFailure.class,
                            failure -> assertThat(failure.exitStatus()).isEqualTo(ExitStatus.FATAL))
                    .hasMessageEndingWith("the port is already in use");
        }
    }

    @Test
    @Tag("full")
    void shouldLeaveItsRingWhenThePortOfHttpIsTakenMeanwhile() throws Exception {
        final int udpPort = LoneNode.freeUdpPort();
        final ClusterConfig config = LoneNode.config(directory, udpPort);
        try (ServerSocket taken = new ServerSocket()) {
            final int port = freeTcpPort();

            assertThatThrownBy(() -> start(config, port, links -> {
                        bind(taken, port);
                        return links;
                    }))
                    .isInstanceOfSatisfying(
                            StartFailure.class,
                            failure -> assertThat(failure.exitStatus()).isEqualTo(ExitStatus.FATAL))
                    .hasMessageEndingWith("the port is already in use");
        }
        try (DatagramSocket port = new DatagramSocket(udpPort, LOOPBACK)) {
            assertThat(port.isBound()).as("nothing is left running").isTrue();
        }
    }

    /**
     * Regression: a node did not start on a host whose name cannot be resolved, because Pekko Management looked it up.
     */
    @Test
    void shouldNotLookTheNameOfItsHostUpForHttp() {
        final Config config =
                ConfigFactory.parseResources("totemic-daemon.conf").withFallback(ConfigFactory.load());

        assertThat(config.getString("pekko.management.http.hostname")).isEqualTo("127.0.0.1");
    }

    /** Regression: the protocol actor in which it was thrown continued with half a step, and nobody was notified. */
    @Test
    void shouldEndWhenAnErrorOfTheJvmIsThrownInAProtocolActor() throws Exception {
        final int udpPort = LoneNode.freeUdpPort();
        final AtomicBoolean isFull = new AtomicBoolean();
        final AtomicInteger sentOnFull = new AtomicInteger();
        final RunningNode node = RunningNode.start(
                LoneNode.config(directory, udpPort),
                LoneNode.SELF,
                ManagementSettings.at("127.0.0.1", freeTcpPort()),
                Instrumentation.NONE.aroundLinks(links -> new PassingLinks(links) {
                    @Override
                    public void broadcastControl(final DirectBuffer buffer, final int offset, final int length) {
                        if (isFull.get()) {
                            sentOnFull.incrementAndGet();
                            throw new InternalError("planted");
                        }
                        super.broadcastControl(buffer, offset, length);
                    }
                }));
        isFull.set(true);

        assertThatThrownBy(node::awaitEnd)
                .isInstanceOfSatisfying(
                        StartFailure.class,
                        failure -> assertThat(failure.exitStatus()).isEqualTo(ExitStatus.FATAL))
                .hasMessageContaining("planted");
        assertThat(sentOnFull).as("steps after the error").hasValue(1);
        try (DatagramSocket port = new DatagramSocket(udpPort, LOOPBACK)) {
            assertThat(port.isBound()).as("the link is closed").isTrue();
        }
        node.stop();
    }

    /** Regression: the process stayed, and kept its clients, for as long as Pekko's orderly shutdown hung. */
    @Test
    @Timeout(30)
    void shouldEndAtOnceAfterAFatalErrorInAnyThreadOfPekko() throws Exception {
        final RunningNode node = RunningNode.start(
                LoneNode.config(directory, LoneNode.freeUdpPort()),
                LoneNode.SELF,
                ManagementSettings.at("127.0.0.1", freeTcpPort()),
                Instrumentation.NONE);
        final CompletableFuture<Done> hung = new CompletableFuture<>();
        CoordinatedShutdown.get(node.system()).addTask(CoordinatedShutdown.PhaseServiceUnbind(), "hung", () -> hung);
        node.system().executionContext().execute(() -> {
            throw new OutOfMemoryError("unable to create native thread");
        });

        assertThatThrownBy(node::awaitEnd)
                .isInstanceOfSatisfying(
                        StartFailure.class,
                        failure -> assertThat(failure.exitStatus()).isEqualTo(ExitStatus.FATAL));
        assertThat(node.totemic().whenTerminated().toCompletableFuture()).isNotDone();
        hung.complete(Done.getInstance());
        node.stop();
    }

    /** Regression: they killed a keeper after 60 s, although it allows itself more. */
    @ParameterizedTest
    @CsvSource({
        "packaging/src/main/etc/corosync.service, TimeoutStopSec=",
        "packaging/src/main/etc/init, STOP_SECONDS=",
        "packaging/kubernetes/totemic.yaml, 'terminationGracePeriodSeconds: '",
        "docs/operate/running.md, TimeoutStopSec="
    })
    void shouldBeGivenAllTheTimeThatItsStopMayTake(final String file, final String key) throws Exception {
        final long handOverS =
                ConfigFactory.load().getDuration("totemic.replicas.hand-over").toSeconds();
        final Matcher limit = Pattern.compile(key + "(\\d+)").matcher(Files.readString(Path.of("..", file)));
        assertThat(limit.find()).isTrue();
        assertThat(Long.parseLong(limit.group(1)))
                .isGreaterThan(RunningNode.DISMISSAL_DEADLINE_S + 2 * handOverS + RunningNode.STOP_DEADLINE_S);
    }

    private static void start(final ClusterConfig config, final int httpPort, final UnaryOperator<Links> around)
            throws StartFailure {
        RunningNode.start(
                        config,
                        LoneNode.SELF,
                        ManagementSettings.at("127.0.0.1", httpPort),
                        Instrumentation.NONE.aroundLinks(around))
                .stop();
    }

    private static void bind(final ServerSocket socket, final int port) {
        try {
            socket.bind(new InetSocketAddress(LOOPBACK, port));
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static int freeTcpPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
            return socket.getLocalPort();
        }
    }
}
