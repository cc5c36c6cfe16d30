/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.protocol.NodeId;
import io.totemic.storage.InventoryMessage;
import java.util.List;
import java.util.Optional;

/** What nodes tell each other of their state files. */
final class InventoryTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        final Optional<InventoryMessage> message = InventoryMessage.decode(input);
        message.ifPresent(read -> Expect.that(read.encode().length == input.length, "a message can be written again"));
        return message.isPresent();
    }

    @Override
    public List<byte[]> seeds() {
        final InventoryMessage question = new InventoryMessage(false, NodeId.of(2), 7, List.of());
        return List.of(
                question.encode(),
                question.answer(List.of("a-0123abcd.state", "b-4567cdef.state")).encode());
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(32 * 1024, 100);
    }
}
