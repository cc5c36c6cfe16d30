/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.calls.WholeSteps;
import io.totemic.protocol.group.MemberEvent;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Passes each event of a member to a probe, then to the member. Stops when the member stops, so that a member still
 * leaves its group by stopping.
 */
final class WatchedListener {

    private WatchedListener() {}

    static Behavior<MemberEvent> create(final ActorRef<MemberEvent> member, final Consumer<MemberEvent> probe) {
        return WholeSteps.only(Behaviors.setup(context -> {
            context.watch(member);
            return Behaviors.receive(MemberEvent.class)
                    .onAnyMessage(event -> {
                        probe.accept(event);
                        member.tell(event);
                        return Behaviors.same();
                    })
                    .onSignal(Terminated.class, signal -> Behaviors.stopped())
                    .build();
        }));
    }
}
