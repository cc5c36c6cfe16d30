/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.core.Tally;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What a replica has seen happen in its queue within the last minute. It is only shown to operators, and no part of the
 * state. Safe from any thread.
 */
final class LastMinute {
    private static final long MINUTE_S = 60;

    /** After a longer pause than a new ring takes, it is not known when the missed jobs came and went. */
    private static final long PAUSE_MAX_S = 5;

    /** The tally before the first change of a second. */
    private record Note(long second, Tally before) {}

    private final LongSupplier clockNs;
    private final ArrayDeque<Note> notes = new ArrayDeque<>();

    /** Null until the replica has served. */
    private Tally latest;

    private long watchedFromS;

    /** Null while the replica serves. */
    private Long pausedAtS;

    LastMinute(final LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    synchronized void onServing(final Tally now) {
        if (pausedAtS == null && now.equals(latest)) {
            return;
        }
        final long nowS = nowS();
        final boolean hasMissedSome = pausedAtS != null && nowS - pausedAtS > PAUSE_MAX_S && !now.equals(latest);
        if (latest == null || hasMissedSome || isBehind(now, latest)) {
            notes.clear();
            // Where nothing has ever happened, the whole minute is known.
            watchedFromS = now.equals(Tally.NONE) ? nowS - MINUTE_S : nowS;
        } else if (notes.isEmpty() || notes.getLast().second != nowS) {
            forgetUpTo(nowS - MINUTE_S);
            notes.addLast(new Note(nowS, latest));
        }
        latest = now;
        pausedAtS = null;
    }

    /** A recovery may go back to an earlier state. */
    private static boolean isBehind(final Tally one, final Tally other) {
        return one.put() < other.put() || one.done() < other.done() || one.failed() < other.failed();
    }

    synchronized void onPaused() {
        if (pausedAtS == null) {
            pausedAtS = nowS();
        }
    }

    /** Only the figures that are not 0, and {@code watchedSeconds} if they cover less than a minute. */
    synchronized Map<String, Long> counts() {
        final long nowS = nowS();
        forgetUpTo(nowS - MINUTE_S);
        final Map<String, Long> counts = new LinkedHashMap<>();
        if (!notes.isEmpty()) {
            final Tally before = notes.getFirst().before;
            counts.put("putLastMinute", latest.put() - before.put());
            counts.put("doneLastMinute", latest.done() - before.done());
            counts.put("failedLastMinute", latest.failed() - before.failed());
            counts.values().removeIf(count -> count == 0);
        }
        if (!counts.isEmpty() && nowS - watchedFromS < MINUTE_S) {
            counts.put("watchedSeconds", nowS - watchedFromS + 1);
        }
        return counts;
    }

    private void forgetUpTo(final long second) {
        while (!notes.isEmpty() && notes.getFirst().second <= second) {
            notes.removeFirst();
        }
    }

    private long nowS() {
        return TimeUnit.NANOSECONDS.toSeconds(clockNs.getAsLong());
    }
}
