/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.protocol.ReloadResult;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of {@code docs/develop/pekko-cluster.md}, on three real actor systems under load. */
@Tag("slow")
final class LifeCycleTest {
    private static final String RESOLVER = """
            pekko.cluster {
              downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
              singleton.use-lease = ""
              sharding.use-lease = ""
            }
            """;
    private static final String MIXED = "pekko.cluster.configuration-compatibility-check.enforce-on-join = off\n";
    private static final String MEMBER = "pekko.extensions += \"io.totemic.coordination.TotemicMember\"\n";
    private static final String NODELIST = "totemic.cluster.nodelist.node";

    @TempDir
    Path directory;

    private final AtomicInteger starts = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private final AtomicInteger stopMessages = new AtomicInteger();

    /** Unlike in the other tests, somebody is left to take over, and hand-overs get their time. */
    private static Config with(final String settings) {
        return ConfigFactory.parseString(settings + """

                pekko.cluster.split-brain-resolver.stable-after = 3 s
                pekko.coordinated-shutdown.phases {
                  cluster-sharding-shutdown-region.timeout = 5 s
                  cluster-exiting.timeout = 10 s
                }""")
                .withFallback(ConfigFactory.load("three-nodes"))
                .resolve();
    }

    @Test
    void shouldGoFromTheResolverToTotemicAndBackWithoutRunningAnythingTwice() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(with(RESOLVER + "shop.has-cuttable-node = off"), directory)) {
            cluster.start();
            cluster.startActors();

            cluster.deploy(with(RESOLVER + MEMBER));
            // The members that still have the resolver must not be taken for outsiders.
            cluster.deploy(with(MIXED + "totemic.pekko.downing.join-within = 4 s"));
            cluster.deploy(with(""));

            final List<PekkoSystem> oldest = List.of(cluster.node(1));
            cluster.cut(oldest, cluster.without(oldest));
            cluster.await("the member that is cut off shuts down", cluster.node(1)::hasEnded);
            cluster.awaitAgreement();
            cluster.awaitService(cluster.running());
            assertThat(cluster.running()).isEqualTo(cluster.without(oldest));

            cluster.configure(with(RESOLVER + MEMBER + MIXED));
            cluster.restartEnded();
            cluster.heal();
            cluster.awaitAgreement();
            cluster.deploy(with(RESOLVER + MEMBER + MIXED));
            assertThat(cluster.instances().overlaps()).isEmpty();
        }
    }

    @Test
    void shouldRemoveAMemberWhoseNodeNeverReachesTheRing() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(with("totemic.pekko.downing.join-within = 8 s"), directory)) {
            cluster.start();
            cluster.startActors();
            cluster.stop(3);

            cluster.configure(with("shop.has-cuttable-node = off"));
            cluster.restartEnded();
            cluster.awaitAgreement();
            cluster.await("the member without a node shuts down", cluster.node(3)::hasEnded);

            cluster.awaitService(cluster.running());
            assertThat(cluster.running()).containsExactly(cluster.node(1), cluster.node(2));
        }
    }

    private Behavior<String> exporter() {
        return Behaviors.setup(context -> {
            starts.incrementAndGet();
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            return Behaviors.receive(String.class)
                    .onMessageEquals("stop", () -> {
                        stopMessages.incrementAndGet();
                        context.scheduleOnce(Duration.ofSeconds(6), context.getSelf(), "finished");
                        return Behaviors.same();
                    })
                    .onMessageEquals("finished", Behaviors::stopped)
                    .onSignal(PostStop.class, signal -> {
                        running.decrementAndGet();
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** The singleton needs longer to stop than the others would wait for a member that is outside the ring. */
    @Test
    void shouldLetASlowSingletonFinishBeforeItsSuccessorStarts() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(with(""), directory)) {
            cluster.start();
            cluster.running()
                    .forEach(each -> ClusterSingleton.get(Adapter.toTyped(each.system()))
                            .init(SingletonActor.of(exporter(), "exporter").withStopMessage("stop")));
            cluster.await("the singleton starts", () -> starts.get() == 1);

            cluster.stop(1);
            cluster.await("the singleton has moved", () -> starts.get() == 2);

            assertThat(most).hasValue(1);
            assertThat(stopMessages).hasValue(1);
        }
    }

    @Test
    void shouldKeepTheLeaseOfASingletonThatIsBusyBeyondThePatienceOfPekko() throws SocketException {
        final Config config = ConfigFactory.parseString(
                        "pekko.coordinated-shutdown.phases.cluster-exiting.timeout = 2 s")
                .withFallback(with(""));
        final Behavior<String> busy = Behaviors.setup(context -> {
            starts.incrementAndGet();
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            return Behaviors.receive(String.class)
                    .onSignal(PostStop.class, signal -> {
                        Thread.sleep(starts.get() == 1 ? 8_000 : 0);
                        running.decrementAndGet();
                        return Behaviors.same();
                    })
                    .build();
        });
        try (PekkoCluster cluster = new PekkoCluster(config, directory)) {
            cluster.start();
            cluster.running()
                    .forEach(each -> ClusterSingleton.get(Adapter.toTyped(each.system()))
                            .init(SingletonActor.of(busy, "exporter").withProps(DispatcherSelector.blocking())));
            cluster.await("the singleton starts", () -> starts.get() == 1);

            cluster.stop(1);
            cluster.await("the singleton has moved", () -> starts.get() == 2);

            assertThat(most).hasValue(1);
        }
    }

    @Test
    void shouldScaleDownToOneMember() throws SocketException {
        final Config config =
                with("shop.has-cuttable-node = off\ntotemic.pekko { start-node = on, downing.stable-after = 5 s }");
        try (PekkoCluster cluster = new PekkoCluster(config, directory)) {
            cluster.start();
            cluster.startActors();
            final PekkoSystem last = cluster.node(1);

            for (int size = 2; size >= 1; size--) {
                cluster.stop(size + 1);
                final Config fewer = cluster.configOf(1)
                        .withValue(
                                NODELIST,
                                ConfigValueFactory.fromIterable(
                                        config.getList(NODELIST).subList(0, size)));
                assertThat(last.totemic().reload(fewer).toCompletableFuture().join())
                        .isNotInstanceOf(ReloadResult.Refused.class);
            }
            cluster.runFor(Duration.ofSeconds(8));

            cluster.awaitService(List.of(last));
            assertThat(cluster.running()).containsExactly(last);
            assertThat(cluster.instances().overlaps()).isEmpty();
        }
    }
}
