/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.onNode;
import static com.example.kit.Kit.passes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.lock.LeaderElection;
import io.totemic.map.NotDoneException;
import io.totemic.queue.Redelivery;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Totemic or Pekko would only log or hide fails the test, unless a fault explains it or it is tolerated. */
@SuppressWarnings("FutureReturnValueIgnored") // that is the mistake which these tests make
final class LoggedFailuresTest {

    private static final Redelivery TWICE = Redelivery.DEFAULT.withMaxAttempts(2);
    private static final Object UNSTORABLE = (Runnable) LoggedFailuresTest::broken;

    private static final BlockingCode LISTENER = totemic -> {
        totemic.topic("news", String.class).subscribe(From.oldest(), "", (place, key, value) -> broken());
        totemic.topic("news", String.class).publishAndWait("a", "1");
    };

    private static final BlockingCode WATCH =
            totemic -> totemic.map("limits", String.class, Long.class).watch("a", entry -> broken());

    private static final BlockingCode HANDLER = totemic -> {
        totemic.queue("fees", String.class).consume(1, TWICE, job -> broken());
        totemic.queue("fees", String.class).putAndWait("fee-1", "fee");
    };

    private static void broken() {
        throw new IllegalStateException("no database");
    }

    private static Consumer<SimulatedCluster> inThread(final BlockingCode code) {
        return cluster -> {
            cluster.startThread(1, "main", code);
            cluster.runFor(ofSeconds(6));
        };
    }

    @Test
    void shouldFailForAListenerThatThrows() {
        assertThat(failureOf(inThread(LISTENER)))
                .contains("a callback on node 1 failed", "no database", "A listener of topic news")
                .contains("cluster.tolerate(IllegalStateException.class)");
        assertThat(failureOf(inThread(WATCH))).contains("no database", "The listener of a map");
        assertThat(failureOf(inThread(totemic -> totemic.election("billing", new LeaderElection.Listener() {
                    @Override
                    public void onElected(final Place token) {
                        broken();
                    }

                    @Override
                    public void onDeposed() {}
                }))))
                .contains("no database", "The listener of a leader election");
        assertThat(failureOf(inThread(totemic -> totemic.election("billing").run(term -> broken()))))
                .contains("no database", "The work of election billing");
    }

    private static Consumer<SimulatedCluster> withRoles(final Runnable onActive, final Consumer<Roles> use) {
        return cluster -> {
            final ServicePerNode<Roles> roles = cluster.openOnEach(node ->
                    Roles.open(node, "import", List.of("eu"), Redundancy.of(1, 0), new Roles.Listener() {
                        @Override
                        public void onActive(final String work, final Place token) {
                            onActive.run();
                        }

                        @Override
                        public void onReleased(final String work) {}
                    }));
            inThread(totemic -> use.accept(roles.on(1))).accept(cluster);
        };
    }

    @Test
    void shouldFailForTheListenerOrReceiverOfRoles() {
        assertThat(failureOf(withRoles(LoggedFailuresTest::broken, roles -> {})))
                .contains("no database", "this node gives up eu");
        assertThat(failureOf(withRoles(
                        () -> {},
                        roles -> roles.receive(String.class, String.class, (work, message) -> {
                                    throw new IllegalStateException("no database");
                                })
                                .tell("eu", "hello"))))
                .contains("no database", "The receiver of eu");
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldFailForTheListenerOfAClient() {
        assertThat(failureOf(cluster -> {
                    cluster.keepOn(1).client(1).startThread("main", WATCH);
                    cluster.runFor(ofSeconds(6));
                }))
                .contains("a callback on client-1 failed", "no database");
    }

    @Test
    void shouldFailForAJobThatIsDeadOrKeepsFailing() {
        assertThat(failureOf(inThread(HANDLER)))
                .contains("a job is dead: job fee-1 of queue fees, after 2 attempts", "no database");
        assertThat(failureOf(cluster -> {
                    cluster.startThread(1, "main", totemic -> {
                        totemic.queue("fees", String.class).consume(1, job -> broken());
                        totemic.queue("fees", String.class).putAndWait("fee-1", "fee");
                    });
                    cluster.runFor(ofSeconds(15));
                }))
                .contains("a job keeps failing, and would die: job fee-1 of queue fees", "no database");
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldPassAJobThatSucceedsLaterOrDiesOfInterrupts() {
        final AtomicInteger attempts = new AtomicInteger();
        passes(cluster -> {
            inThread(totemic -> {
                        totemic.queue("fees", String.class).consume(1, TWICE, job -> {
                            attempts.incrementAndGet();
                            if (job.value().equals("lost")) {
                                throw new IllegalStateException(new InterruptedException());
                            } else if (job.attempt() == 1) {
                                broken();
                            }
                        });
                        totemic.queue("fees", String.class).putAndWait("late");
                        totemic.queue("fees", String.class).putAndWait("lost");
                    })
                    .accept(cluster);
            assertThat(cluster.timeline()).anyMatch(line -> line.contains("is dead"));
            assertThat(attempts.getAndSet(0)).isEqualTo(4);
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldFailForAMistakenWriteThatNobodyReads() {
        assertThat(failureOf(inThread(totemic ->
                        totemic.map("any", String.class, Object.class).put("a", UNSTORABLE))))
                .contains("a write to map any has failed in thread main on node 1", "nobody has looked", "REFUSED");
        assertThat(failureOf(inThread(totemic -> {
                    final var map = totemic.map("any", String.class, Object.class);
                    map.get("a").thenCompose(entry -> map.put("a", UNSTORABLE));
                })))
                .contains("a write to map any has failed");
    }

    @Test
    void shouldPassAWriteThatIsReadOrThatAFaultHasFailed() {
        passes(cluster -> {
            inThread(totemic -> {
                        final var map = totemic.map("any", String.class, Object.class);
                        map.put("a", UNSTORABLE).exceptionally(failure -> null);
                        map.get("a")
                                .thenCompose(entry -> map.put("a", UNSTORABLE))
                                .exceptionally(failure -> null);
                        map.fencedBy("f", new Place(1, 2))
                                .put("a", "new")
                                .toCompletableFuture()
                                .join();
                        map.fencedBy("f", new Place(1, 1)).put("a", "stale");
                    })
                    .accept(cluster);
            assertThat(cluster.timeline()).anyMatch(line -> line.contains("fails with") && line.contains("Stale"));
        });
    }

    @Test
    void shouldFailForWhatPekkoThrowsIntoAFuture() {
        assertThat(failureOf(cluster -> {
                    onNode(
                            cluster,
                            context -> CompletableFuture.runAsync(
                                    () -> context.spawnAnonymous(Behaviors.empty()), context.getExecutionContext()));
                    cluster.runFor(ofSeconds(1));
                }))
                .contains("nobody has looked", "UnsupportedOperationException");
        assertThat(failureOf(cluster -> {
                    onNode(
                            cluster,
                            context -> Source.range(1, 100)
                                    .buffer(2, OverflowStrategy.fail())
                                    .throttle(1, ofSeconds(1))
                                    .to(Sink.ignore())
                                    .run(context.getSystem()));
                    cluster.runFor(ofSeconds(1));
                }))
                .contains("nobody has looked", "BufferOverflowException");
    }

    @Test
    void shouldTolerateEachOfThem() {
        passes(cluster -> inThread(totemic -> {
                    LISTENER.run(totemic);
                    WATCH.run(totemic);
                    HANDLER.run(totemic);
                    totemic.map("any", String.class, Object.class).put("a", UNSTORABLE);
                })
                .accept(cluster.tolerate(IllegalStateException.class).tolerate(NotDoneException.class)));
    }

    @Test
    void shouldNameWhatAStoppedActorHasThrown() {
        assertThatThrownBy(() -> passes(cluster -> {
                    onNode(
                            cluster,
                            context -> context.spawn(
                                    Behaviors.supervise(Kit.every(ofSeconds(1), LoggedFailuresTest::broken))
                                            .onFailure(SupervisorStrategy.stop()),
                                    "db"));
                    cluster.runFor(ofSeconds(2));
                }))
                .hasMessageContaining("/db on node 1 failed: java.lang.IllegalStateException: no database")
                .hasRootCauseMessage("no database");
    }
}
