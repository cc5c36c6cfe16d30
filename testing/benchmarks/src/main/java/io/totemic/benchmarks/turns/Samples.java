/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.Ratios;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The results of all counted turns of a comparison.
 *
 * @param ours all results of the first side
 * @param pairs for each further side, in their order
 */
public record Samples<R>(List<R> ours, List<Pairs<R>> pairs) {

    /** The results of the side with this index. */
    public List<R> of(final int side) {
        return side == 0 ? ours : pairs.get(side - 1).theirs();
    }

    /** The peer against which our side does worst. Unlike the peers' own medians, that is not distorted by drift. */
    public Pairs<R> bestPeer(final Figure<R> figure) {
        return Collections.min(
                pairs, Comparator.comparingDouble(each -> each.ratios(figure).median()));
    }

    /** The ratios against that peer. */
    public Ratios ratios(final Figure<R> figure) {
        return bestPeer(figure).ratios(figure);
    }
}
