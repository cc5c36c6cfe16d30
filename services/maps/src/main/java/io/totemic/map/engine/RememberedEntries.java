/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.map.engine.MapSignal.ForgetDue;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.replicated.engine.Request;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * All replicas remember the last results for this node until its next command shows that it has them. A result may
 * contain a large entry that has left the map since, and that no budget counts. So an empty write follows such results.
 */
final class RememberedEntries<K, V> {
    private static final long HARMLESS_BYTES = 16 * 1024;
    private static final Duration FORGOTTEN_AFTER = Duration.ofMillis(200);

    private final TimerScheduler<Command<K, V>> timers;
    private final ReplicaClient<MapState, MapCommand, MapResult> replica;
    private long bytes;

    RememberedEntries(
            final TimerScheduler<Command<K, V>> timers, final ReplicaClient<MapState, MapCommand, MapResult> replica) {
        this.timers = timers;
        this.replica = replica;
    }

    /** A write was answered; with null if it was not done. */
    void onResult(final MapResult result) {
        final Stored entry = result instanceof MapResult.Unmet unmet
                ? unmet.current()
                : result instanceof MapResult.Written written ? written.former() : null;
        final boolean wasHarmless = bytes <= HARMLESS_BYTES;
        bytes += entry == null ? 0 : entry.value().length();
        if (wasHarmless && bytes > HARMLESS_BYTES) {
            timers.startSingleTimer(new ForgetDue<>(), FORGOTTEN_AFTER);
        }
    }

    void onDue() {
        bytes = 0;
        replica.add(Request.of(new MapCommand.Write(List.of(), 0, Hints.NONE, null, Testimony.NONE), answer -> {}));
    }
}
