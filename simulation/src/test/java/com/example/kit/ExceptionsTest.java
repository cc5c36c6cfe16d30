/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.every;
import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.onNode;
import static com.example.kit.Kit.passes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;
import scala.concurrent.Future;

/** An exception that nobody handles fails the test, and one that is handled does not. */
@SuppressWarnings("FutureReturnValueIgnored") // that is the mistake which these tests make
final class ExceptionsTest {

    private static final Duration SECOND = ofSeconds(1);

    private static String broken() {
        throw new IllegalStateException("no database");
    }

    private static Behavior<String> failing() {
        return every(ofMillis(100), () -> {
            throw new IOException("no database");
        });
    }

    private static Consumer<SimulatedCluster> inActor(final Consumer<ActorContext<String>> code) {
        return cluster -> {
            onNode(cluster, code);
            cluster.runFor(SECOND);
        };
    }

    private static Consumer<SimulatedCluster> inThread(final BlockingCode code) {
        return cluster -> {
            cluster.startThread(1, "main", code);
            cluster.runFor(ofSeconds(3));
        };
    }

    @Test
    void shouldFailForACheckedExceptionOfAnActor() {
        assertThat(failureOf(cluster -> {
                    cluster.spawn(1, "saver", node -> failing());
                    cluster.runFor(SECOND);
                }))
                .containsPattern("actor /system/saver-\\d+ on node 1 failed: java.io.IOException: no database");
    }

    @Test
    void shouldFailForAChildThatThrowsAfterItHasBlocked() {
        assertThat(failureOf(inActor(context -> context.spawn(
                        every(ofMillis(100), () -> {
                            Thread.sleep(100);
                            broken();
                        }),
                        "db",
                        DispatcherSelector.blocking()))))
                .contains("/db on node 1 failed", "no database");
    }

    @Test
    void shouldFailForATaskOrThread() {
        assertThat(failureOf(inActor(context -> context.getExecutionContext().execute(ExceptionsTest::broken))))
                .contains("a task on node 1 failed", "no database");
        assertThat(failureOf(inThread(totemic -> broken()))).contains("thread main on node 1 failed", "no database");
        assertThat(failureOf(inThread(totemic -> new Thread(ExceptionsTest::broken, "own").start())))
                .contains("thread own on node 1 failed", "no database");
    }

    @Test
    void shouldFailForAFutureOrStreamThatNobodyLooksAt() {
        for (final Consumer<SimulatedCluster> test : List.of(
                inThread(totemic ->
                        totemic.map("m", String.class, Long.class).put("k", 1L).thenRun(ExceptionsTest::broken)),
                inThread(totemic -> Executors.newScheduledThreadPool(1)
                        .scheduleAtFixedRate(ExceptionsTest::broken, 1, 1, TimeUnit.SECONDS)),
                inActor(context -> Future.apply(ExceptionsTest::broken, context.getExecutionContext())),
                inActor(context ->
                        Source.single(1).map(one -> broken()).to(Sink.ignore()).run(context.getSystem())))) {
            assertThat(failureOf(test)).contains("nobody has looked at its result", "no database");
        }
    }

    @Test
    void shouldPassIfSomebodyHandlesTheFailure() {
        passes(inThread(totemic -> CompletableFuture.runAsync(ExceptionsTest::broken)
                .thenRun(() -> {})
                .exceptionally(thrown -> null)));
        passes(inThread(totemic -> assertThatThrownBy(() ->
                        Executors.newCachedThreadPool().submit(() -> broken()).get())
                .isInstanceOf(ExecutionException.class)));
        passes(inActor(context -> Future.apply(ExceptionsTest::broken, context.getExecutionContext())
                .onComplete(result -> result, context.getExecutionContext())));
        passes(inActor(context -> context.pipeToSelf(
                Source.single(1).map(one -> broken()).run(context.getSystem()), (done, thrown) -> "over")));
        passes(inThread(totemic -> {
            totemic.queue("jobs", String.class).consume(1, job -> broken());
            totemic.queue("jobs", String.class).putAndWait("retried");
        }));
        passes(cluster -> inThread(totemic -> broken()).accept(cluster.tolerate(IllegalStateException.class)));
    }

    @Test
    void shouldPassAHandlerWhoseExceptionCannotDescribeItself() {
        passes(inThread(totemic -> {
            totemic.queue("jobs", String.class).consume(1, job -> {
                throw new IOException() {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public String getMessage() {
                        throw new UnsupportedOperationException();
                    }
                };
            });
            totemic.queue("jobs", String.class).putAndWait("retried");
        }));
    }

    @Test
    void shouldFailForAnAssertionThatIsCaught() {
        for (final Consumer<SimulatedCluster> test : List.of(
                inThread(totemic -> {
                    totemic.queue("jobs", String.class)
                            .consume(1, job -> assertThat(job.value()).isEqualTo("right"));
                    totemic.queue("jobs", String.class).putAndWait("wrong");
                }),
                inThread(totemic -> {
                    totemic.topic("news", String.class).publishAndWait("key", "wrong");
                    totemic.topic("news", String.class)
                            .subscribe(
                                    From.oldest(),
                                    "",
                                    (place, key, value) -> assertThat(value).isEqualTo("right"));
                }),
                inActor(context -> Source.single("wrong")
                        .map(value -> assertThat(value).isEqualTo("right"))
                        .log("values")
                        .run(context.getSystem())
                        .exceptionally(thrown -> null)))) {
            assertThat(failureOf(test)).contains("an assertion failed in", "on node 1", "\"wrong\"");
        }
    }

    @Test
    void shouldPassAnAssertionThatTriesOthers() {
        passes(inThread(totemic -> assertThat(List.of(1, 2))
                .anySatisfy(number -> assertThat(number).isEqualTo(2))));
    }

    /** Has no equals. */
    static final class Ledger {
        public final long sum;
        public final long stampMs;

        @JsonCreator
        Ledger(@JsonProperty("sum") final long sum, @JsonProperty("stampMs") final long stampMs) {
            this.sum = sum;
            this.stampMs = stampMs;
        }
    }

    private static void add(final SimulatedCluster cluster, final Supplier<Long> stamps) {
        final StateMachine<Ledger, Long, Long> machine = new StateMachine<>() {
            @Override
            public Ledger initialState() {
                return new Ledger(0, 0);
            }

            @Override
            public Applied<Ledger, Long> apply(
                    final Ledger state, final Long amount, final GroupMember sender, final Place place) {
                return new Applied<>(new Ledger(state.sum + amount, stamps.get()), state.sum + amount);
            }
        };
        final PerNode<ReplicatedStateMachine.Command<Ledger, Long, Long>> replicas = cluster.spawnOnEach(
                "ledger",
                node -> ExactlyOnce.create(
                        node,
                        "ledger",
                        machine,
                        ReplicationSettings.ofInMemory(node.codecOf(Long.class), node.codecOf(Ledger.class)),
                        node.codecOf(Long.class)));
        cluster.start().awaitOneRing().runFor(SECOND);
        for (int i = 0; i < 5; i++) {
            replicas.tell(
                    1,
                    new ReplicatedStateMachine.Execute<>(
                            5L, cluster.probe(Object.class).ref().narrow()));
            cluster.runFor(ofMillis(100));
        }
    }

    @Test
    void shouldFindAStateMachineThatIsNotDeterministic() {
        Seeds.ofNodes(3).count(1).check(cluster -> {
            add(cluster, () -> 7L);
            assertThat(cluster.timeline())
                    .filteredOn(line -> line.endsWith("ledger: executes 5, result 10"))
                    .hasSize(1);
        });

        assertThatThrownBy(() -> Seeds.ofNodes(3).count(1).check(cluster -> add(cluster, System::currentTimeMillis)))
                .hasMessageContaining("the state machine of ledger is not deterministic")
                .hasMessageContaining("has stampMs = 18934560");
    }

    @Test
    void shouldNameTheSeedOfACheckedException() {
        assertThat(failureOf(cluster -> ExceptionsTest.<RuntimeException>rethrow(new IOException("no file"))))
                .startsWith("seed 1 failed")
                .contains("no file");
    }

    @SuppressWarnings("unchecked") // throws a checked exception as Scala does
    private static <E extends Throwable> void rethrow(final Throwable thrown) throws E {
        throw (E) thrown;
    }

    @Test
    void shouldLeaveAnAbortedTestToItsRunner() {
        assertThatThrownBy(() -> passes(cluster -> Assumptions.abort())).isInstanceOf(TestAbortedException.class);
    }
}
