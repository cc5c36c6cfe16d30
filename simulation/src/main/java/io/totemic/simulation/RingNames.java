/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TransitionalConfiguration;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The names that one process gives to rings in its trace. To the checkers, a node that has lost its disk is a new
 * process, which may use the id of an earlier ring again. Such rings get a representative whose number is above all
 * node ids.
 */
final class RingNames {

    /** Added to the number of the representative for each time that it has lost its disk. */
    private static final int LOSS = 1000;

    private final ToIntFunction<NodeId> lossesOf;
    private final TreeMap<String, RingId> names = new TreeMap<>();
    private RingId lastId;
    private RingId lastName;

    /** {@code lossesOf} returns how often a node has lost its disk so far. */
    RingNames(final ToIntFunction<NodeId> lossesOf) {
        this.lossesOf = lossesOf;
    }

    /** The name of the ring, which stays the same from its first use here on. */
    RingId nameOf(final RingId id) {
        if (!id.equals(lastId)) {
            lastId = id;
            lastName = names.computeIfAbsent(id.toString(), key -> newName(id));
        }
        return lastName;
    }

    Configuration named(final Configuration configuration) {
        if (configuration instanceof RegularConfiguration regular) {
            return new RegularConfiguration(
                    nameOf(regular.ringId()), regular.members(), regular.joined(), regular.level());
        }
        final TransitionalConfiguration transitional = (TransitionalConfiguration) configuration;
        return new TransitionalConfiguration(
                nameOf(transitional.ringId()),
                nameOf(transitional.oldRingId()),
                transitional.members(),
                transitional.left());
    }

    private RingId newName(final RingId id) {
        final int losses = lossesOf.applyAsInt(id.representative());
        return losses == 0 ? id : new RingId(new NodeId(id.representative().value() + losses * LOSS), id.seq());
    }
}
