/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Determines which members on this node receive the messages of a sender. Results are kept until a member joins or
 * leaves.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class Routes {

    /**
     * Receivers of the messages of one member.
     *
     * @param group its group; null if it is in none
     * @param receivers members of that group on this node
     */
    record Route(GroupMember sender, String group, Collection<LocalMember> receivers) {}

    private final GroupDirectory directory;
    private final Map<String, TreeMap<Integer, LocalMember>> localsOf;
    private final Map<NodeId, Int2ObjectHashMap<Route>> routes = new HashMap<>();

    /** The messages of a frame mostly have one sender. */
    private Route last;

    Routes(final GroupDirectory directory, final Map<String, TreeMap<Integer, LocalMember>> localsOf) {
        this.directory = directory;
        this.localsOf = localsOf;
    }

    /** The route for the member with this number on {@code node}. */
    Route of(final NodeId node, final int number) {
        if (last != null && last.sender.number() == number && last.sender.node().equals(node)) {
            return last;
        }
        final Int2ObjectHashMap<Route> known = routes.get(node);
        last = known == null ? null : known.get(number);
        return last == null ? find(new GroupMember(node, number)) : last;
    }

    private Route find(final GroupMember sender) {
        final String group = directory.groupOf(sender);
        if (group == null) {
            // Not kept: otherwise invented members could fill the memory.
            return new Route(sender, null, List.of());
        }
        final TreeMap<Integer, LocalMember> receivers = localsOf.get(group);
        final Route route = new Route(sender, group, receivers == null ? List.of() : receivers.values());
        routes.computeIfAbsent(sender.node(), node -> new Int2ObjectHashMap<>()).put(sender.number(), route);
        return route;
    }

    /** A member joined or left, or is about to join on this node. */
    void forget() {
        routes.clear();
        last = null;
    }
}
