/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.Keys;
import io.totemic.Quorum;
import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.journal.NodeJournal;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.settings.RingTimers;
import io.totemic.spi.NodeServices;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What the routes use of a node. The suppliers are called by threads of the actor system, once per request. */
record NodeParts(
        Supplier<CompletionStage<ClusterView>> views,
        Supplier<CompletionStage<SortedMap<String, List<GroupMember>>>> groups,
        Supplier<CompletionStage<CpgCounters>> groupCounters,
        Supplier<CompletionStage<Optional<RingTimers>>> timers,
        Quorum quorum,
        Keys keys,
        Replicas replicas,
        NodeJournal journal) {

    NodeParts {
        Objects.requireNonNull(views, "views");
        Objects.requireNonNull(groups, "groups");
        Objects.requireNonNull(groupCounters, "groupCounters");
        Objects.requireNonNull(timers, "timers");
        Objects.requireNonNull(quorum, "quorum");
        Objects.requireNonNull(keys, "keys");
        Objects.requireNonNull(replicas, "replicas");
        Objects.requireNonNull(journal, "journal");
    }

    static NodeParts of(final TotemicNode node) {
        return new NodeParts(
                node::view,
                node::groups,
                node::groupCounters,
                () -> NodeServices.of(node)
                        .settings()
                        .thenApply(RingTimers::of)
                        .thenApply(Optional::of)
                        .exceptionally(unsupported -> Optional.empty()),
                node.quorum(),
                node.keys(),
                node.replicas(),
                NodeServices.of(node).journal());
    }

    /** Everything at once. The requests are sent together, so that the node answers them in one turn. */
    CompletionStage<NodeSnapshot> snapshot() {
        final CompletionStage<ClusterView> view = views.get();
        final CompletionStage<SortedMap<String, List<GroupMember>>> members = groups.get();
        final CompletionStage<CpgCounters> counters = groupCounters.get();
        final CompletionStage<QuorumLease> lease = quorum.lease();
        return view.thenCompose(seen -> members.thenCompose(joined ->
                counters.thenCombine(lease, (counted, until) -> new NodeSnapshot(seen, joined, counted, until))));
    }
}
