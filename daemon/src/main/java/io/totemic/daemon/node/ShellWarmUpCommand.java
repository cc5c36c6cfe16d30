/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.setup.Authority;
import io.totemic.daemon.shell.ShellCommands;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import io.totemic.management.status.StatusClient;
import io.totemic.node.Instrumentation;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Lets another JVM use a keeper on loopback over TLS, as scripts do. The launcher has that JVM archive its classes,
 * which spares {@code totemic data}, {@code lock} and {@code status} most of their start.
 */
@Command(name = "warm-up-shell", hidden = true, description = "Runs a keeper and its clients for a moment.")
public final class ShellWarmUpCommand implements Callable<Integer> {
    private static final long DEADLINE_S = 120;
    private static final List<String> USES =
            List.of("data put m k v", "data get m k", "data put --json m k [1.5]", "data get m k", "lock k -- true");

    @Parameters(description = "After --, the JVM that runs this command without arguments, and so is the client.")
    private List<String> client = List.of();

    @Option(names = "--status", description = "As the client, ask for the status.")
    private boolean isForStatus;

    @Override
    public Integer call() throws Exception {
        if (isForStatus) {
            // A lone keeper may have something to say, so the level of its status does not count.
            final int level = StatusClient.run(List.of("--folder", System.getenv(ClientFolder.VARIABLE)));
            return level <= 1 ? ExitStatus.OK : ExitStatus.FAILED;
        }
        if (client.isEmpty()) {
            return USES.stream()
                    .map(use -> use.split(" ", -1))
                    .mapToInt(words -> ShellCommands.of(words).orElseThrow().execute(words))
                    .max()
                    .orElseThrow();
        }
        final Path directory = Files.createTempDirectory("totemic-warm-up-");
        try {
            return serve(directory);
        } finally {
            IoUtil.delete(directory.toFile(), false);
        }
    }

    private int serve(final Path directory) throws Exception {
        final Path token = Files.writeString(
                Files.createTempFile(directory, "token", ""), UUID.randomUUID().toString());
        final HttpsSettings https = certify(directory, new ClientFolder(directory));
        final ClusterConfig config = ClusterConfig.fromText(
                WarmUpCommand.text(directory, WarmUpCommand.freePort()) + "totemic {\n keep: yes\n}\n");
        final RunningNode keeper = RunningNode.start(
                config,
                LocalNode.of("the warm-up", config).named(1L),
                ManagementSettings.at("127.0.0.1", 0)
                        .withAccess(new AccessSettings(Optional.of(https), Optional.empty(), false))
                        .withClientTokenFile(token),
                Instrumentation.NONE);
        final ProcessBuilder builder = new ProcessBuilder(client).inheritIO();
        builder.environment().keySet().removeIf(name -> name.startsWith("TOTEMIC_"));
        builder.environment()
                .putAll(Map.of(ClientFolder.VARIABLE, directory.toString(), "TOTEMIC_TOKEN_FILE", token.toString()));
        try {
            final Process process = builder.start();
            if (process.waitFor(DEADLINE_S, TimeUnit.SECONDS)) {
                return process.exitValue();
            }
            process.destroyForcibly();
            return ExitStatus.FAILED;
        } finally {
            keeper.stop();
        }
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
}
