/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.daemon.Daemon;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.LocalCluster;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A backup has every durable state or fails, needs little memory, and leaves nothing behind. */
@Tag("full")
@Timeout(180)
final class WholeBackupTest {

    /** Only on such nodes can a map be closed. */
    private static final Config NOT_KEEPING = ConfigFactory.parseString("totemic.replicas.keep = off");

    @RegisterExtension
    final LocalCluster cluster = LocalCluster.ofNodes(2).withConfig(NOT_KEEPING);

    @TempDir
    Path directory;

    private Path file;
    private String backUp;

    private void serve() throws IOException {
        final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), "0123456789abcdef");
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        ManagementServer.serve(
                cluster.node(1).totemic(),
                ManagementSettings.at("127.0.0.1", port).withTokenFile(token));
        file = Files.createDirectories(directory.resolve("backups")).resolve("shop.backup");
        backUp = "backup " + file + " --node 127.0.0.1:" + port + " --token-file " + token;
    }

    /** Opens the map on both nodes. */
    private ReplicatedMap<Integer, byte[]> map(final String name) {
        cluster.node(2).map(name, Integer.class, byte[].class);
        return cluster.node(1).map(name, Integer.class, byte[].class);
    }

    private Place write(final String name) {
        return map(name).put(0, new byte[1]).toCompletableFuture().join();
    }

    private Place lock() {
        cluster.node(2).locks();
        final Locks.Held held = (Locks.Held) cluster.node(1)
                .locks()
                .acquire("job", LockTable.Mode.EXCLUSIVE, null)
                .toCompletableFuture()
                .join();
        held.release();
        return held.token();
    }

    private void start() {
        cluster.start(1);
        cluster.start(2);
    }

    @Test
    void shouldLeaveOutAStateMachineThatNoNodeRunsAndSaySo() throws IOException {
        write("orders");
        for (final int node : List.of(1, 2)) {
            final NodeFolder folder = new NodeFolder(cluster.stateDirectory(node), NodeId.of(node));
            Files.writeString(
                    folder.replicas().resolve(RecordFiles.nameOf("ledger")), "only its classes can read this");
        }
        serve();

        assertThat(DataCommandTest.run(0, backUp))
                .contains("totemic.map/orders", "state machine ledger is left out, because most nodes do not run it");
    }

    @Test
    void shouldNameWhatItLacksAndKeepTheEarlierFile() throws IOException {
        write("orders");
        write("open invoices");
        serve();
        DataCommandTest.run(0, backUp);
        final byte[] earlier = Files.readAllBytes(file);
        cluster.stop(1).stop(2);
        start();
        write("orders");
        serve();

        assertThat(DataCommandTest.run(1, backUp)).contains("totemic.map/open invoices is not open", "nodes 1 2");
        assertThat(file).hasBinaryContent(earlier);
        assertThat(NodeFolder.list(file.getParent())).containsExactly(file);

        final NodeFolder own = new NodeFolder(cluster.stateDirectory(1), NodeId.of(1));
        Files.delete(own.replicas().resolve(RecordFiles.nameOf("totemic.map/open invoices")));
        assertThat(DataCommandTest.run(1, backUp)).contains("is on node 2");
        assertThat(DataCommandTest.run(0, backUp + " --partial")).contains("partial: totemic.map/open invoices");
        assertThat(DataCommandTest.run(0, "verify " + file)).contains("orders").doesNotContain("invoices");
    }

    @Test
    void shouldLetANewNodeNumberItsRingsFromItsStart() throws IOException {
        write("orders");
        serve();
        DataCommandTest.run(0, backUp);
        final Path standby = file.resolveSibling("standby");

        DataCommandTest.run(0, "restore " + file + " " + standby + " --node-id 7");

        assertThat(standby.resolve("replicas_7")).isNotEmptyDirectory();
        assertThat(standby.resolve("ringid_7")).doesNotExist();
    }

    @Test
    void shouldContinueAboveAllRevisionsAndTokensOfTheOldCluster() throws IOException {
        write("orders");
        serve();
        DataCommandTest.run(0, backUp);
        // A node with a new directory takes the cluster to later rings than the other directory would begin with.
        final Path ringId = cluster.stateDirectory(1).resolve("ringid_1");
        final byte[] earlyRing = Files.readAllBytes(ringId);
        map("orders").destroy().toCompletableFuture().join();
        cluster.stop(1).stop(2);
        IoUtil.delete(cluster.stateDirectory(2).toFile(), false);
        start();
        final Place revision = write("orders");
        final Place token = lock();

        cluster.stop(1).stop(2);
        for (int node = 1; node <= 2; node++) {
            final Path state = cluster.stateDirectory(node);
            assertThat(new CommandLine(new StateCommand()).execute("set-aside", state.toString()))
                    .isZero();
            Files.write(ringId, earlyRing);
            DataCommandTest.run(0, "restore " + file + " " + state);
        }
        start();

        assertThat(map("orders").asMap()).containsOnlyKeys(0);
        assertThat(write("orders")).isGreaterThan(revision);
        assertThat(lock()).isGreaterThan(token);
    }

    private Process command(final String arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx24m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Daemon.class.getName(),
                "data"));
        command.addAll(List.of(arguments.split(" ")));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private void assertDone(final String arguments) throws Exception {
        final Process process = command(arguments);
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void shouldPassMoreThanTheHeapOfTheCommandQuickly() throws Exception {
        for (int key = 0; key < 60; key++) {
            map("files").put(key, new byte[500_000]).toCompletableFuture().join();
        }
        serve();

        // With a send buffer below one segment of the loopback interface, this takes 20 s.
        assertTimeout(Duration.ofSeconds(10), () -> DataCommandTest.run(0, backUp));
        assertDone(backUp);
        assertDone("restore " + file + " " + directory.resolve("new"));
        assertThat(new NodeFolder(directory.resolve("new"), NodeId.of(1)).stateFiles())
                .singleElement()
                .satisfies(state -> assertThat(Files.size(state)).isGreaterThan(30_000_000));
    }

    @Test
    void shouldLeaveNothingBehindAfterASignal() throws Exception {
        final byte[] stored = Files.readAllBytes(Path.of("src/test/resources/format-1.backup"));
        final Path folder = Files.createDirectory(directory.resolve("empty"));
        final Process restore = command("restore /dev/stdin " + folder.resolve("new"));
        restore.getOutputStream().write(stored, 0, stored.length - 10);
        restore.getOutputStream().flush();
        endWhen(restore, folder, ".next");

        final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/cluster/replicas", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        node.createContext("/cluster/backup", exchange -> exchange.sendResponseHeaders(200, 0));
        node.start();
        try {
            endWhen(
                    command("backup " + folder.resolve("a") + " --node 127.0.0.1:"
                            + node.getAddress().getPort()),
                    folder,
                    ".partial");
        } finally {
            node.stop(0);
        }
    }

    private static void endWhen(final Process process, final Path folder, final String ending) throws Exception {
        try {
            while (!hasFile(folder, ending)) {
                assertThat(process.isAlive()).isTrue();
                Thread.sleep(20);
            }
            // Unlike Process.destroy, this leaves its input open.
            process.toHandle().destroy();
            assertThat(process.waitFor()).isEqualTo(143);
            assertThat(folder).isEmptyDirectory();
        } finally {
            process.destroyForcibly();
        }
    }

    private static boolean hasFile(final Path folder, final String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.anyMatch(each -> each.toString().endsWith(ending));
        }
    }
}
