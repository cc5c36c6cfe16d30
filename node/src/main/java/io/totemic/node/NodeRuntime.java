/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.membership.RingIdStore;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.RingTime;
import io.totemic.quorum.ExpectedVotesStore;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.lease.PromiseStore;
import io.totemic.totem.RingProbe;
import io.totemic.totem.keys.KeyStore;
import io.totemic.totem.link.Transport;
import io.totemic.totem.loop.LoopDuty;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.apache.pekko.actor.typed.Props;

/**
 * The environment of a node: real in production, simulated in the simulator. Protocol actors cannot tell which.
 *
 * @param time the clock of the ring loop
 * @param transport to the other nodes; its links are closed by the guardian
 * @param store persists the ring id
 * @param expectedVotes persists the highest number of expected votes so far
 * @param rosters persists which nodes the cluster has agreed on
 * @param promises persists how long the promises of this node last
 * @param keys persists the progress of key changes
 * @param file the configuration file of the node, which can be reloaded
 * @param random returns a number from 0 (inclusive) to its argument (exclusive); called only on the ring loop
 * @param nonces returns 64 unpredictable bits; called only on the ring loop
 * @param attach called once, on the loop, with what the loop is to run in each turn
 * @param lateTurnNs takes the length of a turn of the loop, in ns, that counts as a pause of the node; called on the
 *     loop
 * @param detach called once, on the loop, before the links are closed
 * @param protocolActors dispatcher of the protocol actors: the ring loop
 * @param callbacks completes the futures of callers, off the ring loop
 * @param probe observes what is originated, delivered and accepted
 * @param leases observes the quorum lease
 */
@InternalApi
public record NodeRuntime(
        RingTime time,
        Transport transport,
        RingIdStore store,
        ExpectedVotesStore expectedVotes,
        RosterStore rosters,
        PromiseStore promises,
        KeyStore keys,
        ConfigurationFile file,
        LongUnaryOperator random,

        LongSupplier nonces,
        Consumer<LoopDuty> attach,
        LongConsumer lateTurnNs,
        Runnable detach,
        Props protocolActors,
        Executor callbacks,
        RingProbe probe,
        LeaseTerm.Observer leases) {}
