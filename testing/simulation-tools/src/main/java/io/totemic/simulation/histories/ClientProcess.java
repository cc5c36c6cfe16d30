/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.Election;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.copies.WatchedCopies;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The application of one simulated client: it takes locks, stands in an election, and writes and watches a map. */
final class ClientProcess {
    static final String MAP = "numbers";
    static final String NUMBER = "number/";
    static final String PRESENCE = "present/";
    static final int KEYS = 6;
    static final int LOCKS = 2;

    /** The timeout of a map, and the time in which a late answer is still awaited. */
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(40);

    private static final int HOLD_MAX_MS = 2_000;

    /** Longer than a session lasts, so that a lock is lost while it is in use. */
    private static final int LONG_HOLD_MAX_MS = 14_000;

    record Holding(Locks.Held lock, Mode mode, Duration until) {}

    final SimulatedClient client;
    final Election election;
    final SharedMap<String, Long> map;
    final SharedMap<String, String> copied;
    final WatchedCopies.Copy copy;
    final Map<String, Long> watched = new TreeMap<>();

    private final ClientHistory history;
    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final String name;
    private final Map<CompletionStage<?>, Duration> unanswered = new LinkedHashMap<>();
    private final TreeMap<Long, Place> versionsOfBursts = new TreeMap<>();
    private Holding holding;
    private boolean isRequesting;
    private boolean isCalling;
    private long lastOfBursts;

    ClientProcess(
            final ClientHistory history,
            final SimulatedCluster cluster,
            final SimulatedClient client,
            final String name,
            final WatchedCopies copies) {
        this.history = history;
        this.cluster = cluster;
        this.client = client;
        this.name = name;
        random = cluster.random().split();
        election = client.totemic().election("chief");
        map = client.totemic().map(MAP, String.class, Long.class);
        map.watchPrefix(
                NUMBER,
                (key, entry) -> watched.compute(
                        key, (same, before) -> entry.map(Entry::value).orElse(null)));
        copied = client.totemic().map("copied", String.class, String.class);
        copy = copies.open(name, copied);
        expect(map.put(PRESENCE + name, 1L, Lifetime.EPHEMERAL));
    }

    Optional<Holding> holding() {
        return Optional.ofNullable(holding).filter(now -> now.lock.isHeld());
    }

    /** Keeps the current lock for so long, whatever becomes of it. */
    void holdFor(final Duration time) {
        holding = new Holding(holding.lock, holding.mode, cluster.now().plus(time));
    }

    boolean isIdle() {
        return holding == null && unanswered.isEmpty();
    }

    void pause(final Duration time) {
        client.pause(time);
        unanswered.replaceAll((call, due) -> due.plus(time));
    }

    void step(final boolean beginsCalls) {
        if (holding != null && cluster.now().compareTo(holding.until) >= 0) {
            expect(holding.lock.release());
            holding = null;
        }
        if (unanswered.values().stream().anyMatch(due -> cluster.now().compareTo(due) > 0)) {
            history.mistake("Answers: a call of " + name + " has outlasted its timeout");
        }
        if (beginsCalls) {
            copy.step();
        }
        final int lot = beginsCalls ? random.nextInt(1_000) : Integer.MAX_VALUE;
        if (lot < 40 && !isCalling) {
            callMap();
        } else if (lot < 100 && holding == null && !isRequesting) {
            request();
        } else if (lot >= 100 && lot < 104) {
            writeBurst();
        } else if (lot == 104) {
            election.resign();
        } else if (lot >= 105 && lot < 108) {
            addBurst();
        }
    }

    private <T> CompletionStage<T> expect(final CompletionStage<T> call) {
        unanswered.put(call, cluster.now().plus(ANSWERED_WITHIN));
        call.whenComplete((answer, failure) -> unanswered.remove(call));
        return call;
    }

    private void request() {
        final Mode mode = random.nextInt(4) == 0 ? Mode.SHARED : Mode.EXCLUSIVE;
        isRequesting = true;
        final var request = expect(
                client.totemic().acquire("lock " + random.nextInt(LOCKS), mode, Duration.ofSeconds(random.nextInt(8))));
        request.whenComplete((granted, failure) -> {
            isRequesting = false;
            if (granted instanceof Locks.Held held) {
                history.count("grants");
                holding = new Holding(
                        held,
                        mode,
                        cluster.now()
                                .plusMillis(random.nextInt(random.nextInt(10) == 0 ? LONG_HOLD_MAX_MS : HOLD_MAX_MS)));
                held.whenLost().thenRun(() -> history.count("locks lost"));
            }
        });
        if (random.nextInt(10) == 0) {
            request.toCompletableFuture().cancel(false);
        }
    }

    private void callMap() {
        final int key = random.nextInt(KEYS);
        final long value = random.nextLong(1L << 40);
        final MapMachine.Kind kind = List.of(MapMachine.Kind.PUT, MapMachine.Kind.ADD, MapMachine.Kind.GET)
                .get(random.nextInt(3));
        isCalling = true;
        history.record(
                name,
                new MapMachine.Change(key, kind, 0, value),
                expect(
                                switch (kind) {
                                    case PUT -> map.put(NUMBER + key, value).thenApply(version -> value);
                                    case ADD -> add(key, value);
                                    case GET, SWAP -> read(key);
                                })
                        .whenComplete((answer, failure) -> isCalling = false));
    }

    private CompletionStage<Long> add(final int key, final long value) {
        return map.update(NUMBER + key, before -> before.orElse(0L) + value).thenApply(Entry::value);
    }

    /** These functions share a round. */
    private void addBurst() {
        final int key = random.nextInt(KEYS);
        for (int i = 0; i < 2; i++) {
            final long value = random.nextLong(1L << 40);
            history.record(name, new MapMachine.Change(key, MapMachine.Kind.ADD, 0, value), expect(add(key, value)));
        }
    }

    CompletionStage<Long> read(final int key) {
        return map.get(NUMBER + key).thenApply(entry -> entry.map(Entry::value).orElse(0L));
    }

    private void writeBurst() {
        for (int i = 0; i < 3; i++) {
            final long number = ++lastOfBursts;
            expect(map.put("burst/" + name, number)).thenAccept(version -> versionsOfBursts.put(number, version));
        }
    }

    /** Whether the writes that did not wait for each other were made in the order of their calls. */
    boolean hasKeptOrder() {
        return List.copyOf(versionsOfBursts.values())
                .equals(versionsOfBursts.values().stream().sorted().toList());
    }

    @Override
    public String toString() {
        return name;
    }
}
