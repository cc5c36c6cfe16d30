/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.keeper.Keeper;
import io.totemic.lock.LockTable;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Write;
import io.totemic.queue.Redelivery;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.junit.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("full")
@Timeout(180)
final class DataCommandTest {

    @RegisterExtension
    final LocalCluster cluster = LocalCluster.ofNodes(3);

    @TempDir
    Path directory;

    private String node;
    private String withToken;

    private void serve() throws IOException {
        final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), "0123456789abcdef\n");
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        ManagementServer.serve(
                cluster.node(1).totemic(),
                ManagementSettings.at("127.0.0.1", port).withTokenFile(token).writable());
        node = " --node 127.0.0.1:" + port;
        withToken = node + " --token-file " + token;
    }

    static String run(final int status, final String arguments) {
        final StringWriter text = new StringWriter();
        final int actual = new CommandLine(new DataCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.split(" "));
        assertThat(actual).as(text.toString()).isEqualTo(status);
        return text.toString().replaceAll(" +", " ");
    }

    private ReplicatedMap<String, Integer> orders(final int id) {
        return cluster.node(id).map("orders", String.class, Integer.class);
    }

    private List<ReplicatedMap<String, String>> openAll() {
        IntStream.rangeClosed(1, 3).forEach(this::orders);
        return cluster.nodes().stream()
                .map(each ->
                        ReplicatedMap.open(each.totemic(), "cache", MapSettings.ofInMemory(String.class, String.class)))
                .toList();
    }

    private void awaitOutput(final String command, final String text) throws InterruptedException {
        awaitUntil(() ->
                run(0, command + (command.equals("locks") ? withToken : node)).contains(text));
    }

    @Test
    void shouldShowStateAndRecoverIt() throws Exception {
        serve();
        openAll().get(0).asMap().put("a\u001b", "b");
        orders(1)
                .write(IntStream.range(0, 2_500)
                        .mapToObj(i -> Write.put("k" + i, i))
                        .toList())
                .toCompletableFuture()
                .join();
        cluster.node(2).election("billing");
        cluster.node(1)
                .locks()
                .acquire("report", LockTable.Mode.SHARED, null)
                .toCompletableFuture()
                .join();
        cluster.node(3).locks().acquire("report", LockTable.Mode.EXCLUSIVE, null);
        awaitOutput("locks", "report shared 1 3 ");
        cluster.node(1).election("billing");
        awaitOutput("leaders", "billing election 2 1 ");
        assertThat(run(0, "list" + node))
                .containsPattern("\norders map yes 2500 [\\d.]+ KiB of 64 MiB yes")
                .contains("All state together: ");
        assertThat(run(0, "entries orders --json" + withToken).lines())
                .hasSize(2_500)
                .doesNotHaveDuplicates();
        assertThat(run(0, "entries cache" + withToken)).contains("a? ");
        assertThat(run(0, "entries totemic.map/cache" + withToken)).contains("a? ");
        assertThat(run(1, "entries a\u001b" + withToken)).contains("no map a? is open");
        assertThat(run(0, "locks" + withToken)).containsPattern(" \\d\\d:\\d\\d:\\d\\d$");
        final String recover = "recover totemic.map/cache --accept-data-loss";
        for (final String guarded : List.of("entries orders", "backup " + directory.resolve("a"), recover)) {
            assertThat(run(1, guarded + node)).contains("401");
        }
        assertThat(run(1, recover + withToken)).contains("not waiting");

        cluster.isolate(1);
        assertThat(run(1, "backup " + directory.resolve("a") + withToken)).contains("orders cannot be read");
        assertThat(directory.resolve("a")).doesNotExist();
        cluster.stop(1).stop(2).stop(3).heal();
        IntStream.rangeClosed(1, 3).forEach(cluster::start);
        serve();
        final ReplicatedMap<String, String> lost = openAll().get(0);
        awaitOutput("list", "the state is lost");
        run(0, recover.replace("totemic.map/", "") + withToken);
        assertThat(lost.asMap()).isEmpty();
    }

    @Test
    void shouldShowRolesJobsAndEventsAndChangeJobsOnAKeeper() throws Exception {
        serve();
        Keeper.start(cluster.node(1).totemic());
        for (final int id : List.of(2, 3)) {
            cluster.node(id).roles("import", List.of("eu"), Redundancy.of(1, 1), new Roles.Listener() {});
            cluster.node(id).queue("mails", String.class);
            cluster.node(id).topic("alerts", String.class).publish("disk", "full");
            awaitOutput("roles", id == 2 ? "import eu 2 - yes" : "import eu 2 3 yes");
        }
        final WorkQueue<String> mails = cluster.node(2).queue("mails", String.class);
        List.of("a&1", "b", "c").forEach(id -> mails.put(id, "hello"));
        final AutoCloseable worker = mails.consume(3, Redelivery.DEFAULT.withMaxAttempts(1), job -> {
            throw new IOException("no such mailbox");
        });
        awaitOutput("list", "dead=3,consumers=1");
        worker.close();
        awaitOutput("list", "dead=3,consumers=0");
        awaitOutput("list", "alerts topic yes 2 ");
        assertThat(run(0, "list" + node)).contains("import roles no 1 ", "redundant=1", "mails queue yes 3 ");
        assertThat(run(0, "locks" + withToken)).doesNotContain("import");
        assertThat(run(0, "events alerts" + withToken)).contains(" disk yes full");
        for (final String guarded : List.of(
                "events alerts", "jobs mails", "jobs mails --dead", "retry mails b", "cancel mails b", "purge mails")) {
            assertThat(run(1, guarded + node)).contains("401");
        }
        assertThat(run(2, "retry mails" + withToken)).contains("--all-dead");
        assertThat(run(1, "retry totemic.topic/alerts b" + withToken)).contains("no queue");
        assertThat(run(3, "retry mails z a&1" + withToken)).contains("no dead job z", "Retried a&1");
        assertThat(run(0, "jobs mails --dead" + withToken))
                .contains("no such mailbox hello")
                .doesNotContain("a&1");
        assertThat(run(0, "cancel mails --all-dead" + withToken).lines()).containsExactly("Cancelled b", "Cancelled c");
        assertThat(run(0, "jobs mails" + withToken)).hasLineCount(2).contains("a&1 ready 0 ");

        final WorkQueue<String> backlog = cluster.node(1).queue("backlog", String.class);
        IntStream.range(0, 4_500).forEach(any -> backlog.put("old"));
        backlog.repeat("nightly", "", Schedule.every(Duration.ofDays(1)))
                .toCompletableFuture()
                .join();
        assertThat(run(0, "purge backlog" + withToken)).contains("Removed 4500 jobs");
        assertThat(run(0, "jobs backlog" + withToken)).hasLineCount(2).contains("nightly");

        cluster.isolate(1);
        awaitUntil(() -> run(0, "jobs mails --json" + withToken).contains("\"isCurrent\":false"));
        assertThat(run(1, "cancel mails a&1" + withToken)).contains("does not serve");
    }

    @Test
    void shouldRestoreEveryConfirmedWriteIntoANewCluster() throws Exception {
        serve();
        openAll();
        final AtomicInteger confirmed = new AtomicInteger();
        final AtomicBoolean isLoaded = new AtomicBoolean(true);
        final CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            while (isLoaded.get()) {
                orders(2).asMap().put("k" + confirmed.get(), 1);
                confirmed.incrementAndGet();
            }
        });
        awaitUntil(() -> confirmed.get() >= 100);
        final int before = confirmed.get();
        final Path file = directory.resolve("backup");
        assertThat(run(0, "backup " + file + withToken)).contains("not durable: totemic.map/cache");
        isLoaded.set(false);
        load.join();
        final Place last = orders(2).put("after", 1).toCompletableFuture().join();

        final String restore = "restore " + file + " ";
        assertThat(run(1, restore + cluster.stateDirectory(1))).contains("is running");
        cluster.stop(1).stop(2).stop(3);
        assertThat(run(1, restore + cluster.stateDirectory(1))).contains("set-aside");
        assertThat(new CommandLine(new StateCommand())
                        .execute("set-aside", cluster.stateDirectory(2).toString()))
                .isZero();
        IoUtil.delete(cluster.stateDirectory(1).toFile(), false);
        IoUtil.delete(cluster.stateDirectory(3).toFile(), false);
        run(0, restore + cluster.stateDirectory(2));
        run(0, restore + cluster.stateDirectory(3));
        IntStream.rangeClosed(1, 3).forEach(cluster::start);
        openAll();

        assertThat(Map.copyOf(orders(1).asMap()).keySet())
                .containsAll(IntStream.range(0, before).mapToObj(i -> "k" + i).toList())
                .doesNotContain("after");
        assertThat(orders(1).put("new", 1).toCompletableFuture().join()).isGreaterThan(last);
    }

    @Test
    void shouldAskTheNextKeeperOfAFolder() throws IOException {
        serve();
        IntStream.of(2, 3).forEach(this::orders);
        orders(1).asMap().put("tea", 1);
        final String down;
        try (ServerSocket free = new ServerSocket(0)) {
            down = "http://127.0.0.1:" + free.getLocalPort();
        }
        Files.writeString(directory.resolve("token"), "0123456789abcdef\n");
        final String backUp = "backup " + directory.resolve("backup") + " --folder " + directory;

        Files.writeString(directory.resolve("servers"), down + "\n" + node.replace(" --node ", "http://"));
        run(0, backUp);
        Files.writeString(directory.resolve("servers"), down + "\n" + down + "/other");

        assertThat(directory.resolve("backup")).isNotEmptyFile();
        assertThat(run(1, backUp)).contains("no node answers at " + down + ":", down + "/other");
    }
}
