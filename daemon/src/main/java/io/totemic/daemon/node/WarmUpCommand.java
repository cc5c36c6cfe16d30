/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ByteGroup;
import io.totemic.client.credentials.ClientFolder;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.examination.Report;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.daemon.setup.Authority;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import io.totemic.management.status.NodeQuestion;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.group.MemberEvent;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Runs a single keeper on loopback that forms a ring, sends a message, answers an HTTP request, and serves another JVM
 * over TLS. The launcher runs this command once to archive the loaded classes. That halves the start of every later
 * node, and spares a keeper the loading of classes just when its first clients arrive.
 */
@Command(name = "warm-up", hidden = true, description = "Runs a keeper and its client for a moment.")
public final class WarmUpCommand implements Callable<Integer> {

    private static final long DEADLINE_S = 20;
    private static final long CLIENT_DEADLINE_S = 120;

    @Parameters(arity = "1..*", description = "After --, the JVM that runs warm-up-shell.")
    private List<String> client = List.of();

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
            final Path token = Files.writeString(
                    Files.createTempFile(directory, "token", ""),
                    UUID.randomUUID().toString());
            final HttpsSettings https = certify(directory, new ClientFolder(directory));
            final RunningNode node = RunningNode.start(
                    config,
                    self,
                    ManagementSettings.at("127.0.0.1", 0)
                            .withAccess(new AccessSettings(Optional.of(https), Optional.empty(), false))
                            .withClientTokenFile(token),
                    Instrumentation.NONE.withProbe(recorder));
            try {
                use(node);
                return runClient(directory, token);
            } finally {
                node.stop();
                recorder.close();
            }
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

    private int runClient(final Path directory, final Path token) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(client).inheritIO();
        builder.environment().keySet().removeIf(name -> name.startsWith("TOTEMIC_"));
        builder.environment()
                .putAll(Map.of(ClientFolder.VARIABLE, directory.toString(), "TOTEMIC_TOKEN_FILE", token.toString()));
        final Process process = builder.start();
        if (process.waitFor(CLIENT_DEADLINE_S, TimeUnit.SECONDS)) {
            return process.exitValue();
        }
        process.destroyForcibly();
        return ExitStatus.FAILED;
    }

    /** With RSA for the keeper and EC for its authority, so that the archive has the classes for both. */
    private static HttpsSettings certify(final Path directory, final ClientFolder clients) throws Exception {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        final KeyPair keys = generator.generateKeyPair();
        final Instant now = Instant.now();
        final Authority authority = Authority.create(now);
        final X509Certificate certificate =
                authority.certify(keys.getPublic(), List.of("127.0.0.1"), now, now.plus(Duration.ofDays(1)));
        Files.writeString(clients.caFile(), Authority.pemOf(authority.certificate()));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Files.writeString(clients.serversFile(), "https://127.0.0.1:" + free.getLocalPort());
            return new HttpsSettings(
                    "127.0.0.1",
                    free.getLocalPort(),
                    Files.writeString(directory.resolve("certificate"), Authority.pemOf(certificate)),
                    Files.writeString(Files.createTempFile(directory, "key", ""), Authority.pemOf(keys.getPrivate())),
                    Optional.empty());
        }
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static String text(final Path directory, final int port) {
        return """
                totem {
                    version: 2
                    key: %s
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }
                }
                totemic {
                    keep: yes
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
