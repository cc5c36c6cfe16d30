/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package samples;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.totemic.client.Coordinator;
import io.totemic.config.ClusterConfig;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.queue.Job;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.LocalCluster;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The defaults on which the samples of 0.7 rely, but which only the text around them states. The figures come from the
 * pages of that release, so they cannot be adapted to a later build. Where a default has changed, the test takes the
 * upgrade step of the changelog.
 */
final class DefaultsTest extends Application {
    private static final Duration A_WHILE = Duration.ofMinutes(5);

    /** A time that is counted in ticks never ends early, but may end two ticks and a round trip late. */
    private static final Duration TICKS = ofMillis(2_500);

    /** The times of a client count from its last heartbeat. */
    private static final Duration HEARTBEAT = ofMillis(750);

    @SimulatedTest
    void shouldLetAClientLeadForItsLeaseAndKeepItsOfficeForItsSession(SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        var client = cluster.client();
        var first = client.totemic().election("billing");
        cluster.runUntil(first::isLeader, A_WHILE);
        var second = cluster.client().totemic().election("billing");

        client.cutOff();

        Duration lease = seconds("reference/clients", "a *lease* of # s");
        Duration led = timeUntil(cluster, () -> !first.isLeader());
        assertThat(led).isBetween(lease.minus(HEARTBEAT), lease);
        Duration session = seconds("reference/clients", "5 min, by default # s");
        assertThat(led.plus(timeUntil(cluster, second::isLeader)))
                .isBetween(session.minus(HEARTBEAT), session.plus(TICKS));
    }

    /** Real keepers have this default from their configuration, which the test kit does not read. */
    @Test
    void shouldConfigureAKeeperWithTheSameLease() throws IOException {
        var keeper = ClusterConfig.load(Path.of("new-type/corosync.conf"));

        assertThat(keeper.system().clientLeaseMs())
                .isEqualTo((int) figure("reference/keepers", "`totemic`, by default # ms"));
    }

    @SimulatedTest
    void shouldRetryAJobAfterPausesThatDouble(SimulatedCluster cluster) {
        var queue = openQueues(cluster).get(0);
        List<Duration> attempts = new ArrayList<>();
        queue.consume(1, job -> {
            attempts.add(cluster.now());
            throw new IOException("no route");
        });

        cluster.tolerate(IOException.class);
        queue.put("a");
        cluster.runFor(ofSeconds(60));

        assertThat(attempts).hasSizeGreaterThan(5);
        assertThat(cluster.await(queue.dead(), A_WHILE)).isEmpty();
        for (int i = 1; i < attempts.size(); i++) {
            Duration pause = seconds("develop/spring-jobs", "`max-backoff` | `#s`").multipliedBy(1L << (i - 1));
            assertThat(attempts.get(i).minus(attempts.get(i - 1))).isBetween(pause, pause.plus(TICKS));
        }
    }

    @SimulatedTest
    void shouldGiveAHandlerNoTimeLimit(SimulatedCluster cluster) {
        var lost = claim(cluster, openQueues(cluster).get(0)).whenLost().toCompletableFuture();

        cluster.runFor(A_WHILE);

        assertThat(lost).isNotDone();
    }

    @SimulatedTest
    void shouldLetTheJobOfALostNodeWait(SimulatedCluster cluster) {
        Duration pause = Duration.ofMinutes((long) figure("develop/spring-jobs", "`pause-after-loss` | `#m`"));

        assertThat(pauseAfterLoss(cluster)).isBetween(pause, pause.plus(TICKS));
    }

    @SimulatedTest
    void shouldFailACallToAMapAfterItsTimeout(SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        // The other nodes never open this map.
        var call = ReplicatedMap.open(cluster.totemic(1), "new", MapSettings.of(String.class, String.class))
                .put("a", "b")
                .toCompletableFuture();

        assertThat(timeUntil(cluster, call::isCompletedExceptionally))
                .isCloseTo(seconds("reference/maps", "with all its retries. | # s"), ofSeconds(1));
    }

    @Test
    void shouldKeepTheLimitsOfMapsAndQueues() {
        assertThat(MapSettings.LIMIT_BYTES).isEqualTo((long) figure("develop/maps", "may have # MiB by default") << 20);
        assertThat(QueueSettings.LIMIT_BYTES).isEqualTo((long) figure("reference/queues", "| # MiB by default") << 20);
    }

    @SimulatedTest
    void shouldKeepWhatAClientStoresThroughACrashOfAllKeepers(SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        cluster.await(store(cluster.client().totemic()), A_WHILE);

        cluster.crash(1, 2, 3).start().awaitOneRing();

        assertThat(cluster.await(load(cluster.client().totemic()), A_WHILE)).isEqualTo("entry job event");
    }

    @Nested
    final class OfAnEmbeddedNode {
        @RegisterExtension
        final LocalCluster cluster = LocalCluster.ofNodes(1);

        @Test
        void shouldKeepWhatItStoresThroughARestart() {
            await(store(cluster.node(1)));

            assertThat(await(load(cluster.stop(1).start(1)))).isEqualTo("entry job event");
        }
    }

    private static CompletableFuture<Void> store(Coordinator totemic) {
        return CompletableFuture.allOf(
                totemic.map("map", String.class, String.class).put("key", "entry").toCompletableFuture(),
                totemic.queue("queue", String.class).put("job").toCompletableFuture(),
                totemic.topic("topic", String.class).publish("key", "event").toCompletableFuture());
    }

    private static CompletableFuture<String> load(Coordinator totemic) {
        var job = new CompletableFuture<String>();
        var event = new CompletableFuture<String>();
        totemic.queue("queue", String.class).consume(1, next -> job.complete(" " + next.value()));
        totemic.topic("topic", String.class)
                .subscribe(From.oldest(), "", (place, key, value) -> event.complete(" " + value));
        return totemic.map("map", String.class, String.class)
                .get("key")
                .thenApply(entry -> entry.map(found -> found.value()).orElse("nothing"))
                .thenCombine(job, String::concat)
                .thenCombine(event, String::concat)
                .toCompletableFuture();
    }

    private static List<WorkQueue<String>> openQueues(SimulatedCluster cluster) {
        var queues = cluster.openOnEach(node -> ReplicatedQueue.open(node, "mails", QueueSettings.of(String.class)));
        cluster.start().awaitOneRing();
        return List.of(queues.on(1), queues.on(2));
    }

    /** Returns a job whose handler never ends. */
    private static Job<String> claim(SimulatedCluster cluster, WorkQueue<String> queue) {
        var claimed = new CompletableFuture<Job<String>>();
        queue.consumeAsync(1, job -> {
            claimed.complete(job);
            return new CompletableFuture<>();
        });
        queue.put("a");
        return cluster.await(claimed, A_WHILE);
    }

    private static Duration pauseAfterLoss(SimulatedCluster cluster) {
        var queues = openQueues(cluster);
        claim(cluster, queues.get(0));
        var again = new CompletableFuture<Job<String>>();
        queues.get(1).consume(1, again::complete);
        return timeUntil(cluster.kill(1), again::isDone);
    }

    private static Duration timeUntil(SimulatedCluster cluster, BooleanSupplier condition) {
        Duration start = cluster.now();
        return cluster.runUntil(condition, A_WHILE).now().minus(start);
    }

    private static Duration seconds(String page, String phrase) {
        return ofMillis(Math.round(1000 * figure(page, phrase)));
    }

    /** The number that stands for # where this page of 0.7 has this phrase. */
    private static double figure(String page, String phrase) {
        try {
            var number = Pattern.compile(Pattern.quote(phrase).replace("#", "\\E([0-9.]+)\\Q"))
                    .matcher(Files.readString(Path.of("../docs", page + ".md")));
            assertThat(number.find()).as("%s.md has \"%s\"", page, phrase).isTrue();
            return Double.parseDouble(number.group(1));
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }
}
