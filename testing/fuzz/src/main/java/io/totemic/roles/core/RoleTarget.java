/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the nodes with one set of roles tell each other. */
public final class RoleTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        final Optional<RoleMessage> message = RoleCodec.decode(input);
        Expect.that(
                message.map(RoleCodec::encode).flatMap(RoleCodec::decode).equals(message),
                "a message that is written again is the same");
        return message.isPresent();
    }

    @Override
    public List<byte[]> seeds() {
        final List<NodeId> nodes = List.of(NodeId.of(2), NodeId.of(3));
        return List.of(
                RoleCodec.encode(new RoleMessage.Offer(Set.of("a"), 1, 2, true, 7)),
                RoleCodec.encode(new RoleMessage.Condition(true, false, Set.of("b"), false)),
                RoleCodec.encode(new RoleMessage.Orders(
                        new Place(4, 5),
                        true,
                        nodes,
                        Map.of(new Seat("a", 3), new Order(nodes, Optional.of(NodeId.of(1)))))));
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(16 * 1024, 500);
    }
}
