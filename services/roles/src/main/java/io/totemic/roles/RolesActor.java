/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.roles.core.Beat;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The life of one node's roles: it joins their group, takes part, and stops when its listener has released all. */
final class RolesActor extends AbstractBehavior<RolesSignal> {

    private final OpenRoles open;
    private final TimerScheduler<RolesSignal> timers;
    private final NodeUsers.User user;
    private final Drains drains;

    /** What has overtaken the answer to the join. */
    private final List<RolesSignal> early = new ArrayList<>();

    private Optional<Participation> participation = Optional.empty();
    private boolean isEnding;

    static Behavior<RolesSignal> create(final OpenRoles open) {
        return WholeSteps.only(
                Behaviors.setup(context -> Behaviors.withTimers(timers -> new RolesActor(context, timers, open))));
    }

    private RolesActor(
            final ActorContext<RolesSignal> context, final TimerScheduler<RolesSignal> timers, final OpenRoles open) {
        super(context);
        this.open = open;
        this.timers = timers;
        drains = new Drains(open.redundancy.listenerTimeout());
        final ActorRef<RolesSignal> self = context.getSelf();
        final Runnable end = () -> self.tell(new RolesSignal.End(ServiceEnd.NODE_ENDED));
        user = NodeServices.of(open.node).users().add(end, end);
    }

    @Override
    public Receive<RolesSignal> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::on)
                .onSignal(PostStop.class, signal -> {
                    if (!isEnding) {
                        open.locks.close();
                    }
                    user.close();
                    open.calls.stop(OpenRoles.CLOSED);
                    return this;
                })
                .build();
    }

    private Behavior<RolesSignal> on(final RolesSignal signal) {
        if (signal instanceof RolesSignal.Attach) {
            join();
        } else if (signal instanceof RolesSignal.Joined joined) {
            participation = Optional.of(new Participation(open, getContext().getSelf(), joined.group()));
            early.forEach(participation.get()::on);
            early.clear();
            timers.startTimerWithFixedDelay(new RolesSignal.Tick(), Duration.ofMillis(Beat.TICK_MS));
        } else if (signal instanceof RolesSignal.Tick) {
            drains.onTick();
        } else if (signal instanceof RolesSignal.Drain drain) {
            drains.add(drain.call());
        } else if (signal instanceof RolesSignal.End end && !isEnding) {
            end(end.reason());
        } else if (signal instanceof RolesSignal.EndDue) {
            // The actor stays, because the listener is owed onReleased whenever it returns.
            open.calls.stop(OpenRoles.CLOSED);
        }
        participation.ifPresentOrElse(joined -> joined.on(signal), () -> early.add(signal));
        final int left = participation.map(Participation::engagements).orElse(0);
        drains.onLeft(left);
        return isEnding && left == 0 ? Behaviors.stopped() : this;
    }

    private void join() {
        final ActorRef<GroupEvent<byte[]>> events =
                getContext().messageAdapter(GroupEvent.classOf(), RolesSignal.Heard::new);
        getContext()
                .pipeToSelf(
                        open.node.join(open.group, PayloadCodec.BYTES, events),
                        (group, failure) -> failure == null
                                ? new RolesSignal.Joined(group)
                                : new RolesSignal.End(ServiceEnd.Kind.FAILED.because(
                                        "cannot join the group: " + failure.getMessage())));
    }

    private void end(final ServiceEnd reason) {
        isEnding = true;
        if (open.calls.refuse(reason)
                && reason.kind() == ServiceEnd.Kind.FAILED
                && !NodeServices.of(open.node).users().isLeaving()) {
            OpenRoles.LOG.error("{}: this node takes no more roles: {}", open.group, reason.explanation());
        }
        timers.startSingleTimer(
                new RolesSignal.EndDue(), NodeUsers.waitedFor(getContext().getSystem()));
    }
}
