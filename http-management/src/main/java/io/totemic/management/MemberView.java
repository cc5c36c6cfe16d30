/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;

/**
 * One member of the ring in {@link MembersView}.
 *
 * @param node address of the node
 * @param nodeUid id of the node as text
 * @param status always {@code Up}: members of a ring are never in the process of joining or leaving
 * @param roles always empty
 * @param nodeId id of the node, an unsigned 32-bit number
 * @param name host name from the nodelist; empty if there is none
 * @param addresses addresses from the nodelist, indexed by link number
 * @param votes configured votes
 * @param startUid differs with each start of the node, as the {@code nodeUid} of Pekko does; empty if it is not known
 */
@JsonPropertyOrder({"node", "nodeUid", "status", "roles", "nodeId", "name", "addresses", "votes", "startUid"})
public record MemberView(
        String node,
        String nodeUid,
        String status,
        List<String> roles,
        long nodeId,
        String name,
        List<String> addresses,
        int votes,
        String startUid) {

    public MemberView {
        roles = List.copyOf(roles);
        addresses = List.copyOf(addresses);
    }
}
