/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.replicated.Place;
import io.totemic.simulation.histories.RoleHolder.Stage;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Checks each call of a listener and the tokens of all nodes, as they happen. */
final class RoleLog {

    private static final Duration BACK_OFF_MIN = Duration.ofSeconds(2);

    /** What the cluster is going through, which decides how much can be demanded. */
    enum Phase {
        FAULTS,
        /** Nothing fails, so all moves are planned. */
        CALM,
        /** The same, and no node drains. */
        BALANCING
    }

    private record Use(RoleHolder holder, Place token) {}

    final SortedMap<String, Long> counts = new TreeMap<>();

    private final SimulatedCluster cluster;
    private final RoleModel model;
    private final List<RoleHolder> holders = new ArrayList<>();
    private final Map<String, Use> lastUses = new TreeMap<>();
    private final Map<String, Duration> stoppedAt = new TreeMap<>();
    private final Map<String, String> mistakes = new LinkedHashMap<>();
    private Phase phase = Phase.FAULTS;
    private boolean areClocksSteady = true;
    private long calls;

    RoleLog(final SimulatedCluster cluster, final RoleModel model) {
        this.cluster = cluster;
        this.model = model;
    }

    void add(final RoleHolder holder) {
        holders.add(holder);
    }

    void begin(final Phase next) {
        phase = next;
        stoppedAt.clear();
    }

    /** A clock that jumps shortens a back-off. */
    void allowClockJumps() {
        areClocksSteady = false;
    }

    /** The holder has not noted this call yet. */
    void onCall(final RoleHolder holder, final String work, final Stage next) {
        calls++;
        final Stage before = holder.stageOf(work);
        final boolean isInTurn = switch (next) {
            case STANDBY -> before == Stage.RELEASED;
            case ACTIVE -> before == Stage.STANDBY;
            case RELEASED -> before != Stage.RELEASED;
        };
        expect(isInTurn, "Turns", () -> holder + " is told " + next + " for " + work);
        holder.thrownAt(work)
                .ifPresent(thrown -> expect(
                        next == Stage.RELEASED
                                || (next == Stage.STANDBY
                                        && (!areClocksSteady
                                                || cluster.now().minus(thrown).compareTo(BACK_OFF_MIN) >= 0)),
                        "BackOff",
                        () -> holder + " is told " + next + " for " + work + ", and threw at " + thrown));
        if (next == Stage.ACTIVE) {
            onActive(holder, work);
        } else if (before == Stage.ACTIVE) {
            stoppedAt.putIfAbsent(work, cluster.now());
        }
    }

    private void onActive(final RoleHolder holder, final String work) {
        count("activations");
        expect(holder.load() < model.maxActive(), "Limit", () -> holder + " also gets " + work);
        if (phase == Phase.FAULTS) {
            return;
        }
        count("planned moves");
        expect(
                countIn(Stage.ACTIVE, work) < model.actives(),
                "HandOver",
                () -> holder + " gets " + work + " before it was released");
        expect(
                !stoppedAt.containsKey(work)
                        || model.isLimited()
                        || holder.calledAt(work).compareTo(stoppedAt.get(work)) <= 0,
                "HandOver",
                () -> work + " was released before " + holder + " was ready");
        stoppedAt.remove(work);
    }

    long countIn(final Stage stage, final String work) {
        return holders.stream()
                .filter(holder -> holder.isAlive() && holder.stageOf(work) == stage)
                .count();
    }

    /** Asks every node for its tokens, also a paused one. */
    void sample() {
        holders.removeIf(holder -> !holder.isAlive());
        final Map<String, Integer> users = new TreeMap<>();
        int stopping = 0;
        for (final RoleHolder holder : holders) {
            final Map<String, Place> tokens = holder.tokens();
            // A move begins when the token is withdrawn, which is well before a slow onReleased returns.
            for (final String work : model.workloads()) {
                if (holder.stageOf(work) == Stage.ACTIVE && !tokens.containsKey(work)) {
                    stopping++;
                    stoppedAt.putIfAbsent(work, cluster.now());
                }
            }
            tokens.forEach((work, token) -> {
                expect(
                        users.merge(work, 1, Integer::sum) <= model.actives(),
                        "Exclusion",
                        () -> "too many have a token for " + work + ": " + holders);
                onUse(work, new Use(holder, token));
            });
        }
        expect(phase != Phase.BALANCING || stopping <= 1, "Stability", () -> "several roles move at once");
    }

    private void onUse(final String work, final Use use) {
        final Use last = lastUses.put(work, use);
        expect(
                model.actives() > 1 || last == null || last.equals(use) || last.token.compareTo(use.token) < 0,
                "Fencing",
                () -> work + " has " + use + " after " + last);
        expect(use.holder.stageOf(work) == Stage.ACTIVE, "Turns", () -> use.holder + " has a token for " + work);
        expect(use.holder.thrownAt(work).isEmpty(), "BackOff", () -> use.holder + " keeps " + work + " after throwing");
    }

    /** Keeps the first violation of each check. */
    void expect(final boolean holds, final String check, final Supplier<String> otherwise) {
        if (!holds) {
            mistakes.computeIfAbsent(
                    check, first -> check + ": at " + cluster.now() + " " + otherwise.get() + ", with " + model);
        }
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    long calls() {
        return calls;
    }

    List<String> mistakes() {
        return List.copyOf(mistakes.values());
    }
}
