/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.Instrumentation;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.shell.ShellCommands;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Lets another JVM use a keeper on loopback over TLS, as scripts do. The launcher has that JVM archive its classes,
 * which spares {@code totemic data} and {@code totemic lock} most of their start.
 */
@Command(name = "warm-up-shell", hidden = true, description = "Runs a keeper and its clients for a moment.")
public final class ShellWarmUpCommand implements Callable<Integer> {
    private static final long DEADLINE_S = 120;
    private static final List<String> USES =
            List.of("data put m k v", "data get m k", "data put --json m k [1.5]", "data get m k", "lock k -- true");

    @Parameters(description = "After --, the JVM that runs this command without arguments, and so is the client.")
    private List<String> client = List.of();

    @Override
    public Integer call() throws Exception {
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
        final HttpsSettings https = certify(directory);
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
                .putAll(Map.of(
                        "TOTEMIC_SERVERS", "https://127.0.0.1:" + https.port(),
                        "TOTEMIC_TOKEN_FILE", token.toString(),
                        "TOTEMIC_CA_FILE", directory.resolve("certificate").toString()));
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

    /** With RSA, as in the manual. The key exchange loads most of what other kinds of keys need. */
    private static HttpsSettings certify(final Path directory) throws Exception {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        final KeyPair keys = generator.generateKeyPair();
        final X500Name name = new X500Name("CN=warm-up");
        final X509CertificateHolder certificate = new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(Instant.now().minusSeconds(DEADLINE_S)),
                        Date.from(Instant.now().plusSeconds(2 * DEADLINE_S)),
                        name,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate()));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new HttpsSettings(
                    "127.0.0.1",
                    free.getLocalPort(),
                    write(directory.resolve("certificate"), certificate),
                    write(Files.createTempFile(directory, "key", ""), keys.getPrivate()),
                    Optional.empty());
        }
    }

    private static Path write(final Path file, final Object content) throws IOException {
        try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            writer.writeObject(content);
        }
        return file;
    }
}
