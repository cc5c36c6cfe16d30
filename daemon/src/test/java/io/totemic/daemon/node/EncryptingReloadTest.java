/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import io.totemic.daemon.keys.KeyFile;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.spi.NodeServices;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes over real sockets, whose files are changed as pcs does to turn encryption on. */
@Timeout(60)
final class EncryptingReloadTest {

    private static final String OFF = "crypto_cipher: none\ncrypto_hash: none";

    private final List<RunningNode> nodes = new ArrayList<>();
    private int port;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(RunningNode::stop);
    }

    @Test
    @Tag("full")
    void shouldTurnEncryptionOnWithoutANewRingAndNotOffAgain() throws Exception {
        port = LoneNode.freeUdpPort();
        nodes.add(start(1, OFF));
        nodes.add(start(2, OFF));
        awaitUntil(() -> ringOf(0).members().size() == 2 && ringOf(1).members().size() == 2);
        final RingId ring = ringOf(0).installedRingId();
        final Path key = directory.resolve("authkey");
        KeyFile.create(key, "k".repeat(128).getBytes(StandardCharsets.US_ASCII));
        final String on = "crypto_cipher: aes256\ncrypto_hash: sha256\nkeyfile: " + key;

        assertThat(reload(on, on.replace("aes256", "chacha20"))).asString().contains("Refused", "for chacha20");
        assertThat(reload(on, on)).isInstanceOf(ReloadResult.Made.class);

        for (final RunningNode node : nodes) {
            awaitUntil(() -> get(node.totemic().keys().status()).isEncrypted());
            awaitUntil(() ->
                    NodeServices.of(node.totemic()).journal().host().nextStart().isEmpty());
        }
        assertThat(reload(OFF, OFF)).asString().contains("Refused", "needs a restart of all nodes");
        assertThat(ringOf(0).installedRingId()).isEqualTo(ring);

        nodes.remove(1).stop();
        nodes.add(start(2, on));
        awaitUntil(() -> ringOf(1).members().size() == 2);
    }

    private ReloadResult reload(final String ofFirst, final String ofSecond) throws Exception {
        write(1, ofFirst);
        write(2, ofSecond);
        return get(NodeServices.of(nodes.get(0).totemic()).reload());
    }

    private MembershipStatus ringOf(final int index) throws Exception {
        return get(nodes.get(index).totemic().view()).membership();
    }

    private RunningNode start(final int id, final String protection) throws Exception {
        return RunningNode.start(
                write(id, protection), NodeId.of(id), ManagementSettings.at("127.0.0.1", 0), Instrumentation.NONE);
    }

    private Path write(final int id, final String protection) throws Exception {
        return Files.writeString(
                directory.resolve(id + ".conf"), """
                totem {
                    version: 2
                    cluster_name: plain
                    %s
                    interface {
                        mcastport: %d
                    }
                }
                system {
                    state_dir: %s
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                    node {
                        nodeid: 2
                        ring0_addr: 127.0.0.2
                    }
                }
                """.formatted(protection, port, directory.resolve("state-" + id)));
    }

    private static <T> T get(final CompletionStage<T> asked) throws Exception {
        return asked.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
}
