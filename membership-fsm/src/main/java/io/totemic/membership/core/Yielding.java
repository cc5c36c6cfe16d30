/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingChoice;
import io.totemic.protocol.message.Hearing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets a node leave a ring without quorum for a majority whose members all hear each other. Rings otherwise merge only
 * as a whole, so {1 2} and {3 4} would stay apart for good although {1 3 4} could serve.
 *
 * <p>Source: {@code docs/decisions/0189-a-ring-without-quorum-yields.md}.
 */
final class Yielding {

    /** For so many reports a choice must stay the same. Rings that can merge as a whole have done so by then. */
    private static final int STEADY_REPORTS = 2;

    /** That wait doubles with each attempt that fails, so many times at most. */
    private static final int DOUBLINGS_MAX = 6;

    private final NodeId self;
    private NodeSet choice = NodeSet.EMPTY;
    private int reports;
    private NodeSet attempted = NodeSet.EMPTY;
    private int failures;

    Yielding(final NodeId self) {
        this.self = self;
    }

    /**
     * The offer for the next report of this node.
     *
     * @param offers the fresh ones of the other nodes
     */
    Hearing.Offer offer(final NodeSet welcome, final Map<NodeId, Hearing.Offer> offers, final int configured) {
        final Map<NodeId, NodeSet> welcomes = new TreeMap<>(Map.of(self, welcome));
        offers.forEach((node, offer) -> welcomes.put(node, offer.welcome()));
        final NodeSet willing = NodeSet.copyOf(welcomes.keySet());
        final List<RingChoice.Fault> faults = new ArrayList<>();
        welcomes.forEach((node, ofNode) ->
                willing.minus(ofNode).forEach(other -> faults.add(new RingChoice.Fault(node, other, true))));
        final NodeSet next = RingChoice.of(
                willing.asList(),
                NodeSet.EMPTY,
                faults,
                nodes -> nodes.contains(self) && 2 * nodes.size() > configured);
        reports = next.equals(choice) ? reports + 1 : 0;
        choice = next;
        return new Hearing.Offer(welcome, announced().minus(self));
    }

    /** The set that the last report has named, with this node; empty if it has named none. */
    NodeSet announced() {
        return reports >= STEADY_REPORTS << failures ? choice : NodeSet.EMPTY;
    }

    /** Whether all members of the announced set have announced it too. */
    boolean isAgreed(final Map<NodeId, Hearing.Offer> offers) {
        return !announced().isEmpty()
                && choice.minus(self).asList().stream()
                        .allMatch(node -> offers.containsKey(node)
                                && offers.get(node).chosen().plus(node).equals(choice));
    }

    /** This node leaves its ring for the announced set. */
    void onAttempt() {
        attempted = choice;
    }

    /** This node has a new ring. */
    void onInstalled(final boolean isMajority) {
        if (isMajority) {
            failures = 0;
        } else if (!attempted.isEmpty()) {
            failures = Math.min(failures + 1, DOUBLINGS_MAX);
        }
        attempted = NodeSet.EMPTY;
        withdraw();
    }

    /** This node makes no offer. */
    void withdraw() {
        choice = NodeSet.EMPTY;
        reports = 0;
    }
}
