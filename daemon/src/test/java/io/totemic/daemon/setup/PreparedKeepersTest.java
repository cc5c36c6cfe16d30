/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.client.transport.TlsSocket;
import io.totemic.daemon.Daemon;
import io.totemic.daemon.LoneNode;
import io.totemic.management.access.PemFiles;
import io.totemic.node.ThisBuild;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSocketFactory;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes run from the folders of {@code totemic setup}, and are maintained as the manual says. */
@Tag("slow")
@Timeout(300)
final class PreparedKeepersTest {
    private static final List<Integer> HOSTS = List.of(1, 2, 3);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final HttpClient http =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    private final Map<Integer, Process> keepers = new HashMap<>();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicBoolean isLoaded = new AtomicBoolean(true);
    private int httpPort;
    private int httpsPort;

    @TempDir
    Path machine;

    private Path prepared() {
        return machine.resolve("keepers");
    }

    @AfterEach
    void stopKeepers() {
        isLoaded.set(false);
        keepers.values().forEach(keeper -> keeper.destroyForcibly().onExit().join());
    }

    @Test
    void shouldServeThroughARenewalAndARollout() throws Exception {
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            httpPort = one.getLocalPort();
            httpsPort = other.getLocalPort();
        }
        Commands.succeed(
                prepared(),
                "setup 127.0.0.1 127.0.0.2 127.0.0.3 --port " + httpsPort + " --udp-port " + LoneNode.freeUdpPort()
                        + " --state-dir= --installed-in " + machine.resolve("1"));
        copyToHosts("*");
        final Path clients = copy(prepared().resolve("clients"), "*", "clients");
        start(1);
        awaitStatus(1, "/ready", 200);
        assertThat(status(1, "/ready?for=rollout")).isEqualTo(503);
        assertThat(status(1, "/ready?for=lunch")).isEqualTo(400);
        start(2);
        start(3);
        HOSTS.forEach(host -> awaitStatus(host, "/ready?for=rollout", 200));
        assertThat(get(1, "/cluster/status?format=text").body())
                .contains("version " + ThisBuild.release() + " on nodes 1 2 3");
        assertThat(get(1, "/metrics").body())
                .containsPattern("\ntotemic_state_disk_free_bytes [1-9]")
                .contains("\ntotemic_lost_names 0");
        assertThat(Commands.run(totemic("lock --folder " + clients + " first -- echo locked")))
                .isEqualTo(new Commands.Result(0, "locked\n"));

        try (TotemicClient client = ClientBuilder.ofFolder(clients).connect()) {
            final Map<String, Long> counts =
                    client.map("counts", String.class, Long.class).asMap();
            final ExecutorService threads = Executors.newCachedThreadPool();
            final Future<Long> written = threads.submit(() -> count(client, counts));
            final Future<Long> newcomers = threads.submit(() -> connectAgainAndAgain(clients));
            threads.shutdown();
            renew(clients, written);
            isLoaded.set(false);
            assertThat(newcomers.get()).isPositive();
            assertThat(counts).containsEntry("n", written.get());

            // A keeper with a new disk has everything by the time that it is ready.
            keepers.get(3).destroy();
            keepers.get(3).waitFor();
            IoUtil.delete(machine.resolve("state-3").toFile(), false);
            start(3);
            awaitStatus(3, "/ready?for=rollout", 200);
            assertThat(get(3, "/cluster/replicas").body()).contains("counts");
            keepers.get(2).destroyForcibly().waitFor();
            assertThat(counts).containsEntry("n", written.get());
            awaitStatus(3, "/ready?for=rollout", 200);
        }
    }

    private void renew(final Path clients, final Future<Long> load) throws Exception {
        final Path oldToken = Files.copy(clients.resolve("token"), machine.resolve("old-token"));
        Commands.succeed(prepared(), "renew");
        copyToHosts("tls.*");
        for (final int host : HOSTS) {
            final Path file = machine.resolve(host + "/tls.crt");
            assertThat(certificateOf(host, clients)).isEqualTo(PemFiles.certificates(file)[0]);
        }
        Commands.succeed(prepared(), "renew --tokens");
        copyToHosts("*-tokens");
        copy(prepared().resolve("clients"), "token", "clients");
        Commands.succeed(prepared(), "renew --drop-old-tokens");
        copyToHosts("*-tokens");
        for (final int host : HOSTS) {
            final HttpRequest withOldToken = request(host, "/client/batch")
                    .header(
                            "Authorization",
                            "Bearer " + Files.readString(oldToken).strip())
                    .POST(HttpRequest.BodyPublishers.ofString("[]"))
                    .build();
            await(() -> statusOf(withOldToken) == 401);
        }
        final long before = calls.get();
        await(() -> calls.get() > before + 20 || load.isDone());
    }

    private long count(final TotemicClient client, final Map<String, Long> counts) {
        while (isLoaded.get()) {
            final Lock lock = client.lock("counter");
            lock.lock();
            try {
                counts.put("n", counts.getOrDefault("n", 0L) + 1);
            } finally {
                lock.unlock();
            }
            calls.incrementAndGet();
        }
        return calls.get();
    }

    /** Open connections would hide a certificate that does not work. */
    private long connectAgainAndAgain(final Path clients) {
        long sessions = 0;
        for (; isLoaded.get(); sessions++) {
            try (TotemicClient client = ClientBuilder.ofFolder(clients).connect()) {
                client.map("counts", String.class, Long.class).asMap().put("sessions", sessions);
            }
        }
        return sessions;
    }

    private Certificate certificateOf(final int host, final Path clients) throws Exception {
        final SSLSocketFactory tls =
                TlsSocket.trusting(clients.resolve("ca.crt")).getSocketFactory();
        try (Socket tcp = new Socket("127.0.0." + host, httpsPort)) {
            return TlsSocket.over(tcp, tls, "127.0.0." + host, httpsPort)
                    .getSession()
                    .getPeerCertificates()[0];
        }
    }

    private void copyToHosts(final String glob) throws IOException {
        for (final int host : HOSTS) {
            copy(prepared().resolve("hosts/127.0.0." + host), glob, String.valueOf(host));
        }
    }

    /** Files of the keepers are overwritten in place, as scp does it. */
    private Path copy(final Path from, final String glob, final String to) throws IOException {
        final Path folder = Files.createDirectories(machine.resolve(to));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from, glob)) {
            for (final Path file : files) {
                final Path target = folder.resolve(file.getFileName());
                if (Files.exists(target) && !to.equals("clients")) {
                    Files.write(target, Files.readAllBytes(file));
                } else {
                    final Path next = Files.copy(file, machine.resolve("next"), StandardCopyOption.COPY_ATTRIBUTES);
                    Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
        return folder;
    }

    private void start(final int host) throws IOException {
        final ProcessBuilder node = totemic("node --folder " + machine.resolve(String.valueOf(host)) + " --node-id "
                + host + " --http 127.0.0." + host + ":" + httpPort);
        node.environment()
                .put("STATE_DIRECTORY", machine.resolve("state-" + host).toString());
        keepers.put(
                host,
                node.redirectErrorStream(true)
                        .redirectOutput(machine.resolve("log-" + host).toFile())
                        .start());
    }

    private static ProcessBuilder totemic(final String arguments) {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx320m",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Daemon.class.getName()));
        command.addAll(List.of(arguments.split(" ")));
        return new ProcessBuilder(command);
    }

    private HttpRequest.Builder request(final int host, final String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0." + host + ":" + httpPort + path))
                .timeout(PATIENCE);
    }

    private HttpResponse<String> get(final int host, final String path) throws Exception {
        return http.send(request(host, path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private int status(final int host, final String path) {
        return statusOf(request(host, path).build());
    }

    /** 0 if nobody answers. */
    private int statusOf(final HttpRequest request) {
        return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> failure == null ? response.statusCode() : 0)
                .join();
    }

    private void awaitStatus(final int host, final String path, final int expected) {
        await(() -> status(host, path) == expected);
    }

    private static void await(final BooleanSupplier condition) {
        Waits.within(PATIENCE).until(condition::getAsBoolean);
    }
}
