/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ByteGroup;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.calls.WholeSteps;
import io.totemic.protocol.group.MemberEvent;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Receives the events of a group on behalf of a listener and decodes the messages, so that this is not done on the ring
 * loop. Stops when the listener stops, so that a listener still leaves its group by stopping.
 */
final class MemberAdapter<T> extends AbstractBehavior<Object> {

    /** The group has been joined. Processed events can be acknowledged only from then on. */
    record Joined(ByteGroup group) {}

    /** The join has failed. */
    record Refused() {}

    /** How many bytes decoding may lag behind the ring. */
    static final long WINDOW_BYTES = 4L * 1024 * 1024;

    private static final long ACKNOWLEDGED_BYTES = WINDOW_BYTES / 8;

    private final ActorRef<GroupEvent<T>> listener;
    private final PayloadCodec<T> codec;
    private ByteGroup group;
    private long takenBytes;

    static <T> Behavior<Object> create(final ActorRef<GroupEvent<T>> listener, final PayloadCodec<T> codec) {
        return WholeSteps.only(Behaviors.setup(context -> {
            context.watch(listener);
            return new MemberAdapter<>(context, listener, codec);
        }));
    }

    private MemberAdapter(
            final ActorContext<Object> context, final ActorRef<GroupEvent<T>> listener, final PayloadCodec<T> codec) {
        super(context);
        this.listener = listener;
        this.codec = codec;
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(MemberEvent.class, event -> {
                    listener.tell(GroupEvent.of(event, codec));
                    takenBytes += ByteGroup.windowBytesOf(event);
                    acknowledge();
                    return this;
                })
                .onMessage(Joined.class, joined -> {
                    group = joined.group;
                    acknowledge();
                    return this;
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
