/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Most nodes close a table of locks and open it again at once, as applications do that are redeployed inside their
 * process, or their replicas block. One node keeps trying locks meanwhile. Each attempt must be answered, and tokens
 * must not go back.
 */
final class Reopening implements Episode {
    private static final String TABLE = "redeployed";
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(20);

    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().keepers().isEmpty();
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeId steady = stage.anyOf(stage.hosts().nodes());
        final Map<NodeId, Locks> tables = new TreeMap<>();
        stage.hosts().nodes().forEach(node -> tables.put(node, Locks.open(stage.totemic(node), TABLE)));
        final Place before = tokenOfAGrant(stage, tables.get(steady));

        final NodeSet others = stage.hosts().nodes().minus(steady);
        if (stage.isDrawn(2)) {
            others.forEach(node -> tables.get(node)
                    .closeAsync()
                    .thenRun(() -> tables.put(node, Locks.open(stage.totemic(node), TABLE))));
        } else {
            stage.findings().tell("the replicas of nodes " + others + " are blocked");
            others.forEach(node -> stage.cluster().blockReplicas(node.value()));
        }
        final List<CompletionStage<Locks.Attempt>> attempts = keepTrying(stage, tables.get(steady));
        stage.hosts().heal();
        attempts.forEach(stage::resultOf);

        final Place after = tokenOfAGrant(stage, tables.get(steady));
        stage.findings().check(after.compareTo(before) > 0, () -> "Tokens: " + after + " is granted after " + before);
        tables.values().stream().map(Locks::closeAsync).toList().forEach(stage::resultOf);
    }

    /** Tries locks for as long as blocked replicas may take to be named. */
    private static List<CompletionStage<Locks.Attempt>> keepTrying(final Stage stage, final Locks table) {
        final List<CompletionStage<Locks.Attempt>> attempts = new ArrayList<>();
        final Duration end = stage.now().plus(stage.limits().namingOfReplicas());
        while (stage.now().compareTo(end) < 0) {
            attempts.add(table.acquire("attempt " + attempts.size(), Mode.EXCLUSIVE, Duration.ZERO)
                    .whenComplete((attempt, failure) -> {
                        if (attempt instanceof Locks.Held held) {
                            held.close();
                        }
                    }));
            stage.runFor(BETWEEN_ATTEMPTS);
        }
        return attempts;
    }

    private static Place tokenOfAGrant(final Stage stage, final Locks table) {
        final Locks.Attempt attempt = stage.resultOf(table.acquire("steady", Mode.EXCLUSIVE, TimeLimits.CLIENT));
        stage.findings().check(attempt instanceof Locks.Held, () -> "Service: a free lock is refused: " + attempt);
        final Locks.Held held = (Locks.Held) attempt;
        stage.resultOf(held.release());
        return held.token();
    }
}
