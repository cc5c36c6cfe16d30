/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.StateName;
import java.util.HashMap;
import java.util.Map;

/**
 * The numbered writes of one batch. Each is made only if the one before it in the same state was, so that the client
 * can repeat those that were not, and still has its order. The first one says which answers the client no longer needs.
 */
final class WriteChain {

    private record Lane(String session, StateName state) {}

    private record Numbers(long first, long last) {}

    /** What a write of the batch must tell the replicas beside its number. */
    record Link(long after, long answeredBelow) {
        static final Link NONE = new Link(0, 0);
    }

    private final Map<Lane, Numbers> lanes = new HashMap<>(2);

    /** Takes each call of the batch in turn, also one that is refused. */
    Link next(final Call call) {
        if (!(call instanceof Call.Numbered write) || write.once() == null) {
            return Link.NONE;
        }
        final Lane lane = new Lane(write.session(), write.state());
        final long number = write.once().number();
        final Numbers before = lanes.getOrDefault(lane, new Numbers(number, 0));
        lanes.put(lane, new Numbers(before.first, number));
        return new Link(before.last, before.first);
    }
}
