/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.user.Aim;
import io.totemic.simulation.user.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the points at which a test wants to stop the code of a node into plans for the {@link Aim}. */
final class Stops {

    /** Counts the calls of each method, and the steps of each name. */
    static final class Counts {
        private final NodeId node;
        private final Map<Action.Await, Integer> times = new HashMap<>();

        Counts(final NodeId node) {
            this.node = node;
        }

        /** Counts this site, and returns the action that waits for just this time. */
        Action.Await add(final Site site) {
            final Action.Await first = new Action.Await(node, site.isCall(), site.name(), 1);
            return new Action.Await(node, site.isCall(), site.name(), times.merge(first, 1, Integer::sum));
        }
    }

    private final List<Action.Await> stalls = new ArrayList<>();

    void stallAfterCall(final NodeId node, final String method, final int calls) {
        stalls.add(new Action.Await(node, true, method, requirePositive("calls", calls)));
    }

    /** Uses up the stalls that the test has asked for. */
    Aim.Plan toStep(final NodeId node, final String name, final int steps) {
        final Action.Await end = new Action.Await(node, false, name, requirePositive("steps", steps));
        final List<Action.Await> asked = List.copyOf(stalls);
        stalls.clear();
        final Counts counts = new Counts(node);
        return site -> {
            final Action.Await reached = counts.add(site);
            if (reached.equals(end)) {
                return Aim.Verdict.HALT;
            }
            return asked.contains(reached) ? Aim.Verdict.HOLD : Aim.Verdict.GO_ON;
        };
    }

    static Aim.Plan toCall(final int calls) {
        final int[] left = {requirePositive("calls", calls)};
        return site -> site.isCall() && --left[0] <= 0 ? Aim.Verdict.HALT_IF_HELD : Aim.Verdict.GO_ON;
    }

    private static int requirePositive(final String what, final int count) {
        if (count < 1) {
            throw new IllegalArgumentException(what + " is " + count + ", must be at least 1");
        }
        return count;
    }
}
