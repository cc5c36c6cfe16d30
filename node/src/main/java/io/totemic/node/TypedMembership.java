/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.MemberEvent;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/** Joins groups on behalf of listeners that receive typed messages instead of bytes. */
final class TypedMembership {

    private TypedMembership() {}

    /** {@code watched} may put an observer before the actor that receives the bytes. */
    static <T> CompletionStage<Group<T>> join(
            final TotemicNode node,
            final String group,
            final PayloadCodec<T> codec,
            final ActorRef<GroupEvent<T>> listener,
            final UnaryOperator<ActorRef<MemberEvent>> watched) {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(codec, "codec");
        Objects.requireNonNull(listener, "listener");
        final ActorRef<MemberEvent> member =
                node.services().spawn(MemberAdapter.create(listener, codec), "totemic-member");
        final ActorRef<MemberAdapter.Command> adapter = member.unsafeUpcast();
        final ActorRef<MemberEvent> events = watched.apply(member);
        return NodeRequests.leavingIfAbandoned(
                node.joinBytes(group, events, MemberAdapter.WINDOW_BYTES)
                        .whenComplete((joined, failure) -> adapter.tell(
                                failure == null ? new MemberAdapter.Joined(joined) : new MemberAdapter.Refused()))
                        .thenApply(joined -> Group.of(joined, codec)),
                Group::leave);
    }
}
