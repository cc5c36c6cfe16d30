/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.post.core.Frame;
import io.totemic.protocol.RingId;
import io.totemic.spi.NodeServices;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The life of one node's post: it joins the group, exchanges letters, and stops when it is closed and idle. */
final class PostActor extends AbstractBehavior<PostSignal> {

    private final TotemicNode node;
    private final String group;
    private final PendingCalls calls;
    private final TimerScheduler<PostSignal> timers;
    private final NodeUsers.User user;

    /** What has come before the answer to the join. The pending calls and the offices of the node bound it. */
    private final List<PostSignal> early = new ArrayList<>();

    // Null until the join is answered, its event has come, and both have happened.
    private Group<byte[]> membership;
    private RingId joinedOn;
    private Exchange exchange;

    private boolean isClosing;

    static Behavior<PostSignal> create(final TotemicNode node, final String group, final PendingCalls calls) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new PostActor(context, timers, node, group, calls))));
    }

    private PostActor(
            final ActorContext<PostSignal> context,
            final TimerScheduler<PostSignal> timers,
            final TotemicNode node,
            final String group,
            final PendingCalls calls) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.group = group;
        this.calls = calls;
        final ActorRef<PostSignal> self = context.getSelf();
        user = NodeServices.of(node).users().onEnd(() -> self.tell(new PostSignal.End(ServiceEnd.NODE_ENDED)));
    }

    @Override
    public Receive<PostSignal> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::on)
                .onSignal(PostStop.class, signal -> {
                    user.close();
                    calls.stop(Post.CLOSED);
                    return this;
                })
                .build();
    }

    private Behavior<PostSignal> on(final PostSignal signal) {
        if (signal instanceof PostSignal.End end) {
            calls.refuse(end.reason());
            return Behaviors.stopped();
        }
        if (signal instanceof PostSignal.Attach) {
            join();
        } else if (signal instanceof PostSignal.Close) {
            isClosing = true;
        } else if (signal instanceof PostSignal.Joined joined) {
            membership = joined.group();
        } else if (exchange != null) {
            exchange.on(signal);
        } else if (signal instanceof PostSignal.Tick) {
            giveUpEarlyLetters();
        } else {
            early.add(signal);
            if (joinedOn == null
                    && signal instanceof PostSignal.Heard heard
                    && heard.event() instanceof GroupEvent.ConfigurationChanged<byte[]> own) {
                joinedOn = own.configuration().ringId();
            }
        }
        if (exchange == null && membership != null && joinedOn != null) {
            final var lease = node.quorum().lease().toCompletableFuture();
            exchange = new Exchange(
                    membership,
                    joinedOn,
                    () -> lease.isDone() && lease.join().isHeld(),
                    getContext().getSelf());
            early.forEach(exchange::on);
            early.clear();
            timers.cancel(PostSignal.Tick.class);
        }
        if ((exchange == null ? !early.isEmpty() : exchange.awaitsTime())
                && !timers.isTimerActive(PostSignal.Tick.class)) {
            timers.startSingleTimer(
                    PostSignal.Tick.class, new PostSignal.Tick(), exchange == null ? Post.TIMEOUT : Exchange.TICK);
        }
        return isClosing && (exchange == null ? early.isEmpty() : exchange.isIdle()) ? Behaviors.stopped() : this;
    }

    private void giveUpEarlyLetters() {
        for (final PostSignal waiting : early) {
            if (waiting instanceof PostSignal.Send send) {
                send.onEnded()
                        .accept(
                                Frame.Outcome.NOT_HANDLED,
                                "this node has no ring yet".getBytes(StandardCharsets.UTF_8));
            }
        }
        early.removeIf(PostSignal.Send.class::isInstance);
    }

    private void join() {
        final ActorRef<GroupEvent<byte[]>> events =
                getContext().messageAdapter(GroupEvent.classOf(), PostSignal.Heard::new);
        getContext()
                .pipeToSelf(
                        node.join(group, PayloadCodec.BYTES, events),
                        (joined, failure) -> failure == null
                                ? new PostSignal.Joined(joined)
                                : new PostSignal.End(ServiceEnd.Kind.FAILED.because(
                                        "cannot join the group: " + failure.getMessage())));
    }
}
