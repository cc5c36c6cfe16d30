/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.ByteGroup;
import io.totemic.protocol.group.SendResult;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Actors that multicast again as soon as they are answered, whatever the answer is: what a careless program does. */
final class Flood {

    private static final int OUTSTANDING = 16;
    private static final byte[] PAYLOAD = SequenceWriter.message(SequenceWriter.UNCHECKED, 0, 0, 100);

    private Flood() {}

    /** Starts so many actors. */
    static void start(final ActorSystem<?> system, final ByteGroup group, final int senders) {
        for (int i = 0; i < senders; i++) {
            final ActorRef<SendResult> sender = system.systemActorOf(sender(group), "flood-" + i, Props.empty());
            for (int j = 0; j < OUTSTANDING; j++) {
                sender.tell(SendResult.Accepted.INSTANCE);
            }
        }
    }

    private static Behavior<SendResult> sender(final ByteGroup group) {
        return Behaviors.receive((context, last) -> {
            final ActorRef<SendResult> self = context.getSelf();
            group.offer(PAYLOAD)
                    .whenComplete(
                            (result, failure) -> self.tell(result == null ? SendResult.TryAgain.INSTANCE : result));
            return Behaviors.same();
        });
    }
}
