/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.membership.MembershipActor;
import io.totemic.membership.MembershipProbe;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Pulse;
import io.totemic.quorum.lease.core.LeaseSettings;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the lease of a node is connected to. Used only on the ring loop.
 *
 * @param life the epoch of this process
 * @param lifeOf the epoch of the process of another node that was heard last
 * @param pulses sends a pulse to a node
 */
public record LeaseEnvironment(
        LeaseSettings settings,
        LeaseTerm term,
        PromiseStore store,
        long life,
        ToLongFunction<NodeId> lifeOf,
        BiConsumer<NodeId, Pulse> pulses,
        ActorRef<MembershipActor.Command> membership,
        MembershipProbe probe,
        RingCalendar calendar) {}
