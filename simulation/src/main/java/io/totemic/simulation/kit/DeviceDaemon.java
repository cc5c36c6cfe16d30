/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.TotemicNode;
import io.totemic.quorum.VoteQuorum;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The simulated {@code corosync-qdevice} of one node. Like that, it makes one call at a time. */
final class DeviceDaemon {

    private static final String NAME = "Qdevice";
    private static final Duration INTERVAL = Duration.ofMillis(200);

    sealed interface Message {}

    private record Tick() implements Message {}

    private record Begun(VoteQuorum.RingBegun ring) implements Message {}

    private record Answered(VoteQuorum.DeviceAnswer answer) implements Message {}

    private final TotemicNode node;
    private final SimulatedQuorumDevice server;
    private final ActorRef<VoteQuorum.DeviceAnswer> answers;
    private VoteQuorum.RingBegun ring;
    private boolean isCalling;
    private boolean isRegistered;
    private boolean isCasting;

    private DeviceDaemon(
            final TotemicNode node, final SimulatedQuorumDevice server, final ActorContext<Message> context) {
        this.node = node;
        this.server = server;
        answers = context.messageAdapter(VoteQuorum.DeviceAnswer.class, Answered::new);
        NodeServices.of(node)
                .tellQuorum(new VoteQuorum.SubscribeToRings(
                        context.messageAdapter(VoteQuorum.RingBegun.class, Begun::new)));
    }

    static Behavior<Message> create(final TotemicNode node, final SimulatedQuorumDevice server) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
            return Behaviors.receiveMessage(new DeviceDaemon(node, server, context)::onMessage);
        }));
    }

    private Behavior<Message> onMessage(final Message message) {
        if (message instanceof Answered answered) {
            isCalling = false;
            isRegistered |= answered.answer().cause().isEmpty();
            return Behaviors.same();
        }
        if (message instanceof Begun begun) {
            ring = begun.ring();
            isCasting = false;
        }
        if (ring != null && !isCalling && !server.isFrozen(node.self())) {
            call();
        }
        return Behaviors.same();
    }

    private void call() {
        if (!isRegistered) {
            isCalling = true;
            NodeServices.of(node).tellQuorum(new VoteQuorum.RegisterDevice(NAME, answers));
            return;
        }
        final SimulatedQuorumDevice.Vote vote = server.voteFor(node.self(), ring, isCasting);
        if (vote != SimulatedQuorumDevice.Vote.WAIT || isCasting) {
            isCalling = true;
            isCasting = vote != SimulatedQuorumDevice.Vote.WITHHOLD;
            NodeServices.of(node).tellQuorum(new VoteQuorum.PollDevice(NAME, isCasting, ring.ringId(), answers));
        }
    }
}
