/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.trace;

import io.totemic.simulation.check.Checker;
import io.totemic.simulation.check.Checkers;
import io.totemic.simulation.check.Cohesion;
import io.totemic.simulation.check.Departure;
import io.totemic.simulation.check.EverythingDelivered;
import io.totemic.simulation.check.Integrity;
import io.totemic.simulation.check.LeaveReasons;
import io.totemic.simulation.check.Liveness;
import io.totemic.simulation.check.MembershipTransitions;
import io.totemic.simulation.check.NoGhosts;
import io.totemic.simulation.check.PrimaryContinuity;
import io.totemic.simulation.check.Promptness;
import io.totemic.simulation.check.QuiescentAgreement;
import io.totemic.simulation.check.SafeDelivery;
import io.totemic.simulation.check.Settling;
import io.totemic.simulation.check.Steadiness;
import io.totemic.simulation.check.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks traces of real processes for those properties that hold of any part of a run. */
public final class TraceCheck {

    private static final Map<Class<? extends Checker>, String> UNCHECKED = unchecked();

    private TraceCheck() {}

    private static Map<Class<? extends Checker>, String> unchecked() {
        final Map<Class<? extends Checker>, String> reasons = new LinkedHashMap<>();
        final String settled = "requires a run that has settled";
        final String undisturbed = "requires a run without faults of nodes and network";
        reasons.put(QuiescentAgreement.class, settled);
        reasons.put(NoGhosts.class, settled);
        reasons.put(Liveness.class, settled);
        reasons.put(EverythingDelivered.class, settled);
        reasons.put(Steadiness.class, undisturbed);
        reasons.put(Settling.class, undisturbed);
        reasons.put(Cohesion.class, undisturbed);
        reasons.put(Departure.class, undisturbed);
        reasons.put(Promptness.class, undisturbed);
        reasons.put(SafeDelivery.class, "requires the order of events on different nodes");
        reasons.put(PrimaryContinuity.class, "requires the traces of all nodes");
        reasons.put(LeaveReasons.class, "requires the requests to leave");
        reasons.put(Integrity.class, "requires the messages that were sent");
        reasons.put(MembershipTransitions.class, "requires events that a trace does not record");
        return reasons;
    }

    /** Labels and texts of the properties that are checked in this run. */
    public static List<String> properties(final RecordedRun run) {
        return checked().stream()
                .filter(checker -> !isIdle(checker, run))
                .map(checker -> checker.label() + ": " + checker.property())
                .toList();
    }

    /** Whether the checker would find nothing, whatever has happened. */
    private static boolean isIdle(final Checker checker, final RecordedRun run) {
        return run.groupEvents() == 0
                && (checker.id().startsWith("V") || checker.id().startsWith("P"));
    }

    /** The properties that are not checked in this run, by label, and what they would need. */
    public static Map<String, String> skipped(final RecordedRun run) {
        final Map<String, String> skipped = new LinkedHashMap<>();
        for (final Checker checker : Checkers.ALL) {
            if (UNCHECKED.containsKey(checker.getClass())) {
                skipped.put(checker.label(), UNCHECKED.get(checker.getClass()));
            } else if (isIdle(checker, run)) {
                skipped.put(checker.label(), "requires events that members of groups received");
            }
        }
        return skipped;
    }

    /**
     * The violations, one line for each. A line begins with the checker, and ends with the name of the group if it is
     * about one.
     */
    public static List<String> violations(final RecordedRun run) {
        final List<String> violations = new ArrayList<>();
        check(run.ring(), violations);
        run.groups().forEach((group, trace) -> {
            // The trace of a group includes the rings, whose violations are already there.
            final List<String> ofGroup = new ArrayList<>();
            check(trace, ofGroup);
            ofGroup.stream()
                    .filter(violation -> !violations.contains(violation))
                    .map(violation -> violation + ", in group " + group)
                    .toList()
                    .forEach(violations::add);
        });
        return violations;
    }

    private static List<Checker> checked() {
        return Checkers.ALL.stream()
                .filter(checker -> !UNCHECKED.containsKey(checker.getClass()))
                .toList();
    }

    private static void check(final Trace trace, final List<String> violations) {
        for (final Checker checker : checked()) {
            checker.check(trace, violation -> violations.add(checker.label() + ": " + violation));
        }
    }
}
