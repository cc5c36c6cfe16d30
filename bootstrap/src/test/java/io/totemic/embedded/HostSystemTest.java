/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.Totemic;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real node in an actor system whose settings and shutdown belong to the application. */
@Tag("full")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class HostSystemTest {
    private static final int BURST = 5_000;

    @TempDir
    Path directory;

    private ActorSystem<Void> system;

    private Totemic nodeWith(final String settings) throws IOException {
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            system = ActorSystem.create(
                    Behaviors.empty(),
                    "shop",
                    ConfigFactory.load(
                            ConfigFactory.parseString("""
                    totemic { node-id = 1, last-will = off }
                    totemic.cluster {
                      totem { cluster_name = shop, secauth = off, interface = [{ linknumber = 0, mcastport = %d }] }
                      system.state_dir = "%s"
                      nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }]
                    }
                    """.formatted(free.getLocalPort(), directory) + settings)));
        }
        return Totemic.get(system);
    }

    @AfterEach
    void terminate() {
        system.terminate();
        await(system.getWhenTerminated());
    }

    private static <T> T await(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static ReplicatedMap<String, String> mapOf(final Totemic node) {
        return ReplicatedMap.open(node, "stock", MapSettings.ofDurable(String.class, String.class));
    }

    @Test
    void shouldServeWhateverTheDefaultsOfTheApplicationAre() throws IOException {
        final Totemic node = nodeWith("""
                pekko.scheduler.tick-duration = 1 ms
                pekko.actor {
                  serialize-messages = on
                  typed.default-mailbox {
                    mailbox-type = "org.apache.pekko.dispatch.NonBlockingBoundedMailbox"
                    mailbox-capacity = 2
                  }
                  default-dispatcher.fork-join-executor { parallelism-max = 2, maximum-pool-size = 4 }
                  internal-dispatcher.fork-join-executor.parallelism-max = 4
                  default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size = 1
                  deployment."/*".dispatcher = pekko.actor.default-dispatcher
                  deployment."/*/*".dispatcher = pekko.actor.default-dispatcher
                }""");
        final Semaphore slowFile = new Semaphore(0);
        system.dispatchers().lookup(DispatcherSelector.blocking()).execute(slowFile::acquireUninterruptibly);
        final AtomicInteger heard = new AtomicInteger();
        final ActorRef<GroupEvent<Integer>> listener = system.systemActorOf(
                Behaviors.receiveMessage(event -> {
                    heard.addAndGet(event instanceof GroupEvent.Delivered<Integer> ? 1 : 0);
                    return Behaviors.same();
                }),
                "listener",
                MailboxSelector.fromConfig("totemic.mailbox"));
        try {
            await(node.start());
            final Group<Integer> group = await(node.join("prices", Integer.class, listener));

            IntStream.range(0, BURST)
                    .mapToObj(group::multicast)
                    .toList()
                    .forEach(sent -> await(sent).orThrow());
            Waits.awaitUntil(() -> heard.get() == BURST);

            final ReplicatedMap<String, String> map = mapOf(node);
            IntStream.range(0, 100)
                    .mapToObj(key -> map.put("key " + key, ""))
                    .toList()
                    .forEach(HostSystemTest::await);
            assertThat(await(map.read()).toMap()).hasSize(100);
            assertThat(await(Locks.open(node, "tools").acquire("saw", LockTable.Mode.EXCLUSIVE, Duration.ofDays(30))))
                    .isInstanceOfSatisfying(Locks.Held.class, Locks.Held::close);
        } finally {
            slowFile.release();
        }
    }

    @Test
    void shouldServeThePhasesOfTheShutdownInWhichPekkoHandsItsWorkOver() throws IOException {
        final Totemic node = nodeWith("");
        await(node.start());
        final ReplicatedMap<String, String> map = mapOf(node);
        final List<String> phases = List.of(
                CoordinatedShutdown.PhaseClusterLeave(),
                CoordinatedShutdown.PhaseClusterExiting(),
                CoordinatedShutdown.PhaseClusterExitingDone());
        final List<String> written = new CopyOnWriteArrayList<>();
        phases.forEach(phase -> CoordinatedShutdown.get(system)
                .addTask(
                        phase,
                        "flush",
                        () -> map.put(phase, "").thenApply(place -> {
                            written.add(phase);
                            return Done.getInstance();
                        })));

        terminate();

        assertThat(written).isEqualTo(phases);
        assertThat(node.whenTerminated().toCompletableFuture()).isCompleted();
    }
}
