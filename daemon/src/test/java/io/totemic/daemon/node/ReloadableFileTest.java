/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ConfigEdition;
import io.totemic.config.NextStart;
import io.totemic.daemon.LoneNode;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.spi.NodeServices;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running node whose files change. It is alone, so it agrees with itself. */
@Timeout(60)
class ReloadableFileTest {

    @TempDir
    private static Path directory;

    private static Path file;
    private static String text;
    private static RunningNode node;

    @BeforeAll
    static void start() throws Exception {
        text = """
                totem {
                    version: 2
                    cluster_name: alone
                    token: 1000
                    keyfile: %s
                    interface {
                        mcastport: %d
                    }
                }
                quorum {
                    provider: corosync_votequorum
                }
                system {
                    state_dir: %s
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                }
                """.formatted(directory.resolve("authkey"), LoneNode.freeUdpPort(), directory);
        file = directory.resolve("corosync.conf");
        Files.writeString(file, text);
        writeKey('a');
        final ConfigEdition edition = ConfigEdition.read(file);
        final ReloadableFile reloadable = new ReloadableFile(file, edition);
        node = RunningNode.start(
                edition.config(),
                LoneNode.SELF,
                ManagementSettings.at("127.0.0.1", 0),
                Instrumentation.NONE.withFile(reloadable),
                (system, totemic) -> reloadable.change(totemic));
        awaitUntil(() -> get(node.totemic().quorum().status()).verdict().state() == QuorumVerdict.State.QUORATE);
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.stop();
        }
    }

    private static <T> T get(final CompletionStage<T> asked) throws Exception {
        return asked.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private static byte[] secret(final char letter) {
        return String.valueOf(letter).repeat(128).getBytes(StandardCharsets.US_ASCII);
    }

    private static void writeKey(final char letter) throws Exception {
        final Path key = directory.resolve("authkey.new");
        Files.write(key, secret(letter));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        Files.move(key, directory.resolve("authkey"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static ReloadResult reload(final String from, final String to) throws Exception {
        assertThat(text).contains(from);
        Files.writeString(file, text.replace(from, to));
        return get(NodeServices.of(node.totemic()).reload());
    }

    private static List<String> refusals(final String from, final String to) throws Exception {
        return ((ReloadResult.Refused) reload(from, to)).reasons();
    }

    @Test
    void shouldChangeTimersWhileItRuns() throws Exception {
        assertThat(reload("token: 1000", "token: 2000")).isInstanceOf(ReloadResult.Made.class);

        awaitUntil(() ->
                get(NodeServices.of(node.totemic()).settings()).membership().tokenNs() == 2_000_000_000L);
    }

    @Test
    void shouldReplaceTheKeyByThatInTheFile() throws Exception {
        final int next = new ClusterKey(secret('b')).keyId();
        writeKey('b');
        assertThat(reload("", "")).isInstanceOf(ReloadResult.Made.class);

        awaitUntil(() -> get(node.totemic().keys().status()).live().equals(List.of(next)));
        final KeyStatus status = get(node.totemic().keys().status());
        assertThat(status.own().active()).isEqualTo(next);
    }

    private static String nextStart() {
        return NodeServices.of(node.totemic())
                .journal()
                .host()
                .nextStart()
                .map(NextStart::sentence)
                .orElse("");
    }

    private static void mend() throws Exception {
        assertThat(reload("", "")).isInstanceOf(ReloadResult.Made.class);
        awaitUntil(() -> nextStart().isEmpty());
    }

    @Test
    void shouldNoticeWithoutAReloadThatOthersCanReadTheKey() throws Exception {
        mend();
        final Path key = directory.resolve("authkey");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--r--r--"));
        try {
            awaitUntil(() -> nextStart().contains("whose mode is r--r--r--"));

            assertThat(nextStart()).startsWith("this node would not start again");
            assertThat(page("/cluster/status")).contains("\"warning\"", "this node would not start again");
            assertThat(page("/metrics")).contains("totemic_next_start_problem{outcome=\"fails\"} 1");
        } finally {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        }
        mend();
    }

    @Test
    void shouldNoticeWithoutAReloadThatAPathOrTheOwnAddressIsMistyped() throws Exception {
        mend();
        Files.writeString(file, text.replace("state_dir: " + directory, "state_dir: " + file.resolve("state")));
        awaitUntil(() -> nextStart().contains("system.state_dir") && nextStart().contains("is not a directory"));

        Files.writeString(file, text + "logging {\n to_logfile: yes\n logfile: " + directory + "\n}\n");
        awaitUntil(() -> nextStart().contains("logging.logfile") && nextStart().contains("is a directory"));

        // The address is only compared with those of this host.
        Files.writeString(file, text.replace("127.0.0.1", "203.0.113.77"));
        awaitUntil(() -> nextStart().contains("lists it at 203.0.113.77, which this host does not have"));
        mend();
    }

    private static String page(final String path) throws Exception {
        try (InputStream body = URI.create(node.httpUrl() + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldSayWhatARestartWouldDoWithARefusedFile() throws Exception {
        refusals("token: 1000", "netmtu: 1400");
        awaitUntil(() -> nextStart().contains("totem.netmtu is 1400, which needs a restart of the node"));

        refusals("token: 1000", "key secret");
        awaitUntil(() -> nextStart().contains("has a mistake in line 4"));
        assertThat(nextStart()).doesNotContain("secret");

        Files.delete(file);
        get(NodeServices.of(node.totemic()).reload());
        awaitUntil(() -> nextStart().contains("does not exist"));
        mend();
    }

    @Test
    void shouldNameWhatItCannotChange() throws Exception {
        assertThat(refusals("cluster_name: alone", "cluster_name: other"))
                .containsExactly("node 1: " + file
                        + ":3: totem.cluster_name is other, which needs a restart of all nodes: stop"
                        + " them together, as a rolling restart loses quorum");
        assertThat(refusals("token: 1000", "token: x"))
                .singleElement()
                .asString()
                .startsWith("node 1: " + file + ":4: totem.token is x, must be a whole number");
        assertThat(refusals("nodeid: 1", "nodeid: 2"))
                .anyMatch(reason -> reason.endsWith("nodelist does not have node 1, which is this node: stop it"));
    }
}
