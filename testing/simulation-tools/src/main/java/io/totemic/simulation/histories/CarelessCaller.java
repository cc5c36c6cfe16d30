/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.engine.LockType;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Ordinary Java code on one start of a node. It cancels calls, lets them time out, throws and calls back in from its
 * callbacks, never listens for a loss, writes without waiting, and closes what is in use.
 */
final class CarelessCaller {
    private static final int HELD_MAX_MS = 600;
    private static final int STEPS_PER_DOWNGRADE = 30;

    /** A lock in the hands of this code. */
    record Holding(Held held, Mode mode, Duration until) {}

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final SplittableRandom downgrades;
    private final CallerHistory history;
    private final TotemicNode node;
    private final ReplicatedMap<Integer, Integer> map;
    private final List<Holding> holdings = new ArrayList<>();
    private final List<CompletableFuture<?>> open = new ArrayList<>();
    private final TreeMap<Integer, Place> versions = new TreeMap<>();
    private ActorRef<LockTable.Command> table;
    private Locks locks;
    private ActorCell blocked;
    private Duration blockedUntil;
    private int writes;
    private int acquiring;

    CarelessCaller(
            final SimulatedCluster cluster,
            final CallerHistory history,
            final TotemicNode node,
            final MapSettings<Integer, Integer> settings) {
        this.cluster = cluster;
        this.history = history;
        this.node = node;
        random = cluster.random();
        downgrades = history.downgrades();
        map = MapType.handleOf(node.services().spawn(ReplicatedMap.create(node, "it", settings), "map"));
        openTable();
    }

    private void openTable() {
        table = node.services().spawn(LockTable.create(node, "it"), "table");
        locks = LockType.handleOf(table);
    }

    Locks locks() {
        return locks;
    }

    ReplicatedMap<Integer, Integer> map() {
        return map;
    }

    List<Holding> holdings() {
        return holdings;
    }

    long unanswered() {
        return open.stream().filter(call -> !call.isDone()).count();
    }

    /** Finishes what is due, and perhaps begins something. */
    void step(final boolean mayBegin) {
        if (blocked != null) {
            if (cluster.now().compareTo(blockedUntil) < 0) {
                return;
            }
            blocked.dispatcher().resume(blocked);
            blocked = null;
        }
        open.removeIf(CompletableFuture::isDone);
        for (final Holding holding : List.copyOf(holdings)) {
            if (cluster.now().compareTo(holding.until) >= 0) {
                holdings.remove(holding);
                open.add(holding.held.release().toCompletableFuture());
            } else if (holding.mode == Mode.EXCLUSIVE && downgrades.nextInt(STEPS_PER_DOWNGRADE) == 0) {
                history.count("downgrades");
                holdings.set(holdings.indexOf(holding), new Holding(holding.held, Mode.SHARED, holding.until));
                holding.held.downgrade();
            }
        }
        if (mayBegin) {
            begin(random.nextInt(1_000));
        }
    }

    private void begin(final int lot) {
        if (lot < 250) {
            IntStream.rangeClosed(0, random.nextInt(3)).forEach(each -> write());
        } else if (lot < 400 && acquiring < 3) {
            acquire();
        } else if (lot >= 400 && lot < 450 && !open.isEmpty()) {
            giveUp(open.get(random.nextInt(open.size())));
        } else if (lot == 998) {
            block(Duration.ofMillis(random.nextInt(4_000)));
        } else if (lot == 999) {
            history.count("tables closed");
            open.add(locks.closeAsync().toCompletableFuture());
            openTable();
        }
    }

    /** This code blocks, and takes the thread of the table with it. One thread can only simulate that. */
    void block(final Duration time) {
        history.count("blocks");
        blockedUntil = cluster.now().plus(time);
        if (blocked == null && ((ActorRefWithCell) Adapter.toClassic(table)).underlying() instanceof ActorCell cell) {
            blocked = cell;
            cell.dispatcher().suspend(cell);
        }
    }

    private void giveUp(final CompletableFuture<?> call) {
        if (random.nextBoolean() ? call.cancel(true) : call.completeExceptionally(new TimeoutException())) {
            history.count("calls given up");
        }
    }

    private void acquire() {
        final Mode mode = random.nextInt(4) == 0 ? Mode.SHARED : Mode.EXCLUSIVE;
        final Duration patience = random.nextBoolean() ? null : Duration.ofMillis(500L * random.nextInt(4));
        final CompletionStage<Attempt> attempt =
                locks.acquire(LockHistory.name(random.nextInt(LockHistory.KEYS)), mode, patience);
        final CompletionStage<Void> used = attempt.thenAccept(answer -> onAttempt(answer, mode));
        acquiring++;
        used.whenComplete((done, failure) -> acquiring--);
        final CompletableFuture<?> call = (random.nextBoolean() ? attempt : used).toCompletableFuture();
        open.add(call);
        if (random.nextInt(10) == 0) {
            giveUp(call);
        }
    }

    private void onAttempt(final Attempt attempt, final Mode mode) {
        if (attempt instanceof Held held) {
            history.count("grants");
            holdings.add(new Holding(held, mode, cluster.now().plusMillis(random.nextInt(HELD_MAX_MS))));
            history.checkHolders();
            write();
        }
        if (random.nextInt(5) == 0) {
            throw new IllegalStateException("a callback fails");
        }
    }

    private void write() {
        final int number = ++writes;
        final CompletionStage<Place> put = map.put(node.self().value(), number);
        open.add(put.toCompletableFuture());
        put.thenAccept(version -> {
            history.count("writes");
            versions.put(number, version);
        });
    }

    /** A write that was made before one that had been called earlier, if there is any. */
    Optional<String> overtaking() {
        return versions.entrySet().stream()
                .skip(1)
                .filter(write -> write.getValue()
                                .compareTo(versions.lowerEntry(write.getKey()).getValue())
                        <= 0)
                .map(write -> "node " + node.self() + " has made write " + write + " before "
                        + versions.lowerEntry(write.getKey()))
                .findFirst();
    }
}
