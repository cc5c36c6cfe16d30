/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.config.SystemConfig;
import io.totemic.gateway.Gateway;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.MapStore;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * A client of the protocol that moves at the worst moments. {@code TotemicClient} is too careful for those: it moves
 * early, repeats each write, and gives up after its timeout. The nodes must not rely on that.
 *
 * <ul>
 *   <li>Nobody gets a lock during the client's lease, even if all nodes restart meanwhile.
 *   <li>A session that a node has taken over is not ended by its former node, and no write of that node lands.
 *   <li>The time of an orphan does not run while no node could take it over.
 * </ul>
 */
final class MovesHistory implements History {

    private static final String KEY = "a";
    private static final StateName MAP = new StateName(MapStore.KIND, "numbers");
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration BEAT = Duration.ofMillis(200);
    private static final Duration CALM = Duration.ofSeconds(5);
    private static final Duration LAST = Duration.ofMinutes(3);
    private static final int RESTART = 2;

    /** A lease of the default length is almost over before restarted nodes could grant anything. */
    private static final Duration LONG_LEASE = Duration.ofSeconds(30);

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final Set<String> mistakes = new LinkedHashSet<>();
    private final Map<NodeId, Gateway> gateways = new TreeMap<>();

    private TotemicClient rival;
    private CompletableFuture<Locks.Attempt> successor = new CompletableFuture<>();
    private NodeId host;
    private String session;
    private long epoch = 1;
    private Duration leasedUntil = Duration.ZERO;

    MovesHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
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
    public List<String> run() {
        final int move = random.nextInt(4);
        final Duration lease = move == RESTART ? LONG_LEASE : Duration.ofMillis(SystemConfig.CLIENT_LEASE_MS);
        cluster.keepOn(lease, IntStream.rangeClosed(1, cluster.all().size()).toArray())
                .start()
                .awaitOneRing();
        cluster.all()
                .forEach(node -> gateways.put(
                        node,
                        new Gateway(
                                cluster.totemic(node.value()),
                                Optional.empty(),
                                () -> new UUID(random.nextLong(), random.nextLong()))));
        host = cluster.all().get(random.nextInt(cluster.all().size()));
        rival = cluster.client(Limits.SESSION_TIMEOUT_MAX, other().value()).totemic();
        await(rival.map(MAP.name(), String.class, Long.class).put("first", 0L));
        ((Locks.Held) await(rival.acquire(KEY, Mode.EXCLUSIVE, null))).close();
        cluster.every(STEP, () -> {
            if (successor.isDone() && cluster.now().compareTo(leasedUntil) < 0) {
                mistakes.add("Exclusion: a lock has passed on during a lease");
            }
        });
        switch (move) {
            case 0 -> moveAtTheLastMoment();
            case 1 -> leaveAWriteBehind();
            case RESTART -> outlastARestartOfAll();
            default -> returnAfterALossOfQuorum();
        }
        return List.copyOf(mistakes);
    }

    /** The former node sends the end of the session into a cut, and repeats it when it returns. */
    private void moveAtTheLastMoment() {
        count("moves at the last moment");
        open(Limits.SESSION_TIMEOUT_MIN);
        cluster.runFor(Limits.SESSION_TIMEOUT_MIN.minusMillis(random.nextInt(300)));
        cutOffHost();
        final boolean isTakenOver = resume();
        beatFor(CALM);
        cluster.heal();
        beatFor(CALM.multipliedBy(3));
        if (isTakenOver && !awaitLease()) {
            mistakes.add("Reach: a session has ended after another node had taken it over");
        }
    }

    private void leaveAWriteBehind() {
        count("writes left behind");
        open(Limits.SESSION_TIMEOUT_MAX);
        cutOffHost();
        send(parsed("""
                {"map": "numbers", "session": "%s", "timeoutMs": 10000, "once": {"number": 1},
                 "changes": [{"key": "late", "value": 1}]}""".formatted(session)));
        resume();
        attach(MAP);
        final boolean wasMade = isWritten();
        cluster.heal();
        beatFor(CALM.multipliedBy(2));
        if (isWritten() != wasMade) {
            mistakes.add("Epochs: a write has landed after its client had moved");
        }
    }

    /** The new lock table knows nothing of the lease, which is as fresh as it can be. */
    private void outlastARestartOfAll() {
        count("restarts of all nodes");
        open(Limits.SESSION_TIMEOUT_MAX);
        beatFor(CALM);
        cluster.all().forEach(node -> cluster.kill(node.value()));
        cluster.start();
        await(successor);
        cluster.runFor(STEP);
    }

    private void returnAfterALossOfQuorum() {
        count("orphans without quorum");
        final Duration timeout = Duration.ofSeconds(30);
        open(timeout);
        cluster.kill(host.value()).runFor(Duration.ofMillis(500 + random.nextInt(1_000)));
        cluster.partition(cluster.up().asList().stream().map(NodeSet::of).toArray(NodeSet[]::new));
        cluster.runFor(timeout.plusSeconds(10)).heal().awaitOneRing().runFor(CALM);
        if (!resume()) {
            mistakes.add("Reach: an orphan has ended although no node could take it over");
        }
    }

    private void open(final Duration timeout) {
        session = ((Answer.SessionOpened)
                        await(send(new SessionCall.OpenSession(Call.VERSION, "mover", timeout.toMillis()))))
                .session();
        attach(StateName.LOCKS);
        attach(MAP);
        await(send(new LockCall.Acquire(session, 1, KEY, null, false, null, 0L)));
        if (!awaitLease()) {
            mistakes.add("Service: a free lock is not granted");
        }
        successor = rival.acquire(KEY, Mode.EXCLUSIVE, null).toCompletableFuture();
    }

    private void attach(final StateName state) {
        final Duration end = cluster.now().plus(LAST);
        while (await(send(new SessionCall.Attach(session, state, false, null, null))) instanceof Answer.NotDone
                && cluster.now().compareTo(end) < 0) {
            beatFor(BEAT);
        }
    }

    private NodeId other() {
        final NodeSet others = cluster.up().minus(host);
        return others.get(random.nextInt(others.size()));
    }

    private void cutOffHost() {
        cluster.partition(NodeSet.of(host), cluster.all().minus(host));
    }

    /** Moves to another node, and returns whether that gives a lease. */
    private boolean resume() {
        host = other();
        final List<SessionCall.KeptLock> locks = List.of(new SessionCall.KeptLock(1, KEY, null, false, null, true));
        final Duration end = cluster.now().plus(LAST);
        while (cluster.now().compareTo(end) < 0) {
            final Call call = new SessionCall.ResumeSession(
                    session, ++epoch, "mover", List.of(StateName.LOCKS, MAP), locks, List.of());
            if (await(send(call)) instanceof Answer.SessionOpened opened) {
                session = opened.session();
                return awaitLease();
            }
            cluster.runFor(BEAT);
        }
        return false;
    }

    /** Sends heartbeats until one has a lease, or the lock is lost. */
    private boolean awaitLease() {
        final Duration end = cluster.now().plus(LAST);
        while (cluster.now().compareTo(end) < 0) {
            final Duration before = leasedUntil;
            if (!beat()) {
                return false;
            }
            if (leasedUntil.compareTo(before) > 0) {
                return true;
            }
            cluster.runFor(BEAT);
        }
        return false;
    }

    private void beatFor(final Duration time) {
        for (final Duration end = cluster.now().plus(time); cluster.now().compareTo(end) < 0; cluster.runFor(BEAT)) {
            beat();
        }
    }

    /** Returns false if anything is lost. */
    private boolean beat() {
        final Duration sent = cluster.now();
        if (!(await(send(new SessionCall.Heartbeat(session, 0, null))) instanceof Answer.Status status)) {
            return false;
        }
        status.locks().stream()
                .filter(lock -> lock.leaseMs() > 0)
                .forEach(lock -> leasedUntil = sent.plusMillis(lock.leaseMs()));
        return status.locks().stream().noneMatch(lock -> lock.state() == Answer.LockState.LOST)
                && status.lost() == null;
    }

    private boolean isWritten() {
        return await(rival.map(MAP.name(), String.class, Long.class).get("late"))
                .isPresent();
    }

    private static Call parsed(final String write) {
        try {
            return Gateway.CALLS.decodeCall("write", write.getBytes(StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CompletionStage<Answer> send(final Call call) {
        return gateways.get(host).call(List.of(call)).thenApply(answers -> answers.get(0));
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, LAST);
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
