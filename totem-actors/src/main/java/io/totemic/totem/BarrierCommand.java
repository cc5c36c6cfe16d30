/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Messages that the sync barrier accepts. */
public sealed interface BarrierCommand extends ProtocolMessage {

    /**
     * First message: the actors that the barrier sends to. {@code services} has those that the barrier was created for.
     */
    record Wire(ActorRef<HolderCommand> holder, Map<ServiceId, ActorRef<ServiceEvent>> services)
            implements BarrierCommand {}

    /** From the tracker: frames in order. */
    record DeliverFrames(List<RegularMessage> frames) implements BarrierCommand {}

    /** From the tracker: a configuration, in one sequence with the frames. */
    record DeliverConfiguration(Configuration configuration) implements BarrierCommand {}

    /** From the tracker: a gap, in one sequence with the frames. */
    record DeliverGap(ServiceEvent.GapReached gap) implements BarrierCommand {}

    /** From the tracker, after the frames that the fence covers; see {@link TrackerCommand.Fence}. */
    record PassFence(ReadFence fence, Consumer<Optional<ReadFence>> client) implements BarrierCommand {}

    /** From the tracker: the node has entered GATHER. */
    record SuspendPassed() implements BarrierCommand {}

    /** From a service: what it contributes to the synchronisation of a ring. */
    record Contribute(RingId ringId, ServiceId service, byte[] contribution) implements BarrierCommand {}

    /**
     * The consensus timeout of this node will be {@code consensusNs}. Once all members know, {@code told} receives it.
     */
    record ChangeConsensus(long consensusNs, ActorRef<Long> told) implements BarrierCommand {}

    /** From votequorum: its quorum decision on a ring. */
    record VerdictReached(RingId ringId, QuorumVerdict verdict) implements BarrierCommand {}
}
