/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.node.NodeGuardian;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.VoteQuorum;
import io.totemic.simulation.check.QuorumTrace;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Action;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Records what votequorum reports on each node, and changes votes as the schedule says. */
@SuppressWarnings("FutureReturnValueIgnored") // completed on this thread, by callbacks that only record
final class QuorumOperator {

    private record Place(
            SimulatedNode node, NodeGuardian.ProtocolActors protocolActors, ActorRef<VoteChange> answers) {}

    private final SimulatedScheduling scheduling;
    private final Trace trace;
    private final TreeMap<NodeId, Place> places = new TreeMap<>();

    QuorumOperator(final SimulatedScheduling scheduling, final Trace trace) {
        this.scheduling = scheduling;
        this.trace = trace;
    }

    /** Notes that a node was started. */
    void started(final SimulatedNode node, final RingNames names) {
        final Trace.ProcessId process = node.process();
        final ActorRef<VerdictChanged> recorder = node.spawn(
                Behaviors.receiveMessage(changed -> {
                    trace.quorum()
                            .received(
                                    process,
                                    new QuorumTrace.Reported(
                                            changed.ringId() == null ? null : names.nameOf(changed.ringId()),
                                            changed.status(),
                                            scheduling.nowNs()));
                    return Behaviors.same();
                }),
                "verdicts-" + process.node());
        final ActorRef<VoteChange> answers = node.spawn(
                Behaviors.receiveMessage(answer -> {
                    trace.quorum().changed(answer instanceof VoteChange.Made);
                    return Behaviors.same();
                }),
                "answers-" + process.node());
        node.protocolActors().thenAccept(protocolActors -> {
            places.put(process.node(), new Place(node, protocolActors, answers));
            protocolActors.votequorum().tell(new VoteQuorum.Subscribe(recorder));
            node.wake();
        });
    }

    /** Notes that a node has crashed or begins to leave. */
    void ended(final NodeId node) {
        places.remove(node);
    }

    /** Applies an action about votes; returns false if the action is about something else. */
    boolean apply(final Action action) {
        switch (action) {
            case Action.SetVotes set ->
                tell(set.node(), place -> new VoteQuorum.SetVotes(set.of(), set.votes(), place.answers));
            case Action.SetExpectedVotes set ->
                tell(set.node(), place -> new VoteQuorum.SetExpectedVotes(set.votes(), place.answers));
            case Action.CancelWaitForAll cancel ->
                tell(cancel.node(), place -> new VoteQuorum.CancelWaitForAll(place.answers));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void tell(final NodeId node, final Function<Place, VoteQuorum.Command> command) {
        final Place place = places.get(node);
        if (place != null) {
            place.node.whenRunning(() -> {
                if (place.equals(places.get(node))) {
                    place.protocolActors.votequorum().tell(command.apply(place));
                    place.node.wake();
                }
            });
        }
    }
}
