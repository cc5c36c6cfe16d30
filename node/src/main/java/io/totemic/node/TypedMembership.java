/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.group.MemberEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Joins groups on behalf of listeners that receive typed messages instead of bytes. A listener has one adapter for each
 * group, so that it stays one member when its restart makes it join again. Safe from any thread.
 */
final class TypedMembership {

    /** {@code events} is the adapter itself, or an observer before it. */
    private record Adapter(ActorRef<MemberAdapter.Command> commands, ActorRef<MemberEvent> events) {}

    /** What one listener has joined. */
    private static final class Memberships {
        private final Map<String, Adapter> adapters = new HashMap<>();

        /** For each group whose events the listener gets unwrapped. */
        private final Map<String, Class<?>> types = new HashMap<>();
    }

    private final TotemicNode node;
    private final Map<ActorRef<?>, Memberships> byListener = new HashMap<>();
    private BiFunction<String, ActorRef<MemberEvent>, ActorRef<MemberEvent>> observed = (group, events) -> events;

    TypedMembership(final TotemicNode node) {
        this.node = node;
    }

    /** Sets what may put an observer before the actor that receives the bytes of a group. */
    synchronized void observeWith(final BiFunction<String, ActorRef<MemberEvent>, ActorRef<MemberEvent>> observer) {
        observed = observer;
    }

    <T> CompletionStage<Group<T>> join(
            final String group, final Class<T> type, final ActorRef<GroupEvent<T>> listener) {
        final CompletionStage<Group<T>> joined = join(group, node.codecOf(type), listener, Function.identity());
        warnOfMixedTypes(group, type, listener);
        return joined;
    }

    /** Pekko gives an actor one message adapter for each class, and all events of groups have the same class. */
    private synchronized void warnOfMixedTypes(final String group, final Class<?> type, final ActorRef<?> listener) {
        final Memberships known = byListener.get(listener);
        if (known != null
                && !type.equals(known.types.put(group, type))
                && known.types.values().stream().anyMatch(other -> !other.equals(type))) {
            NodeLoggers.get("totemic.CPG")
                    .warn(
                            "{} listens to groups with different types, and so gets events of the wrong type: {}. Use"
                                    + " join(group, type, context.getSelf(), wrap) instead of a message adapter",
                            listener,
                            known.types);
        }
    }

    <T, M> CompletionStage<Group<T>> join(
            final String group,
            final PayloadCodec<T> codec,
            final ActorRef<M> listener,
            final Function<GroupEvent<T>, M> wrap) {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(codec, "codec");
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(wrap, "wrap");
        final Adapter adapter =
                adapterOf(group, listener, event -> listener.tell(wrap.apply(GroupEvent.of(event, codec))));
        return NodeRequests.leavingIfAbandoned(
                node.joinBytes(group, adapter.events, MemberAdapter.WINDOW_BYTES)
                        .whenComplete((joined, failure) -> adapter.commands.tell(
                                failure == null ? new MemberAdapter.Joined(joined) : new MemberAdapter.Refused()))
                        .thenApply(joined -> Group.of(joined, codec)),
                Group::leave);
    }

    private synchronized Adapter adapterOf(
            final String group, final ActorRef<?> listener, final Consumer<MemberEvent> delivery) {
        final Memberships known = byListener.computeIfAbsent(listener, first -> new Memberships());
        final Adapter earlier = known.adapters.get(group);
        if (earlier != null) {
            earlier.commands.tell(new MemberAdapter.DeliverBy(delivery));
            return earlier;
        }
        final ActorRef<MemberEvent> member = node.services()
                .spawn(MemberAdapter.create(listener, delivery, () -> onStopped(group, listener)), "totemic-member");
        final Adapter adapter = new Adapter(member.unsafeUpcast(), observed.apply(group, member));
        known.adapters.put(group, adapter);
        return adapter;
    }

    private synchronized void onStopped(final String group, final ActorRef<?> listener) {
        final Memberships known = byListener.get(listener);
        known.adapters.remove(group);
        known.types.remove(group);
        if (known.adapters.isEmpty()) {
            byListener.remove(listener);
        }
    }
}
