/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import com.typesafe.config.*;
import io.totemic.*;
import io.totemic.client.*; // since 0.4
import io.totemic.daemon.frozen.Stored.*;
import io.totemic.daemon.host.HostReset; // since 0.4
import io.totemic.lock.*;
import io.totemic.management.*;
import io.totemic.map.*;
import io.totemic.protocol.NodeId;
import io.totemic.queue.*; // since 0.4
import io.totemic.replicated.*;
import io.totemic.storage.NodeFolder; // since 0.4
import io.totemic.topic.*; // since 0.4
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import org.apache.pekko.actor.typed.*;
import org.apache.pekko.actor.typed.javadsl.*;

/**
 * Stores every type with the API of a release, in the working directory, and ends like a power failure. See README.md.
 *
 * <p>Arguments: application or daemons, the release, the UDP port, and the HTTP port.
 */
final class Writer {

    private static final Duration LONG = Duration.ofDays(300);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<Node> NODES = new ArrayList<>();
    private static String cluster;
    private static String release;
    private static int port;
    private static int httpPort;

    public static void main(final String[] arguments) {
        cluster = arguments[0];
        release = arguments[1];
        port = Integer.parseInt(arguments[2]);
        httpPort = Integer.parseInt(arguments[3]);
        try {
            switch (cluster) {
                case "application" -> writeApplication();
                case "daemons" -> writeAsClient(); // since 0.4
                default -> throw new IllegalArgumentException(cluster);
            }
            // A write waits only for the disks of a majority.
            Thread.sleep(1_500);
            Runtime.getRuntime().halt(0);
        } catch (final Throwable failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** The cluster grows between the halves, which gives it a second roster and puts the first into snapshots. */
    private static void writeApplication() throws Exception {
        // The packaged node does this with the directory of Corosync.
        new HostReset(Path.of("corosync"), new NodeFolder(Path.of("application/1"), NodeId.of(1))) // since 0.4
                .follow("frozen"); // since 0.4
        final int size = Files.exists(Path.of("application/3/roster_3")) ? 3 : 2;
        for (int id = 1; id <= size; id++) {
            NODES.add(new Node(id, size));
        }
        final Node first = NODES.get(0);
        awaitServing();
        first.write(release + "a");
        if (size == 2) {
            final Object result = join(first.totemic.reload(config(1, 3)));
            check(result.getClass().getSimpleName().equals("Made"), result);
            NODES.add(new Node(3, 3));
            awaitServing();
        }
        first.write(release + "b");
        note("ring", join(first.totemic.view()).membership().ringId().seq());
        note("cluster", join(first.totemic.quorum().status()).roster().cluster()); // since 0.3
        // since 0.3 {
        ManagementServer.serve(
                first.totemic, ManagementSettings.at("127.0.0.1", httpPort).withTokenFile(Path.of("token")));
        backUp();
        // }
    }

    // since 0.4 {
    /** The script restarts a daemon between the halves, which then writes a snapshot while the session lives. */
    private static void writeAsClient() throws Exception {
        final TotemicClient client = TotemicClient.builder("http://127.0.0.1:" + httpPort)
                .name("writer") // since 0.5
                .tokenFile(Path.of("client-token"))
                .connect();
        for (final String half : List.of(release + "a", release + "b")) {
            note("half", half);
            writeTexts(client.map("texts", String.class, String.class), half);
            writeMails(client.queue("mails", String.class), half);
            writeAlerts(client.topic("alerts", String.class), half);
            final FencedLock lock = client.lock("lock");
            check(lock.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS), "the lock was not granted");
            note("lock", lock.token());
            lock.unlock();
            Files.writeString(Path.of("half"), "");
            await(() -> Files.exists(Path.of("restarted")));
        }
        backUp();
    }
    // }

    private static void awaitServing() throws Exception {
        await(() -> NODES.stream().allMatch(node -> node.totemic.replicas().areServing()));
        for (final Node node : NODES) {
            join(node.texts.read());
        }
        Thread.sleep(2_000);
    }

    private static Config config(final int id, final int size) {
        final StringBuilder nodes = new StringBuilder();
        for (int each = 1; each <= size; each++) {
            nodes.append("{ nodeid = %d, ring0_addr = \"127.0.0.%d\" }\n".formatted(each, each));
        }
        return ConfigFactory.parseString("""
                totemic.node-id = %d
                totemic.replicas.budget = 16 MiB
                totemic.cluster {
                  totem { cluster_name = frozen, keyfile = authkey, token = 1500, interface.mcastport = %d }
                  quorum.provider = corosync_votequorum
                  system.state_dir = "%s"
                  nodelist.node = [%s]
                }""".formatted(id, port, Path.of("application/" + id).toAbsolutePath(), nodes))
                .withFallback(ConfigFactory.load());
    }

    /** A node that has opened every state. */
    private static final class Node {
        private final ActorSystem<Void> system;
        private final Totemic totemic;
        private final ReplicatedMap<String, String> texts;
        private final ReplicatedMap<OrderId, Order> orders;
        private final ReplicatedMap<Team, Long> teams;
        private final ReplicatedMap<Payment, Payment> payments; // since 0.3
        private final ReplicatedMap<String, String> guarded; // since 0.5
        private final ReplicatedMap<String, String> swept; // since 0.6
        private final ReplicatedMap<String, Long> counts; // since 0.7
        private final SharedStore bank; // since 0.7
        private final WorkQueue<String> receipts; // since 0.7
        private final Topic<String> transfers; // since 0.7
        private final List<ActorRef<ReplicatedStateMachine.Command<String, String, String>>> journals;
        private final Locks locks;
        private final LeaderElection election;
        private final Map<String, WorkQueue<String>> queues = new HashMap<>(); // since 0.4
        private final Topic<String> alerts; // since 0.4
        private final Topic<String> latest; // since 0.4

        Node(final int id, final int size) throws Exception {
            system = ActorSystem.create(Behaviors.empty(), "frozen", config(id, size));
            totemic = Totemic.get(system);
            join(totemic.start());
            texts = map("texts", String.class, String.class);
            orders = map("orders", OrderId.class, Order.class);
            teams = map("teams", Team.class, Long.class);
            payments = map("payments", Payment.class, Payment.class); // since 0.3
            guarded = map("guarded", String.class, String.class); // since 0.5
            swept = map("swept", String.class, String.class); // since 0.6
            counts = map("counts", String.class, Long.class); // since 0.7
            // since 0.7 {
            bank = Coordinator.of(totemic).store("bank");
            receipts = Coordinator.of(totemic).queue("receipts", String.class);
            transfers = Coordinator.of(totemic).topic("transfers", String.class);
            // }
            final PayloadCodec<String> text = totemic.codecOf(String.class);
            final var settings = ReplicationSettings.of(text, text).durable();
            journals = List.of(
                    spawn(ReplicatedStateMachine.create(totemic, "journal", new Journal(), settings), "journal"),
                    spawn(ExactlyOnce.create(totemic, "once", new Journal(), settings, text), "once"));
            locks = Locks.open(totemic, "totemic.default");
            election = LeaderElection.open(totemic, "boss");
            // since 0.4 {
            for (final String name : List.of("mails", "timers", "dead", "failed", "claimed", "outage")) {
                queues.put(name, ReplicatedQueue.open(totemic, name, QueueSettings.of(String.class)));
            }
            final TopicSettings<String> events = TopicSettings.of(String.class).durable();
            alerts = ReplicatedTopic.open(totemic, "alerts", events.withMaxAge(LONG));
            latest = ReplicatedTopic.open(totemic, "latest", events.withMaxEvents(3));
            // }
        }

        private <K, V> ReplicatedMap<K, V> map(final String name, final Class<K> keys, final Class<V> values) {
            return ReplicatedMap.open(totemic, name, MapSettings.of(keys, values).durable());
        }

        private <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
            return system.systemActorOf(behavior, name, Props.empty());
        }

        void write(final String half) throws Exception {
            note("half", half);
            writeTexts(texts, half);
            join(orders.put(new OrderId(half, "de", 17), Order.TEA));
            join(teams.put(new Team(half, new LinkedHashSet<>(List.of("cleo", "anna", "ben"))), 3L));
            join(payments.put(new Card(half), new Voucher(half, 500))); // since 0.3
            for (final var journal : journals) {
                final Object answer = join(AskPattern.<ReplicatedStateMachine.Command<String, String, String>,
                        ReplicatedStateMachine.Answer<String>>ask(
                        journal, to -> new ReplicatedStateMachine.Execute<>(half, to), PATIENCE, system.scheduler()));
                check(answer instanceof ReplicatedStateMachine.Done, answer);
            }
            final var held = (Locks.Held) join(locks.acquire("lock", LockTable.Mode.EXCLUSIVE, PATIENCE));
            note("lock", held.token());
            // since 0.5 {
            join(guarded.setLimitBytes(2_000_000));
            join(guarded.fencedBy("fence", held.token()).put(half, "fenced"));
            // So large a state is noted in the file of sizes.
            join(guarded.put("large", "x".repeat(900_000)));
            // }
            join(held.release());
            await(() -> NODES.stream().anyMatch(node -> node.election.token().isPresent()));
            for (final Node node : NODES) {
                node.election.token().ifPresent(token -> note("leader", token));
            }
            writeSweptFences(half); // since 0.6
            note("sum", join(counts.add("sum", 21))); // since 0.7
            writeTransaction(half); // since 0.7
            writeMails(queues.get("mails"), half); // since 0.4
            writeOtherJobs(half); // since 0.4
            writeAlerts(alerts, half); // since 0.4
            join(latest.publish("", half + "/1")); // since 0.4
            join(latest.publish("", half + "/2")); // since 0.4
        }

        // since 0.7 {
        /** The topic takes the event. The queue is too small for the job, which stays in the store. */
        private void writeTransaction(final String half) {
            final SharedMap<String, Long> balances = bank.map("balances", String.class, Long.class);
            join(receipts.setLimitBytes(2_000));
            join(balances.put("closed/" + half, 0L));
            bank.transactAndWait(tx -> {
                balances.removePrefix(tx, "closed/");
                balances.put(tx, half, 70L);
                receipts.put(tx, half + " ".repeat(5_000));
                transfers.publish(tx, "", half);
                return null;
            });
            note("transaction", half);
        }
        // }

        // since 0.6 {
        /** A map with so small a limit sweeps after eight fences. */
        private void writeSweptFences(final String half) throws Exception {
            join(swept.setLimitBytes(12_000));
            for (int order = 0; order < 20; order++) {
                final String key = half + "/" + order;
                final var held = (Locks.Held) join(locks.acquire(key, LockTable.Mode.EXCLUSIVE, PATIENCE));
                join(swept.fencedBy(key, held.token()).put(half, "order " + order));
                if (order == 0) {
                    note(half + ".swept", held.token());
                }
                join(held.release());
            }
        }
        // }

        // since 0.4 {
        private void writeOtherJobs(final String half) throws Exception {
            join(queues.get("timers").repeat(half + "/every", "ping", Schedule.every(LONG)));
            join(queues.get("timers")
                    .repeat(half + "/cron", "digest", Schedule.cron("0 6 29 2 *", ZoneId.of("Europe/Berlin"))));
            final WorkQueue<String> dead = queues.get("dead");
            final WorkQueue<String> failed = queues.get("failed");
            final WorkQueue<String> claimed = queues.get("claimed");
            final WorkQueue<String> outage = queues.get("outage");
            final Redelivery slowly = Redelivery.DEFAULT
                    .withRetriesFor(Duration.ofDays(7)) // since 0.6
                    .withBackoff(Duration.ofDays(1), Duration.ofDays(1));
            final WorkQueue.Handler<String> failing = job -> {
                throw new IllegalStateException("no luck");
            };
            // Twelve jobs that fail in a row are an outage.
            for (int job = 0; job < 12; job++) {
                join(outage.put(half + "/" + job, "stuck"));
            }
            if (half.endsWith("a")) {
                dead.consume(1, Redelivery.DEFAULT.withMaxAttempts(1), failing);
                failed.consume(1, slowly, failing);
                outage.consume(24, slowly, failing);
                final Redelivery patiently = Redelivery.DEFAULT
                        .withPauseAfterLoss(Duration.ZERO) // since 0.5
                        .withMaxAttempts(100)
                        .withAckWait(Duration.ofHours(1));
                claimed.consumeAsync(24, patiently, job -> {
                    note("claim", job.token());
                    return new CompletableFuture<Void>();
                });
            }
            join(dead.put(half, "first"));
            await(() -> isIdle(dead));
            check(join(dead.put(half, "second")), "the dead job was not replaced"); // since 0.7
            note(half + ".replaced", "second"); // since 0.7
            join(failed.put(half, "failed"));
            join(claimed.put(half, "claimed"));
            await(() -> isIdle(dead) && isIdle(failed));
            await(() -> join(claimed.counts()).ready() + join(claimed.counts()).waiting() == 0);
        }

        private static boolean isIdle(final WorkQueue<String> queue) {
            final JobCounts counts = join(queue.counts());
            return counts.ready() + counts.claimed() == 0;
        }
        // }
    }

    private static void writeTexts(final ReplicatedMap<String, String> texts, final String half) { // before 0.4
    private static void writeTexts(final SharedMap<String, String> texts, final String half) { // since 0.4
        note(half + ".revision", join(texts.put(half + "/plain", "gr\u00fc\u00df dich")));
        join(texts.replace(half + "/replaced", join(texts.put(half + "/replaced", "old")), "new"));
        join(texts.update(half + "/updated", old -> old.orElse("") + "once"));
        join(texts.put(half + "/removed", "gone"));
        join(texts.write(List.of(Write.remove(half + "/removed"), Write.put(half + "/atomic", "together"))));
        join(texts.put(half + "/lasting", "for long", Lifetime.atLeast(LONG))); // before 0.3
        join(texts.put(half + "/ephemeral", "gone", Lifetime.WHILE_HERE)); // before 0.3
        join(texts.put(half + "/lasting", "for long", Lifetime.ttl(LONG))); // since 0.3
        join(texts.put(half + "/ephemeral", "gone", Lifetime.EPHEMERAL)); // since 0.3
    }

    // since 0.4 {
    private static void writeMails(final WorkQueue<String> mails, final String half) {
        join(mails.setLimitBytes(100_000)); // since 0.5
        join(mails.put(half + "/named", half + " named"));
        join(mails.put(half + " unnamed"));
        join(mails.put(half + "/delayed", "later", Due.after(LONG)));
        join(mails.put(half + "/dated", "later", Due.at(Instant.parse("2100-01-01T00:00:00Z"))));
        join(mails.put(half + "/cancelled", "gone"));
        join(mails.cancel(half + "/cancelled"));
    }

    private static void writeAlerts(final Topic<String> alerts, final String half) {
        note(half + ".event", join(alerts.publish("disk", half + "/1")));
        join(alerts.publish("", half + "/2"));
    }
    // }

    /** Runs the release's own command, and repeats it while the server starts. */
    private static void backUp() throws Exception {
        final ProcessBuilder command = new ProcessBuilder(
                        System.getProperty("launcher"), "data", "backup", cluster + "/backup", "--token-file", "token",
                        "--node", "127.0.0.1:" + httpPort)
                .inheritIO();
        await(() -> command.start().waitFor() == 0);
    }

    /** Tells the test something that only this run knows. */
    private static synchronized void note(final String name, final Object value) {
        final Object text = value instanceof Place place ? place.life() + " " + place.index() : value;
        try {
            final Path file = Path.of(cluster, "notes");
            Files.writeString(file, name + "=" + text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final java.io.IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static void await(final Callable<Boolean> condition) throws Exception {
        final Instant deadline = Instant.now().plus(PATIENCE);
        while (!condition.call()) {
            check(Instant.now().isBefore(deadline), "the wait has timed out");
            Thread.sleep(100);
        }
    }

    private static void check(final boolean isTrue, final Object problem) {
        if (!isTrue) {
            throw new IllegalStateException(problem.toString());
        }
    }
}
