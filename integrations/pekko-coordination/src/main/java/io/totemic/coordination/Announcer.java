/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.SendResult;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Tells the ring which member of the Pekko cluster this node belongs to, so that no {@link DowningActor} takes that
 * member for an outsider. It runs under any downing provider, because a cluster changes its provider member by member.
 */
final class Announcer extends AbstractBehavior<Announcer.Command> {

    sealed interface Command {}

    private record Joined(Group<String> group) implements Command {}

    private record EventReceived(GroupEvent<String> event) implements Command {}

    private record Tell() implements Command {}

    private final String self;
    private Group<String> group;

    static Behavior<Command> create(final TotemicNode node) {
        return Behaviors.setup(context -> new Announcer(context, node));
    }

    /** The group in which the members of this Pekko cluster tell their names. */
    static String groupOf(final ActorSystem<?> system) {
        return "totemic.pekko/" + system.name();
    }

    static String nameOf(final UniqueAddress member) {
        return member.address() + "#" + member.longUid();
    }

    private Announcer(final ActorContext<Command> context, final TotemicNode node) {
        super(context);
        self = nameOf(Cluster.get(context.getSystem()).selfUniqueAddress());
        context.pipeToSelf(
                node.join(groupOf(context.getSystem()), String.class, context.getSelf(), EventReceived::new),
                (joined, failure) -> new Joined(joined));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Joined.class, joined -> {
                    group = joined.group;
                    return group == null ? Behaviors.stopped() : tell();
                })
                .onMessage(EventReceived.class, received -> hasNewcomers(received.event) ? tell() : this)
                .onMessage(Tell.class, again -> tell())
                .build();
    }

    private static boolean hasNewcomers(final GroupEvent<String> event) {
        return event instanceof GroupEvent.ConfigurationChanged<String> changed
                && !changed.joined().isEmpty();
    }

    private Behavior<Command> tell() {
        if (group != null) {
            final Group<String> joined = group;
            final ActorRef<Command> own = getContext().getSelf();
            joined.offer(self).thenAccept(result -> {
                // Any other refusal means that the node is leaving.
                if (result instanceof SendResult.TryAgain) {
                    joined.whenOpen().thenAccept(open -> own.tell(new Tell()));
                }
            });
        }
        return this;
    }
}
