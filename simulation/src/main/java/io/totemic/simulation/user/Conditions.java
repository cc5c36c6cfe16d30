/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** What a test has said must always hold, and what some seed must reach. */
@InternalApi
public final class Conditions {

    private record Condition(String name, BooleanSupplier holds) {}

    private final Findings findings;
    private final List<Condition> invariants = new ArrayList<>();
    private final List<Condition> goals = new ArrayList<>();
    private final Map<String, Boolean> reached = new LinkedHashMap<>();

    Conditions(final Findings findings) {
        this.findings = findings;
    }

    /** The test fails as soon as this does not hold. */
    public void always(final String name, final BooleanSupplier holds) {
        invariants.add(new Condition(name, holds));
    }

    /** Notes whether this holds at any moment from now on. */
    public void sometimes(final String name, final BooleanSupplier holds) {
        if (!reached.merge(name, holds.getAsBoolean(), Boolean::logicalOr)) {
            goals.add(new Condition(name, holds));
        }
    }

    /** For each goal, whether this run has reached it. */
    public Map<String, Boolean> reached() {
        return reached;
    }

    boolean isEmpty() {
        return invariants.isEmpty() && goals.isEmpty();
    }

    /** {@code after} names the step that has just run. */
    void check(final Object after) {
        for (final Condition invariant : List.copyOf(invariants)) {
            if (!invariant.holds.getAsBoolean()) {
                invariants.remove(invariant);
                findings.add(
                        "\"" + invariant.name + "\" does not hold" + (after == null ? "" : " after a step of " + after),
                        null);
            }
        }
        for (final Condition goal : List.copyOf(goals)) {
            if (goal.holds.getAsBoolean()) {
                reached.put(goal.name, true);
                goals.removeIf(same -> same.name.equals(goal.name));
            }
        }
    }
}
