/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.copies.WatchedCopies;
import io.totemic.simulation.faults.Sickness;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Each instance writes new keys to the map. Each confirmed key must stay, and each revision must name one write. */
final class Records implements Workload {
    static final String MAP = "shop";

    private static final String KIND = "write";

    /** Too long for a link that carries only short frames. */
    private static final String LONG_VALUE = "x".repeat(Sickness.SHORT_FRAME_BYTES);

    /** A node stays the sequencer as long as its calls are less than 250 ms apart. */
    private static final Duration BUSY_PAUSE = Duration.ofMillis(70);

    /** Older records are removed, or a long run would use up a small budget, and rightly be refused. */
    private static final int RECORDS_IN_A_SMALL_BUDGET = 2_000;

    private final Stage stage;
    private final Places revisions;
    private final Outcomes writes;

    Records(final Stage stage, final Places revisions) {
        this.stage = stage;
        this.revisions = revisions;
        writes = new Outcomes(KIND, stage.cluster(), stage.findings());
    }

    /** How the ledger of revisions calls a write. */
    static String nameOf(final String key, final String value) {
        return key.startsWith(KIND) ? key : key + " = " + value;
    }

    @Override
    public Worker open(final Instance instance) {
        final SharedMap<String, String> map = instance.map(MAP);
        final Pace pace = new Pace(stage, writes);
        return () -> {
            final boolean isBusy =
                    instance.node().filter(stage.setup().busy()::contains).isPresent();
            if (pace.isDue(isBusy ? BUSY_PAUSE : stage.setup().pause())) {
                final String key = writes.nextName();
                final Place before = revisions.greatest();
                final boolean isLong = stage.isDrawn(4);
                instance.await(
                        pace.count(map.put(key, isLong ? LONG_VALUE : "")),
                        revision -> {
                            revisions.onConfirmed(revision, key, before);
                            writes.onConfirmed(key);
                            if (stage.setup().hasSmallBudget() && writes.owed().size() > RECORDS_IN_A_SMALL_BUDGET) {
                                final String oldest =
                                        writes.owed().keySet().iterator().next();
                                writes.settle(oldest);
                                instance.await(map.remove(oldest), removed -> {}, reason -> {});
                            }
                        },
                        reason -> writes.onNotDone(key, reason));
            }
        };
    }

    @Override
    public Duration servedUntil() {
        return writes.lastConfirmed();
    }

    @Override
    public boolean needsRoom() {
        return true;
    }

    @Override
    public CompletionStage<?> audit(final Instance reader) {
        final CompletableFuture<Void> checked = new CompletableFuture<>();
        read(reader, checked);
        return checked;
    }

    private void read(final Instance reader, final CompletableFuture<Void> checked) {
        final Duration requested = stage.now();
        reader.await(
                reader.map(MAP).read(),
                snapshot -> {
                    final Map<String, Entry<String>> entries = snapshot.toMap();
                    entries.forEach((key, entry) -> {
                        if (!key.startsWith(FullBudget.KEY) && !key.startsWith(WatchedCopies.KEYS)) {
                            revisions.onSeen(entry.version(), nameOf(key, entry.value()));
                            writes.onSeen(key);
                        }
                    });
                    writes.checkSurvival(entries.keySet(), requested, reader);
                    checked.complete(null);
                },
                reason -> read(reader, checked));
    }

    @Override
    public void mayHaveLost(final Duration since) {
        writes.mayHaveLost(since);
    }

    @Override
    public String toString() {
        return "the map";
    }
}
