/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.totem.RingProbe;
import java.util.Optional;
import java.util.function.Consumer;

/** Observes the ring events of a node and the events of its group members. Used to trace live nodes. */
@InternalApi
public interface NodeProbe extends RingProbe {

    /** Observes nothing. */
    NodeProbe NONE = new NodeProbe() {};

    /**
     * Called when a member is about to join {@code group} on this node. The returned consumer receives each event
     * before the member does, in the same order and never on the ring loop. Empty if the events of this member are not
     * observed.
     */
    default Optional<Consumer<MemberEvent>> member(final String group) {
        return Optional.empty();
    }
}
