/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ClusterView;
import io.totemic.membership.MembershipActor;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.TrackerStatus;
import io.totemic.quorum.VoteQuorum;
import io.totemic.settings.NodeSettings;
import io.totemic.totem.TrackerCommand;
import io.totemic.totem.link.FrameCounters;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Requests the parts of one {@link ClusterView} from three protocol actors, passes on the complete view and stops. */
final class ViewCollector extends AbstractBehavior<ViewCollector.Part> {
    sealed interface Part {}

    private record OfMembership(MembershipStatus status) implements Part {}

    private record OfTracker(TrackerStatus status) implements Part {}

    private record OfQuorum(QuorumStatus status) implements Part {}

    private final NodeSettings settings;
    private final FrameCounters counters;
    private final Consumer<ClusterView> onView;
    private MembershipStatus membershipStatus;
    private TrackerStatus trackerStatus;
    private QuorumStatus quorum;

    static Behavior<Part> create(
            final NodeSettings settings,
            final FrameCounters counters,
            final ActorRef<MembershipActor.Command> membership,
            final ActorRef<TrackerCommand> tracker,
            final ActorRef<VoteQuorum.Command> votequorum,
            final Consumer<ClusterView> onView) {
        return Behaviors.setup(context -> {
            membership.tell(
                    new MembershipActor.GetStatus(context.messageAdapter(MembershipStatus.class, OfMembership::new)));
            tracker.tell(new TrackerCommand.GetStatus(context.messageAdapter(TrackerStatus.class, OfTracker::new)));
            votequorum.tell(new VoteQuorum.GetStatus(context.messageAdapter(QuorumStatus.class, OfQuorum::new)));
            return new ViewCollector(context, settings, counters, onView);
        });
    }

    private ViewCollector(
            final ActorContext<Part> context,
            final NodeSettings settings,
            final FrameCounters counters,
            final Consumer<ClusterView> onView) {
        super(context);
        this.settings = settings;
        this.counters = counters;
        this.onView = onView;
    }

    @Override
    public Receive<Part> createReceive() {
        return newReceiveBuilder()
                .onMessage(OfMembership.class, part -> {
                    membershipStatus = part.status;
                    return handOverWhenComplete();
                })
                .onMessage(OfTracker.class, part -> {
                    trackerStatus = part.status;
                    return handOverWhenComplete();
                })
                .onMessage(OfQuorum.class, part -> {
                    quorum = part.status;
                    return handOverWhenComplete();
                })
                .build();
    }

    private Behavior<Part> handOverWhenComplete() {
        if (membershipStatus == null || trackerStatus == null || quorum == null) {
            return this;
        }
        onView.accept(new ClusterView(
                settings.self(),
                settings.configured(),
                membershipStatus,
                quorum,
                trackerStatus,
                counters.snapshot(),
                counters.handshakes()));
        return Behaviors.stopped();
    }
}
