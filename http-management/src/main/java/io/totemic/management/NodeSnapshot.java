/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.NodeResources;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** What a node answers when it is asked for everything at once. */
record NodeSnapshot(
        ClusterView view, SortedMap<String, List<GroupMember>> groups, CpgCounters groupCounters, QuorumLease lease) {

    /** The sick nodes that the ring, votequorum and these replicas know of. */
    List<SickNode> sickNodes(final Replicas replicas) {
        return Stream.of(
                        view.membership().sickNodes(),
                        view.quorum().sickNodes(),
                        NodeResources.of(replicas).registry().sickNodes())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
