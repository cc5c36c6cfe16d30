/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node starts with files of format 1. Never write these again: they stand for the files that users have. */
final class StoredMapTest {

    private static final String FILE = "replicas_1/totemic.map_limits-93361249.state";

    @TempDir
    private Path directory;

    private ActorSystem<Void> system;

    @BeforeEach
    void copyFiles() throws IOException {
        Files.createDirectories(directory.resolve(FILE).getParent());
        for (final String name : List.of("ringid_1", "lives_1", FILE)) {
            Files.copy(Path.of("src/test/resources/state-format-1", name), directory.resolve(name));
        }
    }

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        get(system.getWhenTerminated());
    }

    private Totemic start() throws Exception {
        final int port;
        try (DatagramSocket socket = new DatagramSocket(0)) {
            port = socket.getLocalPort();
        }
        final Config config =
                ConfigFactory.parseString("""
                totemic { node-id = 1, last-will = off }
                totemic.cluster {
                  totem { cluster_name = stored, secauth = off, interface.mcastport = %d }
                  system.state_dir = %s
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }]
                }""".formatted(port, ConfigUtil.quoteString(directory.toString())));
        system = ActorSystem.create(Behaviors.empty(), "stored", config.withFallback(ConfigFactory.load()));
        get(Totemic.get(system).start());
        return Totemic.get(system);
    }

    private static ReplicatedMap<String, Integer> open(final Totemic totemic) {
        return ReplicatedMap.open(totemic, "limits", MapSettings.of(String.class, Integer.class));
    }

    private static <T> T get(final CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void shouldContinueWithSnapshotAndLog() throws Exception {
        get(open(start()).put("new", 5));
        stop();

        final Map<String, Integer> values = new TreeMap<>();
        get(open(start()).read()).toMap().forEach((key, entry) -> values.put(key, entry.value()));

        assertThat(values).isEqualTo(Map.of("in the snapshot", 1, "timed", 2, "in the log", 3, "new", 5));
    }

    @Test
    void shouldNameAFileOfALaterFormatAndLeaveItAlone() throws Exception {
        final byte[] later = Files.readAllBytes(directory.resolve(FILE));
        ByteBuffer.wrap(later).putInt(8, 4);
        final CRC32C checksum = new CRC32C();
        checksum.update(later, 0, 24);
        ByteBuffer.wrap(later).putInt(24, (int) checksum.getValue());
        Files.write(directory.resolve(FILE), later);

        final Totemic totemic = start();
        final ReplicatedMap<String, Integer> map = open(totemic);

        assertThatThrownBy(() -> get(map.read())).hasMessageContainingAll(FILE, "its format is 4, must be at most 3");
        assertThat(totemic.replicas().areServing()).isFalse();
        assertThat(directory.resolve(FILE)).hasBinaryContent(later);
    }
}
