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
public record StateUse(String group, Footprint footprint, long refusals) {
    /** Whether the state has reached 80 % of its own limit. For a topic that is normal. */
    public boolean isNearlyFull() {
        return footprint.kind() != Footprint.Kind.TOPIC && Fill.isNearlyFull(footprint.bytes(), footprint.limitBytes());
    }

    /** What an operator is told if it has. */
    public String warning() {
        return StateNames.of(group) + " uses " + Fill.of(footprint.bytes(), footprint.limitBytes()) + ". "
                + switch (footprint.kind()) {
                    case MAP ->
                        "At its limit, writes that make it grow are refused: remove entries, or raise"
                                + " MapSettings.withLimitBytes";
                    case QUEUE ->
                        "At its limit, new jobs are refused: add consumers, cancel dead jobs, or raise"
                                + " QueueSettings.withLimitBytes";
                    default -> "At its limit, new requests are refused: release locks, or use more tables";
                };
    }
}
