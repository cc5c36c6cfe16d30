/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** A listener that is an actor. It is one member of a group, however often its restarts make it join. */
record ActorListener(ActorRef<MemberEvent> actor) implements MemberListener {
    @Override
    public void onEvents(final List<MemberEvent> events) {
        events.forEach(actor::tell);
    }
}
