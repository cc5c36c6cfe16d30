/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.totemic.PayloadCodec;
import io.totemic.Totemic;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.Subscribers;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Held;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.ReplicaActors;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.spi.NodeServices;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every public type promises to ordinary Java code, on real nodes and threads. This module sees them all. */
@Tag("full")
final class ContractTest {

    private static final String NO_QUORUM =
            "totemic.cluster.nodelist.node += { nodeid = 2, ring0_addr = \"127.0.0.2\" }";

    private final List<Runnable> closing = new CopyOnWriteArrayList<>();
    private final Semaphore unblocked = new Semaphore(0);

    @TempDir
    private Path directory;

    private Totemic node;

    private void create(final String settings) throws SocketException {
        final int port;
        try (DatagramSocket socket = new DatagramSocket(0)) {
            port = socket.getLocalPort();
        }
        node = Totemic.get(ActorSystem.create(
                Behaviors.empty(),
                "contract",
                ConfigFactory.load(ConfigFactory.parseString("""
                totemic { node-id = 1, last-will = off, pekko.start-node = off }
                totemic.pekko.lease.lease-operation-timeout = 60 s
                totemic.cluster {
                  totem { cluster_name = contract, secauth = off, interface.mcastport = %d }
                  system.state_dir = "%s"
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }]
                }
                """.formatted(port, directory) + settings))));
    }

    private void start(final String settings) throws SocketException {
        create(settings);
        get(node.start());
    }

    @AfterEach
    void terminate() {
        unblocked.release(1_000);
        node.system().terminate();
        get(node.system().getWhenTerminated());
    }

    static <T> T get(final CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (final InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void awaitEnd(final CompletionStage<?> stage) {
        get(stage.handle((result, failure) -> true));
    }

    /** Returns when a callback blocks. One that is added too late runs on the thread of its caller. */
    private void block(final PublicService.Use use) {
        final CompletableFuture<Done> blocking = new CompletableFuture<>();
        new Thread(() -> use.with(() -> {
                    blocking.complete(Done.getInstance());
                    unblocked.acquireUninterruptibly();
                }))
                .start();
        get(blocking);
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeWhateverCallbacksDo(final PublicService service) throws Exception {
        start("");
        final PublicService.Use use = service.open(node, closing);
        block(use);
        block(use);
        assertThatThrownBy(() -> get(use.with(() -> {
                    throw new ArithmeticException();
                })))
                .hasRootCauseInstanceOf(ArithmeticException.class);
        get(use.with(() -> get(use.with(() -> {}))));

        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++) {
            final CompletableFuture<?> call = use.with(() -> {}).toCompletableFuture();
            final long afterNs = random.nextLong(1L << random.nextInt(10, 23));
            if (random.nextBoolean()) {
                awaitEnd(call.orTimeout(afterNs, TimeUnit.NANOSECONDS));
            } else {
                LockSupport.parkNanos(afterNs);
                call.cancel(true);
            }
        }
        get(use.with(() -> {}));
    }

    @ParameterizedTest
    @CsvSource({"close,true", "close,false", "leave,true", "leave,false", "terminate,true", "terminate,false"})
    void shouldEndEveryCall(final String end, final boolean hasQuorum) throws Exception {
        start(hasQuorum ? "" : NO_QUORUM);
        final Map<PublicService, PublicService.Use> uses = new EnumMap<>(PublicService.class);
        final Map<PublicService, List<CompletionStage<?>>> calls = new EnumMap<>(PublicService.class);
        for (final PublicService service : PublicService.values()) {
            final int closable = closing.size();
            final PublicService.Use use = service.open(node, closing);
            final List<CompletionStage<?>> made = Stream.<CompletionStage<?>>generate(() -> use.with(() -> {}))
                    .limit(10)
                    .toList();
            if (!end.equals("close") || closing.size() > closable) {
                calls.put(service, made);
                uses.put(service, use);
            }
        }
        switch (end) {
            case "close" -> closing.forEach(Runnable::run);
            case "leave" -> get(node.leave());
            default -> terminate();
        }
        calls.forEach((service, made) -> assertThatCode(() -> made.forEach(ContractTest::awaitEnd))
                .as("%s", service)
                .doesNotThrowAnyException());
        if (!end.equals("leave")) {
            // The others would open something anew.
            uses.keySet()
                    .retainAll(EnumSet.of(
                            PublicService.GROUP,
                            PublicService.QUORUM,
                            PublicService.MAP_WRITE,
                            PublicService.MAP_UPDATE,
                            PublicService.QUEUE_PUT,
                            PublicService.QUEUE_HANDLER,
                            PublicService.TOPIC_PUBLISH,
                            PublicService.TOPIC_LISTENER,
                            PublicService.LOCKS,
                            PublicService.MEMBERS));
        }
        uses.forEach((service, use) -> assertThatCode(() -> awaitEnd(use.with(() -> {})))
                .as("later, %s", service)
                .doesNotThrowAnyException());
    }

    @Test
    void shouldWriteWhileManyCallbacksOfLocksBlock() throws Exception {
        start("");
        final PublicService.Use locks = PublicService.LOCKS.open(node, closing);
        IntStream.range(0, 30).forEach(each -> block(locks));
        get(PublicService.MAP_WRITE.open(node, closing).with(() -> {}));
    }

    @Test
    void shouldWithdrawARequestWhoseThreadIsInterrupted() throws Exception {
        start("");
        final Locks locks = Locks.open(node, "locks");
        final Held held = (Held) locks.tryLock("a", Mode.EXCLUSIVE, null);
        final Thread self = Thread.currentThread();
        held.whenWanted().thenRun(self::interrupt);
        assertThatThrownBy(() -> locks.tryLock("a", Mode.EXCLUSIVE, null)).isInstanceOf(InterruptedException.class);
        held.close();
        ((Held) get(locks.acquire("a", Mode.EXCLUSIVE, null))).close();
    }

    @ParameterizedTest
    @EnumSource(names = {"SINGLETON", "ELECTION", "ROLE_STANDBY", "ROLE_ACTIVE", "QUEUE_HANDLER"})
    void shouldLeaveOnlyWhenTheHolderHasFinishedItsStep(final PublicService service) throws Exception {
        start("");
        block(service.open(node, closing));
        final CompletionStage<Done> left = node.leave();
        assertThat(left).failsWithin(Duration.ofMillis(2_500));
        unblocked.release();
        get(left);
        assertThat(NodeServices.of(node).users().isLeftInUse()).isFalse();
    }

    @Test
    void shouldKeepTheLockOfAStoppedSingletonUntilItsInstanceHasStopped() throws Exception {
        start("");
        final Semaphore starts = new Semaphore(0);
        final Behavior<ClusterSingleton.Command<String>> singleton = ClusterSingleton.create(node, "job", () -> {
            starts.release();
            unblocked.acquireUninterruptibly();
            return Behaviors.ignore();
        });
        final ActorRef<?> first = node.spawn(singleton, "first");
        starts.acquire();
        node.spawn(singleton, "second");
        Adapter.toClassic(first).tell(PoisonPill.getInstance(), null);
        assertThat(starts.tryAcquire(500, TimeUnit.MILLISECONDS)).isFalse();
        unblocked.release();
        assertThat(starts.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldReportAStateMachineThatThrows() throws Exception {
        start("");
        final PayloadCodec<Long> codec = node.codecOf(Long.class);
        final CompletableFuture<ReplicatedStateMachine.Answer<Long>> answer = new CompletableFuture<>();
        node.spawn(
                        ExactlyOnce.create(
                                node,
                                "divide",
                                new PublicService.Divide(),
                                ReplicationSettings.ofInMemory(codec, codec),
                                codec),
                        "replica")
                .tell(ReplicaActors.execute(0L, answer::complete));
        assertThat(get(answer)).asString().contains("Unknown", "ArithmeticException");
        assertThat(node.replicas().status())
                .filteredOn(replica -> replica.group().equals("divide"))
                .singleElement()
                .asString()
                .contains("isServing=false", "ArithmeticException");
    }

    @Test
    void shouldMergeTheChangesThatAWatcherIsTooSlowFor() throws Exception {
        start("");
        final ReplicatedMap<Integer, Integer> map =
                ReplicatedMap.open(node, "map", MapSettings.ofInMemory(Integer.class, Integer.class));
        final AtomicInteger events = new AtomicInteger();
        final Set<Integer> told = new TreeSet<>();
        final CompletableFuture<Done> hasAll = new CompletableFuture<>();
        map.watch(node.spawn(
                Behaviors.receiveMessage(event -> {
                    unblocked.acquire();
                    events.incrementAndGet();
                    if (event instanceof ReplicatedMap.Changed<Integer, Integer> changed
                            && told.addAll(changed.keys())
                            && told.size() == 200) {
                        hasAll.complete(Done.getInstance());
                    }
                    return Behaviors.same();
                }),
                "watcher"));
        IntStream.range(0, 200).forEach(key -> get(map.put(key, key)));
        unblocked.release(1_000);
        get(hasAll);
        assertThat(events).hasValue(Subscribers.EVENTS_MAX + 1);
    }

    @Test
    void shouldRefuseCallsBeyondTheBoundAtOnce() throws Exception {
        start(NO_QUORUM);
        final ReplicatedMap<String, byte[]> map =
                ReplicatedMap.open(node, "map", MapSettings.ofInMemory(String.class, byte[].class));
        final Locks locks = Locks.open(node, "locks");
        IntStream.range(0, 16).forEach(each -> map.put("a", new byte[1 << 20]));
        IntStream.range(0, PendingCalls.CALLS_MAX).forEach(each -> locks.acquire("key " + each, Mode.SHARED, null));
        assertThatThrownBy(() -> map.get("a").toCompletableFuture().getNow(null))
                .hasMessageContaining("NOT_READY: too many");
        assertThat(locks.acquire("a", Mode.SHARED, null))
                .isCompletedWithValue(new Locks.NotHeld(LockTable.Reason.FULL, ""));
    }

    @Test
    void shouldEndCallsToANodeThatCannotStart() throws Exception {
        create("totemic.cluster.totem.token = x");
        final List<CompletionStage<?>> calls = Stream.of(
                        PublicService.LOCKS, PublicService.MAP_WRITE, PublicService.MEMBERS, PublicService.QUORUM)
                .<CompletionStage<?>>map(service -> service.open(node, closing).with(() -> {}))
                .toList();
        assertThatThrownBy(() -> get(node.start())).hasMessageContaining("token");
        terminate();
        calls.forEach(ContractTest::awaitEnd);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secauth = on, keyfile = absent", "token = x"})
    void shouldLeaveThePekkoClusterIfTheNodeCannotStart(final String mistake) throws Exception {
        create("""
                totemic { pekko.start-node = on, cluster.totem { %s } }
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                pekko.cluster.downing-provider-class = io.totemic.coordination.TotemicDowning
                """.formatted(mistake));
        final Cluster cluster = Cluster.get(node.system());
        cluster.join(cluster.selfAddress());
        get(node.system().getWhenTerminated());
    }
}
