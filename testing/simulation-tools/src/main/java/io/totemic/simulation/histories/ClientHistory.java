/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.Limits;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Snapshot;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.simulation.copies.WatchedCopies;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * Clients of keepers that pause, drift, are cut off, come and go, while their nodes have all kinds of faults.
 *
 * <ul>
 *   <li>No lock has two holders that exclude each other, the election has no two leaders, and tokens grow.
 *   <li>The map is linearizable, and the writes of a client keep their order.
 *   <li>Each copy that a watcher keeps equals the map at its place.
 *   <li>A client that has moved loses nothing by its former node.
 *   <li>Each call is answered within its timeout.
 *   <li>In the end watchers know the map, and clients that are gone have left no lock and no ephemeral entry.
 * </ul>
 */
final class ClientHistory implements History {
    private static final int CLIENTS = 5;
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration CALM = Duration.ofSeconds(8);
    private static final Duration FAULTS = Duration.ofSeconds(10);
    private static final Duration LAST = Duration.ofSeconds(90);
    private static final int NODE_PAUSE_MAX_MS = 6_000;

    /** Longer than a session lasts. */
    private static final int CLIENT_PAUSE_MAX_MS = 14_000;

    /** One step in this many brings a fault of a client. */
    private static final int FAULTY = 120;

    private static final int DRIFT_MAX_PER_MILLE = 99;

    /** Each operation returns the number that it leaves. */
    private static final SequentialModel<Long, MapMachine.Change, Long> NUMBER = new SequentialModel<>() {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Long next(final Long state, final MapMachine.Change input) {
            return input.next(state);
        }

        @Override
        public Long output(final Long state, final MapMachine.Change input) {
            return input.next(state);
        }
    };

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final ClientFaults clientFaults;
    private final WatchedCopies copies;
    private final List<ClientProcess> all = new ArrayList<>();
    private final List<ClientProcess> living = new ArrayList<>();
    private final Map<Integer, Operation<MapMachine.Change, Long>> operations = new TreeMap<>();
    private final Map<String, Place> lastTokens = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final Set<String> mistakes = new LinkedHashSet<>();
    private Variation variation;
    private int lastOperation;
    private boolean areClientsFaulty;
    private boolean isOver;

    ClientHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
        clientFaults = new ClientFaults(random, CLIENT_PAUSE_MAX_MS, 3);
        copies = new WatchedCopies(cluster.random().split(), this::count);
        variation = Variation.plain(cluster.all().size());
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        cluster.keepOn(IntStream.rangeClosed(1, cluster.all().size()).toArray())
                .start()
                .awaitOneRing();
        IntStream.range(0, CLIENTS).forEach(any -> startClient());
        cluster.every(STEP, this::step).runFor(CALM);
        living.stream()
                .filter(process -> process.holding().isPresent())
                .findFirst()
                .ifPresent(holder -> {
                    switch (random.nextInt(4)) {
                        case 0 -> pauseBeyondSession(holder);
                        case 1 -> outlastNodeOf(holder);
                        default -> failNodeOf(holder);
                    }
                });
        areClientsFaulty = true;
        cluster.runFor(CALM);
        final CarefulFaults faults = new CarefulFaults(cluster, node -> false, NODE_PAUSE_MAX_MS)
                .with(variation)
                .aimedAtAgreements();
        faults.inject(FAULTS, () -> cluster.runFor(CALM));
        counts.putAll(faults.counts());
        areClientsFaulty = false;
        living.forEach(process -> process.client.heal());
        cluster.awaitOneRing().runFor(CALM);
        isOver = true;
        checkEnd();
        copies.mistake().ifPresent(this::mistake);
        return List.copyOf(mistakes);
    }

    private ClientProcess startClient() {
        final SimulatedClient client = clientFaults.start(
                cluster, random.nextInt(4) == 0 ? Limits.SESSION_TIMEOUT_MIN : Limits.SESSION_TIMEOUT);
        client.drift(DRIFT_MAX_PER_MILLE * random.nextInt(-1, 2));
        final ClientProcess process = new ClientProcess(this, cluster, client, "client " + all.size(), copies);
        all.add(process);
        living.add(process);
        return process;
    }

    /** Random faults seldom end a node while its client has a fresh lease, and does not hear of that end. */
    private void failNodeOf(final ClientProcess holder) {
        final int node = holder.client.node().orElseThrow().value();
        count("faults: nodes of holders");
        holder.holdFor(CALM);
        holder.client.cutOff();
        switch (random.nextInt(4)) {
            case 0 -> cluster.partition(cluster.all().minus(NodeId.of(node)));
            case 1 -> cluster.leave(node);
            default -> cluster.kill(node);
        }
        cluster.runFor(CALM).join().start();
        holder.client.heal();
    }

    /** The node wakes up to a session that seems to have run out, although its client goes on elsewhere. */
    private void outlastNodeOf(final ClientProcess holder) {
        final NodeId node = holder.client.node().orElseThrow();
        final Locks.Held lock = holder.holding().orElseThrow().lock();
        final Duration pause = Duration.ofMillis(CLIENT_PAUSE_MAX_MS);
        count("faults: long pauses of the nodes of holders");
        holder.holdFor(pause.plus(CALM));
        if (random.nextBoolean()) {
            cluster.pause(node.value(), pause);
        } else {
            cluster.blockReplicas(node.value());
        }
        cluster.runFor(pause.minus(STEP));
        final boolean hasMoved = lock.isHeld();
        cluster.unblockReplicas(node.value()).runFor(CALM.minus(STEP));
        if (hasMoved && lock.whenLost().toCompletableFuture().isDone()) {
            mistake("Reach: " + holder + " has lost its lock when its former node woke up");
        }
    }

    /**
     * The holder wakes up to an old answer with a lease, and cannot learn that its session has ended. By its own clock,
     * which is slow, that session still lasts.
     */
    private void pauseBeyondSession(final ClientProcess holder) {
        final Duration pause = Limits.SESSION_TIMEOUT.plusMillis(400);
        count("faults: long pauses of holders");
        holder.client.drift(-DRIFT_MAX_PER_MILLE);
        holder.holdFor(pause.plus(ProxyLock.LEASE_MAX));
        holder.pause(pause);
        cluster.runFor(ProxyLock.LEASE_MAX);
        holder.client.cutOff();
        cluster.runFor(pause);
        holder.client.heal();
    }

    private void step() {
        if (areClientsFaulty && random.nextInt(FAULTY) == 0) {
            injectFault(living.get(random.nextInt(living.size())));
        }
        living.stream().filter(process -> process.client.isRunning()).forEach(process -> process.step(!isOver));
        checkHolders();
    }

    private void injectFault(final ClientProcess process) {
        count("faults: of clients");
        clientFaults.inject(
                process.client,
                process::pause,
                () -> {
                    end(process);
                    startClient();
                },
                () -> living.forEach(each -> each.client.heal()));
    }

    private void end(final ClientProcess process) {
        living.remove(process);
        clientFaults.closeOrKill(process.client);
    }

    /** Also asks clients that are paused or dead, because they could have asked just before. */
    private void checkHolders() {
        final Map<String, Mode> held = new TreeMap<>();
        for (final ClientProcess process : all) {
            process.holding()
                    .ifPresent(one -> checkHolder(
                            held, one.lock().key(), one.mode(), one.lock().token()));
            process.election.token().ifPresent(token -> checkHolder(held, "the lead", Mode.EXCLUSIVE, token));
        }
    }

    private void checkHolder(final Map<String, Mode> held, final String key, final Mode mode, final Place token) {
        final Mode other = held.put(key, mode);
        if (other != null && (mode == Mode.EXCLUSIVE || other == Mode.EXCLUSIVE)) {
            mistake("Exclusion: two clients have " + key + " in second "
                    + cluster.now().toSeconds());
        }
        if (!lastTokens
                        .merge(key, token, BinaryOperator.maxBy(Place::compareTo))
                        .equals(token)
                && mode == Mode.EXCLUSIVE) {
            mistake("Tokens: " + key + " is held under " + token + " after " + lastTokens.get(key));
        }
    }

    private void checkEnd() {
        cluster.runUntil("all calls are answered", () -> living.stream().allMatch(ClientProcess::isIdle), LAST);
        cluster.runUntil("a client leads", () -> living.stream().anyMatch(each -> each.election.isLeader()), LAST);
        final ClientProcess reader = living.get(0);
        for (int key = 0; key < ClientProcess.KEYS; key++) {
            checkNumber(reader, key);
        }
        all.stream()
                .filter(process -> !process.hasKeptOrder())
                .forEach(process -> mistake("Order: a write of " + process + " has overtaken an earlier one"));
        checkCopies(reader);
        List.copyOf(living).forEach(this::end);
        final TotemicClient last =
                cluster.runFor(Limits.SESSION_TIMEOUT.plusSeconds(3)).client().totemic();
        for (int key = 0; key < ClientProcess.LOCKS; key++) {
            if (cluster.await(last.acquire("lock " + key, Mode.EXCLUSIVE, CALM), LAST) instanceof Locks.NotHeld) {
                mistake("Free: lock " + key + " is taken although all its clients are gone");
            }
        }
        cluster.await(last.map(ClientProcess.MAP, String.class, Long.class).read(), LAST)
                .startingWith(ClientProcess.PRESENCE)
                .keySet()
                .forEach(key -> mistake("Ephemeral: " + key + " has outlived its client"));
    }

    private void checkCopies(final ClientProcess reader) {
        // Entries still end by their TTL, or with the session of a client that was killed.
        cluster.runFor(Limits.SESSION_TIMEOUT.plusSeconds(3));
        final Snapshot<String, String> last = cluster.await(reader.copied.read(), LAST);
        living.stream()
                .filter(process -> process.copy.lagsBehind(last))
                .forEach(process -> mistake("Copies: in the end, the copy of " + process + " differs from the map"));
    }

    private void checkNumber(final ClientProcess reader, final int key) {
        final CompletionStage<Long> read = reader.read(key);
        record(reader.toString(), new MapMachine.Change(key, MapMachine.Kind.GET, 0, 0), read);
        final long number = cluster.await(read, LAST);
        final String wrong = new LinearizabilityChecker<>(NUMBER)
                .mistakeOf(operations.values().stream()
                        .filter(each -> each.input().key() == key)
                        .toList());
        if (wrong != null) {
            mistake("Linearizability: " + wrong);
        }
        cluster.runUntil(
                "all watchers know number " + key,
                () -> living.stream()
                        .allMatch(each -> each.watched.getOrDefault(ClientProcess.NUMBER + key, 0L) == number),
                LAST);
    }

    /** A call that says that it was not done is left out, so the checker finds it if it was done after all. */
    void record(final String client, final MapMachine.Change change, final CompletionStage<Long> call) {
        final int number = ++lastOperation;
        final long calledNs = cluster.now().toNanos();
        if (change.kind() != MapMachine.Kind.GET) {
            operations.put(number, Operation.unanswered(client, calledNs, change));
        }
        call.whenComplete((answer, failure) -> {
            if (failure == null) {
                count("calls done");
                operations.put(
                        number, new Operation<>(client, calledNs, cluster.now().toNanos(), change, answer));
            } else if (failure.getCause() instanceof NotDoneException notDone) {
                count("calls " + notDone.reason());
                if (notDone.reason() != Reason.UNKNOWN) {
                    operations.remove(number);
                }
            } else {
                mistake("Answers: a call has failed with " + failure);
            }
        });
    }

    void mistake(final String what) {
        mistakes.add(what);
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
