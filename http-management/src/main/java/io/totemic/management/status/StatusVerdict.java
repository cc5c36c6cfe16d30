/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.journal.JournalPage;
import io.totemic.protocol.QuorumVerdict;
import java.util.List;
import java.util.stream.Collectors;

/** The state of a cluster in one sentence, and how serious it is. */
record StatusVerdict(StatusSources sources, List<StatusView.Node> nodes, Times times) {

    /** More absent nodes than these are counted, not named. */
    private static final int NAMED = 3;

    /** Whether an operator has to do something. */
    String level(final boolean isImpaired) {
        return switch (state()) {
            // Quorum may still be relied on while the ring is being formed.
            case PENDING -> sources.lease().isZero() ? StatusView.CRITICAL : StatusView.WARNING;
            case NOT_QUORATE -> StatusView.CRITICAL;
            case QUORATE ->
                isImpaired || !nodes.stream().allMatch(StatusView.Node::isUp) ? StatusView.WARNING : StatusView.OK;
        };
    }

    String sentence() {
        final long up = nodes.stream().filter(StatusView.Node::isUp).count();
        if (up == 0) {
            return "this node has found no ring since it started "
                    + times.since(sources.journal().beganAtMs()) + " ago";
        }
        if (up == 1 && nodes.size() > 1) {
            return "this node is alone" + quorum(" and has") + absent();
        }
        return up + " of " + nodes.size() + (up == 1 ? " node is up" : " nodes are up")
                + quorum(up == 1 ? " but has" : " but have") + absent();
    }

    private String quorum(final String has) {
        final JournalPage.Entry last = sources.journal().quorum();
        return switch (state()) {
            case PENDING -> ", and a new ring is being formed";
            case QUORATE -> " and quorate";
            case NOT_QUORATE -> has + " no quorum" + (last == null ? "" : " since " + times.at(last.atMs()));
        };
    }

    private QuorumVerdict.State state() {
        return sources.view().verdict().state();
    }

    private String absent() {
        final List<StatusView.Node> absent =
                nodes.stream().filter(node -> !node.isUp()).toList();
        if (absent.isEmpty()) {
            return "";
        }
        if (absent.size() > NAMED) {
            return "; " + absent.size() + " nodes are absent";
        }
        return "; absent: " + absent.stream().map(this::absence).collect(Collectors.joining(", "));
    }

    private String absence(final StatusView.Node node) {
        return node.title() + (node.isSeen() ? " for " + times.since(node.sinceMs()) : ", never seen");
    }
}
