/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ByteGroup;
import io.totemic.calls.WholeSteps;
import io.totemic.protocol.group.MemberEvent;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Receives the events of a group on behalf of a listener and decodes the messages, so that this is not done on the ring
 * loop. Stops when the listener stops, so that a listener still leaves its group by stopping.
 */
final class MemberAdapter extends AbstractBehavior<MemberAdapter.Command> {

    sealed interface Command {}

    private record Received(MemberEvent event) implements Command {}

    /** The group has been joined. Processed events can be acknowledged only from then on. */
    record Joined(ByteGroup group) implements Command {}

    /** The listener has joined again, perhaps with another codec. */
    record DeliverBy(Consumer<MemberEvent> delivery) implements Command {}

    /** The join has failed. */
    record Refused() implements Command {}

    /** How many bytes decoding may lag behind the ring. */
    static final long WINDOW_BYTES = 4L * 1024 * 1024;

    private static final long ACKNOWLEDGED_BYTES = WINDOW_BYTES / 8;

    private final Runnable onStopped;
    private Consumer<MemberEvent> delivery;
    private ByteGroup group;
    private long takenBytes;

    /** The group sends plain events, which are wrapped on arrival. A {@link Command} passes as it is. */
    static Behavior<MemberEvent> create(
            final ActorRef<?> listener, final Consumer<MemberEvent> delivery, final Runnable onStopped) {
        final Behavior<Command> adapter = Behaviors.setup(context -> {
            context.watch(listener);
            return new MemberAdapter(context, delivery, onStopped);
        });
        return WholeSteps.only(
                Behaviors.transformMessages(MemberEvent.class, adapter, events -> events.matchAny(Received::new)));
    }

    private MemberAdapter(
            final ActorContext<Command> context, final Consumer<MemberEvent> delivery, final Runnable onStopped) {
        super(context);
        this.delivery = delivery;
        this.onStopped = onStopped;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Received.class, received -> {
                    delivery.accept(received.event());
                    takenBytes += ByteGroup.windowBytesOf(received.event());
                    acknowledge();
                    return Behaviors.same();
                })
                .onMessage(Joined.class, joined -> {
                    group = joined.group;
                    acknowledge();
                    return Behaviors.same();
                })
                .onMessage(DeliverBy.class, later -> {
                    delivery = later.delivery;
                    return Behaviors.same();
                })
                .onSignal(PostStop.class, signal -> {
                    onStopped.run();
                    return Behaviors.same();
                })
                .onMessage(Refused.class, refused -> Behaviors.stopped())
                .onSignal(Terminated.class, signal -> Behaviors.stopped())
                .build();
    }

    private void acknowledge() {
        if (group != null && takenBytes >= ACKNOWLEDGED_BYTES) {
            group.consumed(takenBytes);
            takenBytes = 0;
        }
    }
}
