/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import io.totemic.budget.Fill;

/**
 * How full one state is.
 *
 * @param refusals the calls on this node that were refused because the state or the budget was full
 */
@InternalApi
public record StateUse(String group, String title, Footprint footprint, long refusals) {
    /** Whether the state has reached 80 % of its own limit. For a topic that is normal. */
    public boolean isNearlyFull() {
        return !footprint.whenFull().dropsOldest() && Fill.isNearlyFull(footprint.bytes(), footprint.limitBytes());
    }

    /** What an operator is told if it has. */
    public String warning() {
        return describe() + ". At its limit, " + footprint.whenFull().advice();
    }

    String describe() {
        return title + " uses " + Fill.of(footprint.bytes(), footprint.limitBytes());
    }
}
