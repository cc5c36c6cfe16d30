/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.daemon.LoneNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.programs.Launcher;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a service would have to read from its system disk. Only root may lock that much memory. */
@Tag("full")
final class ResidentCodeTest {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Pattern OF_JDK = Pattern.compile(".* (\\S+)\\.[^. ]+ source: jrt:/(\\S+)");

    @TempDir
    private Path home;

    @Test
    void shouldHaveAllItsCodeInMemoryBeforeItsFirstPacket() throws IOException, InterruptedException {
        assumeThat(TrustedPath.isRoot()).isTrue();
        try (DatagramSocket peer = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            peer.setSoTimeout((int) DEADLINE.toMillis());
            final Process service = startBeside(peer.getLocalPort());
            try {
                peer.receive(new DatagramPacket(new byte[1], 1));
                final String mapped = Files.readString(Path.of("/proc/" + service.pid() + "/smaps"));

                for (final String jar : List.of("aeron-driver", "bcprov", "jackson-databind", "micrometer-core")) {
                    assertThat(mapped)
                            .as("all of " + jar)
                            .containsPattern(jar + "[^/\n]*jar\nSize: +(\\d+) kB\n(.*\n){2}Rss: +\\1 kB");
                }
                assertThat(partsOfJdkForHttp())
                        .allMatch(part -> ResidentCode.OF_JDK.contains(part)
                                || ResidentCode.OF_JDK.contains(part.substring(0, part.indexOf('/'))));
            } finally {
                service.destroy();
                assertThat(service.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
            }
        }
    }

    private Process startBeside(final int portOfPeer) throws IOException {
        Files.writeString(
                home.resolve("corosync.conf"),
                LoneNode.text(home.resolve("state"), LoneNode.freeUdpPort())
                                .replace(
                                        "nodelist {",
                                        "nodelist {\nnode {\nnodeid: 2\nring0_addr: 127.0.0.1:" + portOfPeer + "\n}")
                        + "totemic {\ncorosync_clients: no\n}\n");
        return Launcher.command(
                        home,
                        "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=classes",
                        "node -c corosync.conf --node-id 1 --http 127.0.0.1:0 --service resident")
                .start();
    }

    /** The modules and packages of the classes that the first requests load. */
    private List<String> partsOfJdkForHttp() throws IOException {
        final Path output = home.resolve(Launcher.OUTPUT);
        within(DEADLINE).until(() -> Files.readString(output).contains("HTTP on"));
        final String server = Files.readString(output).replaceFirst("(?s).*HTTP on (\\S+).*", "$1");
        final int atStart = Files.readAllLines(home.resolve("classes")).size();
        for (final String route : List.of("/", "/metrics", "/cluster/status", "/cluster/members")) {
            try (InputStream answer = URI.create(server + route).toURL().openStream()) {
                assertThat(answer).isNotEmpty();
            }
        }
        return Files.readAllLines(home.resolve("classes")).stream()
                .skip(atStart)
                .map(OF_JDK::matcher)
                .filter(Matcher::matches)
                .map(loaded -> loaded.group(2) + "/" + loaded.group(1).replace('.', '/'))
                .distinct()
                .toList();
    }
}
