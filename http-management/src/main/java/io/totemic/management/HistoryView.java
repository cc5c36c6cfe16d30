/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Body of {@code GET /cluster/history}: the last configurations of one node.
 *
 * @param sinceMs when the node started, in ms since 1970
 * @param configurations oldest first
 * @param quorumChanges oldest first
 */
@JsonPropertyOrder({"sinceMs", "configurations", "quorumChanges"})
public record HistoryView(long sinceMs, List<Configuration> configurations, List<QuorumChange> quorumChanges) {

    /**
     * A configuration.
     *
     * @param atMs when it was installed, in ms since 1970
     * @param joined members that were not on the ring before, or have left it and returned
     * @param left nodes that have left the ring before, even if they are members again
     * @param cause why the ring before has ended
     */
    @JsonPropertyOrder({"atMs", "ringId", "members", "joined", "left", "cause"})
    public record Configuration(
            long atMs, String ringId, List<Long> members, List<Long> joined, List<Long> left, String cause) {}

    /**
     * The node has gained or lost quorum.
     *
     * @param ringId of the configuration in which it has decided that; null if that is no longer known
     * @param reason one sentence
     */
    @JsonPropertyOrder({"atMs", "ringId", "isQuorate", "reason"})
    public record QuorumChange(long atMs, String ringId, boolean isQuorate, String reason) {}

    static HistoryView of(final JournalPage journal) {
        final List<Configuration> configurations = new ArrayList<>();
        final List<QuorumChange> quorumChanges = new ArrayList<>();
        for (final JournalPage.Entry entry : journal.ofCluster()) {
            if (entry.event() instanceof NodeEvent.RingChanged change) {
                configurations.add(new Configuration(
                        entry.atMs(),
                        change.ringId().toString(),
                        RingView.numbers(change.members()),
                        RingView.numbers(change.joined()),
                        RingView.numbers(change.left()),
                        change.cause()));
            } else if (entry.event() instanceof NodeEvent.QuorumChanged change) {
                final String ringId = configurations.isEmpty()
                        ? null
                        : configurations.getLast().ringId();
                quorumChanges.add(new QuorumChange(entry.atMs(), ringId, change.isQuorate(), change.reason()));
            }
        }
        return new HistoryView(journal.startedAtMs(), configurations, quorumChanges);
    }
}
