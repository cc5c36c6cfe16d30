/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.replicated.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tells one client for how long nothing has changed in the prefixes that it watches. A map remembers only its last
 * removals, so those of other keys would otherwise leave a quiet watcher so far behind that it had to read all its
 * entries again. Part of the actor.
 */
final class QuietTimes {
    /** A client that loses its node resumes from a place that is at most this old. */
    private static final long TOLD_EVERY_NS = TimeUnit.SECONDS.toNanos(10);

    private final Watches all;

    /** The place after which each watch has had no change. */
    private final Map<Watches.Watch, Place> quietFrom = new LinkedHashMap<>();

    private final Map<Long, Answer.Quiet> untold = new LinkedHashMap<>();
    private long toldAtNs;

    QuietTimes(final Watches all, final long nowNs) {
        this.all = all;
        toldAtNs = nowNs;
    }

    void add(final Watches.Watch watch) {
        if (watch.isPrefix()) {
            quietFrom.put(watch, all.notedAt(watch.state()));
        }
    }

    void remove(final Watches.Watch watch) {
        quietFrom.remove(watch);
        untold.remove(watch.id());
    }

    /** A key of the watch may have changed since the last noted place of its state, and up to {@code now}. */
    void onChanged(final Watches.Watch watch, final Place now) {
        if (watch.isPrefix()) {
            note(watch, quietFrom.put(watch, now));
        }
    }

    /** The client can only continue the first quiet time after its last read, so later ones are left out. */
    private void note(final Watches.Watch watch, final Place from) {
        final Place until = all.notedAt(watch.state());
        if (!from.equals(Place.NONE) && from.compareTo(until) < 0) {
            untold.putIfAbsent(watch.id(), new Answer.Quiet(watch.id(), from, until));
        }
    }

    /** What the answer to a heartbeat says now. */
    List<Answer.Quiet> take(final boolean isLast, final long nowNs) {
        if (isLast || nowNs - toldAtNs >= TOLD_EVERY_NS) {
            toldAtNs = nowNs;
            quietFrom.forEach(this::note);
        }
        final List<Answer.Quiet> taken = List.copyOf(untold.values());
        untold.clear();
        return taken;
    }
}
