/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Where the nodes are, and how the links to them are doing.
 *
 * @param addresses of the nodes whose names have been resolved, this one included, on the lowest link
 * @param problem why this node has no port; empty if it has one
 * @param links each link to each peer, ordered by link and peer
 * @param ports the ports that this node holds, at former addresses too, each with the number of its link
 * @param lostNames the names of this node and of the peers that it hears, which no longer resolve
 */
public record LinkState(
        Map<NodeId, InetAddress> addresses,
        String problem,
        List<LinkStatus> links,
        Map<InetSocketAddress, Integer> ports,
        Set<String> lostNames) {
    public LinkState {
        addresses = Map.copyOf(addresses);
        links = List.copyOf(links);
        ports = Map.copyOf(ports);
        lostNames = Set.copyOf(lostNames);
    }

    /** Whether this link holds this port. */
    public boolean holds(final int link, final InetSocketAddress port) {
        return Integer.valueOf(link).equals(ports.get(port));
    }

    /** Whether there are several links. */
    public boolean isRedundant() {
        return links.stream().anyMatch(each -> each.link() != links.get(0).link());
    }

    /** One link to one peer; empty if there is none. */
    public Optional<LinkStatus> find(final int link, final NodeId peer) {
        return links.stream()
                .filter(each -> each.link() == link && each.peer().equals(peer))
                .findFirst();
    }

    /** The links that are down although their peer is reached over another one, and those with a known problem. */
    public List<LinkStatus> failed() {
        final Set<NodeId> reached = reachedOver(link -> true);
        return links.stream()
                .filter(each -> !each.problem().isEmpty() || (!each.isConnected() && reached.contains(each.peer())))
                .toList();
    }

    /** The peers to which one of these links is connected. */
    public SortedSet<NodeId> reachedOver(final IntPredicate numbers) {
        return links.stream()
                .filter(each -> each.isConnected() && numbers.test(each.link()))
                .map(LinkStatus::peer)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
