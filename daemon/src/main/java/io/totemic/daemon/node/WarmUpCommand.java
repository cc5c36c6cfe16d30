/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ByteGroup;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.examination.Report;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.management.ManagementSettings;
import io.totemic.management.status.NodeQuestion;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.group.MemberEvent;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;

/**
 * Runs a single node on loopback that forms a ring, joins a group, sends a message, answers an HTTP request and stops.
 * The launcher runs this command once to archive the loaded classes, which halves the start of every later node.
 */
@Command(name = "warm-up", hidden = true, description = "Runs a node alone for a moment.")
public final class WarmUpCommand implements Callable<Integer> {

    private static final long DEADLINE_S = 20;

    @Override
    public Integer call() throws Exception {
        final Path directory = Files.createTempDirectory("totemic-warm-up-");
        try {
            final String text = text(directory, freePort());
            final ClusterConfig config = ClusterConfig.fromText(text);
            final Path file = Files.writeString(directory.resolve("corosync.conf"), text);
            NodeStart.ofPlain(new String[] {"node", "--config", file.toString(), "--node-id", "1"})
                    .examination()
                    .inAdvance(1L, new Report());
            final NodeId self = LocalNode.of("the warm-up", config).named(1L);
            NodeLogging.configure(config.logging(), System.err);
            final FlightRecorder recorder =
                    FlightRecorder.start(directory, self, config.totem().clusterName());
            NodeLogging.record(recorder);
            final RunningNode node = RunningNode.start(
                    config, self, ManagementSettings.at("127.0.0.1", 0), Instrumentation.NONE.withProbe(recorder));
            try {
                use(node);
            } finally {
                node.stop();
                recorder.close();
            }
            return ExitStatus.OK;
        } catch (final StartFailure failure) {
            System.err.println(failure.getMessage());
            return failure.exitStatus();
        } finally {
            IoUtil.delete(directory.toFile(), false);
        }
    }

    private static void use(final RunningNode node) throws Exception {
        final ActorRef<MemberEvent> listener =
                node.system().systemActorOf(Behaviors.ignore(), "listener", Props.empty());
        final ByteGroup group = node.totemic()
                .joinBytes("warm-up", listener)
                .toCompletableFuture()
                .get(DEADLINE_S, TimeUnit.SECONDS);
        group.multicast("warm".getBytes(StandardCharsets.UTF_8))
                .toCompletableFuture()
                .get(DEADLINE_S, TimeUnit.SECONDS);
        final Duration patience = Duration.ofSeconds(DEADLINE_S);
        final var _ = NodeQuestion.to(node.httpUrl(), null, null, patience)
                .send("GET", "/cluster/members", patience)
                .success();
    }

    static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    static String text(final Path directory, final int port) {
        return """
                totem {
                    version: 2
                    key: %s
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }
                }
                logging {
                    to_syslog: off
                }
                system {
                    state_dir: %s
                }
                quorum {
                    provider: corosync_votequorum
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                }
                """.formatted("k".repeat(ClusterKey.SECRET_MIN_BYTES), port, directory);
    }
}
