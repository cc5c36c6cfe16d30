/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.user.Aim;
import io.totemic.simulation.user.Site;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Waits for the sites of one target, and notes how a replay finds the same moment. A run has time for only a few
 * outages, so each catches several threads and actors of its node between two statements.
 */
final class Ambush implements Aim.Plan {

    /** After this time the fault no longer waits for further code to stall. */
    private static final long GATHERING_NS = 500_000_000L;

    private final Targets.Target target;
    private final LongSupplier nowNs;
    private final long beganNs;
    private final Stops.Counts counts;
    private final Set<Site> pending;
    private final List<Action.Await> stalls = new ArrayList<>();
    private int skips;
    private Action.Await step;
    private Action.Await end;

    Ambush(final Targets.Target target, final LongSupplier nowNs) {
        this.target = target;
        this.nowNs = nowNs;
        beganNs = nowNs.getAsLong();
        counts = new Stops.Counts(target.node());
        pending = new HashSet<>(target.stalls());
        skips = target.skips();
    }

    @Override
    public Aim.Verdict at(final Site site) {
        final Action.Await reached = counts.add(site);
        if (!site.isCall()) {
            step = reached;
        }
        if (pending.remove(site)) {
            stalls.add(reached);
            return Aim.Verdict.HOLD;
        }
        final boolean isGathered = pending.isEmpty() || nowNs.getAsLong() - beganNs >= GATHERING_NS;
        if (end == null && isGathered && site.equals(target.end()) && skips-- <= 0) {
            end = step;
            if (target.stallsAtEnd()) {
                stalls.add(reached);
                return Aim.Verdict.HOLD_AND_HALT;
            }
            return Aim.Verdict.HALT;
        }
        return Aim.Verdict.GO_ON;
    }

    /** What has been waited for. If the last site has not come, a replay must wait in vain too. */
    List<Action.Await> awaited() {
        final List<Action.Await> all = new ArrayList<>(stalls);
        if (end != null || !stalls.isEmpty()) {
            all.add(end != null ? end : counts.add(new Site(target.end().step(), "")));
        }
        return all;
    }
}
