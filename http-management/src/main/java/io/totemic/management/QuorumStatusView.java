/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumStatus;
import java.util.List;
import java.util.Set;

/**
 * Body of {@code GET /cluster/quorum}.
 *
 * @param state {@code pending} while a configuration is being formed, {@code quorate} or {@code not quorate}
 * @param verdict the last quorum decision and the reason for it
 * @param leaseMs how long quorum may be relied on without hearing from another node; 0 if not at all
 * @param ringId id of the current ring; null before the first
 * @param members members of that ring
 * @param modes options that are on, in lower case with hyphens
 * @param nodes all nodes that were ever seen
 * @param parts the parts of the split in the request; omitted if there is none
 */
@JsonPropertyOrder({"state", "verdict", "leaseMs", "ringId", "members", "modes", "nodes", "parts"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record QuorumStatusView(
        String state,
        VerdictView verdict,
        long leaseMs,
        String ringId,
        List<Long> members,
        List<String> modes,
        List<Node> nodes,
        List<Part> parts) {

    /** One node. */
    @JsonPropertyOrder({"nodeId", "state", "votes", "expectedVotes", "flags"})
    public record Node(long nodeId, String state, int votes, int expectedVotes, List<String> flags) {}

    /**
     * One part of a split. {@code afterWindow} is the decision after {@code last_man_standing_window}; omitted if no
     * such window would be started. {@code withDevice} is the decision if the quorum device chooses this part.
     */
    @JsonPropertyOrder({"nodes", "verdict", "afterWindow", "withDevice"})
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Part(List<Long> nodes, VerdictView verdict, VerdictView afterWindow, VerdictView withDevice) {

        static Part of(final PartitionForecast part) {
            return new Part(
                    RingView.numbers(part.nodes()),
                    VerdictView.of(part.atOnce()),
                    part.afterWindow().map(VerdictView::of).orElse(null),
                    part.withDevice().map(VerdictView::of).orElse(null));
        }
    }

    static QuorumStatusView of(
            final QuorumStatus status, final QuorumLease lease, final List<PartitionForecast> supposed) {
        return new QuorumStatusView(
                QuorumView.of(status.verdict()).state(),
                VerdictView.of(status.explanation()),
                lease.remaining().toMillis(),
                status.ringId() == null ? null : status.ringId().toString(),
                RingView.numbers(status.members()),
                words(status.modes()),
                status.nodes().stream()
                        .map(node -> new Node(
                                node.node().unsigned(),
                                VerdictView.word(node.state()),
                                node.votes(),
                                node.expectedVotes(),
                                words(node.flags())))
                        .toList(),
                supposed == null ? null : supposed.stream().map(Part::of).toList());
    }

    private static List<String> words(final Set<? extends Enum<?>> constants) {
        return constants.stream().map(VerdictView::word).toList();
    }
}
