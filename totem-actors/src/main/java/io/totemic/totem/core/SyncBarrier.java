/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Turns what the tracker delivers into one ordered stream of configurations and messages for each service.
 *
 * <p>After each regular configuration every member sends what its services contribute. When the contributions of all
 * members have been delivered, which is at the same place in the order on all of them, votequorum is notified first,
 * and then the other services, with its quorum decision. A new configuration before that starts the exchange again.
 * While votequorum decides, everything that follows waits here. The same applies after a message of votequorum: if it
 * changes the decision, the other services are notified at the same place in the order on all members.
 *
 * <p>Not thread-safe; called only by the barrier actor. Source: Corosync's service synchronisation, in one round.
 */
public final class SyncBarrier {

    private final NodeId self;
    private final Set<ServiceId> services;
    private final ConsensusTimeouts timeouts;
    private final PacketReader packets = new PacketReader();
    private final TreeMap<NodeId, BarrierMessage> received = new TreeMap<>();
    private EnumMap<ServiceId, byte[]> own = new EnumMap<>(ServiceId.class);
    private boolean isTimeoutTold = true;
    private long leaseLimitNs;
    private RegularConfiguration configuration;
    private boolean isSynchronised;
    private QuorumVerdict verdict;
    private NodeSet transitionalSet = NodeSet.EMPTY;

    // While votequorum decides: everything that came later, as Frames, Messages, Configurations, gaps and Suspensions.
    private boolean isAwaitingVerdict;
    private final Deque<Object> waiting = new ArrayDeque<>();

    /**
     * A barrier before the first configuration.
     *
     * @param services those that contribute to the synchronisation of a ring; votequorum must be among them
     * @param consensusNs how long this node waits for a silent node before it forms a ring without it
     */
    public SyncBarrier(final NodeId self, final Set<ServiceId> services, final long consensusNs) {
        this.self = self;
        this.services = EnumSet.copyOf(services);
        timeouts = new ConsensusTimeouts(consensusNs);
        leaseLimitNs = consensusNs;
        Invariants.check(services.contains(ServiceId.VOTEQUORUM), "the barrier has no tally among %s", services);
    }

    /** The node has entered GATHER. Services are notified at once, because this has no place in the order. */
    public void onSuspended(final Effects<BarrierEffect> out) {
        notifySuspended(out);
        if (!waiting.isEmpty()) {
            // The configuration that this ends may still be waiting: services are notified again after it.
            RareBranch.RING_ENDS_BEFORE_ITS_VERDICT.reach();
            waiting.addLast(new Suspension());
        }
    }

    private void notifySuspended(final Effects<BarrierEffect> out) {
        for (final ServiceId service : services) {
            out.add(new BarrierEffect.Notify(service, new ServiceEvent.DeliverySuspended()));
        }
    }

    /** A configuration, at its place between the frames. */
    public void onConfiguration(final Configuration changed, final Effects<BarrierEffect> out) {
        if (isAwaitingVerdict) {
            waiting.addLast(changed);
            return;
        }
        if (changed instanceof TransitionalConfiguration transitional) {
            transitionalSet = transitionalSet.and(transitional.members());
        } else if (changed instanceof RegularConfiguration regular) {
            packets.reset(regular.members());
            received.clear();
            own.clear();
            timeouts.clear();
            // Nothing was delivered before the first configuration, so no member can lack anything that others have.
            transitionalSet = configuration == null ? regular.members() : transitionalSet;
            configuration = regular;
            isSynchronised = false;
        }
        for (final ServiceId service : services) {
            out.add(new BarrierEffect.Notify(service, new ServiceEvent.ConfigurationChanged(changed)));
        }
    }

    /** Frames in order. */
    public void onFrames(final List<RegularMessage> frames, final Effects<BarrierEffect> out) {
        if (isAwaitingVerdict) {
            waiting.addLast(new Frames(frames));
            return;
        }
        final List<DeliveredMessage> messages = new ArrayList<>(frames.size());
        for (final RegularMessage frame : frames) {
            packets.read(frame, messages);
        }
        onMessages(messages, out);
    }

    /** A gap, at its place between the frames. */
    public void onGap(final ServiceEvent.GapReached gap, final Effects<BarrierEffect> out) {
        if (isAwaitingVerdict) {
            waiting.addLast(gap);
        } else if (services.contains(ServiceId.CPG)) {
            out.add(new BarrierEffect.Notify(ServiceId.CPG, gap));
        }
    }

    /** What a service of this node contributes to the synchronisation of {@code ringId}. */
    public void onContribution(
            final RingId ringId, final ServiceId service, final byte[] contribution, final Effects<BarrierEffect> out) {
        if (configuration == null || !configuration.ringId().equals(ringId)) {
            return;
        }
        own.put(service, contribution);
        if (own.size() == services.size()) {
            own.put(ServiceId.SYNC, timeouts.encode());
            final byte[] body = new BarrierMessage(ringId, own).encode();
            own = new EnumMap<>(ServiceId.class);
            out.add(new BarrierEffect.Submit(new OutgoingMessage(ServiceId.SYNC, body)));
        }
    }

    /**
     * This node will wait for silent nodes as long as this. The others are told, so that their leases do not last
     * longer; when they all know, {@link BarrierEffect.ReportConsensusTold} follows.
     */
    public void onConsensusTimeout(final long consensusNs, final Effects<BarrierEffect> out) {
        timeouts.ownNs(consensusNs);
        isTimeoutTold = false;
        limitLease(out);
        if (isSynchronised) {
            tellConsensusTimeout(out);
        }
    }

    private void tellConsensusTimeout(final Effects<BarrierEffect> out) {
        final EnumMap<ServiceId, byte[]> told = new EnumMap<>(ServiceId.class);
        told.put(ServiceId.SYNC, timeouts.encode());
        final byte[] body = new BarrierMessage(configuration.ringId(), told).encode();
        // When a safe message is delivered, all members have received it.
        out.add(new BarrierEffect.Submit(new OutgoingMessage(ServiceId.SYNC, Guarantee.SAFE, body)));
    }

    private void limitLease(final Effects<BarrierEffect> out) {
        if (timeouts.shortestNs() != leaseLimitNs) {
            leaseLimitNs = timeouts.shortestNs();
            out.add(new BarrierEffect.LimitLease(leaseLimitNs));
        }
    }

    private void onToldTimeouts(final Map<NodeId, BarrierMessage> messages, final Effects<BarrierEffect> out) {
        messages.forEach((member, message) ->
                timeouts.told(member, message.contributions().get(ServiceId.SYNC)));
        limitLease(out);
        if (!isTimeoutTold && timeouts.hasTold(self, timeouts.ownNs())) {
            isTimeoutTold = true;
            out.add(new BarrierEffect.ReportConsensusTold(timeouts.ownNs()));
        }
    }

    /** Votequorum has decided. */
    public void onVerdict(final RingId ringId, final QuorumVerdict reached, final Effects<BarrierEffect> out) {
        if (!isAwaitingVerdict || !configuration.ringId().equals(ringId)) {
            return;
        }
        isAwaitingVerdict = false;
        final boolean isChanged = !reached.equals(verdict);
        verdict = reached;
        if (!isSynchronised) {
            finishSynchronisation(out);
        } else if (isChanged) {
            for (final ServiceId service : services) {
                if (service != ServiceId.VOTEQUORUM) {
                    out.add(new BarrierEffect.Notify(service, new ServiceEvent.VerdictChanged(verdict)));
                }
            }
        }
        drainWaiting(out);
    }

    private void finishSynchronisation(final Effects<BarrierEffect> out) {
        isSynchronised = true;
        for (final ServiceId service : services) {
            if (service != ServiceId.VOTEQUORUM) {
                out.add(new BarrierEffect.Notify(
                        service,
                        new ServiceEvent.Synchronised(
                                configuration, transitionalSet, contributionsOf(service), verdict)));
            }
        }
        received.clear();
        transitionalSet = configuration.members();
        out.add(new BarrierEffect.ReportSynchronised(configuration));
        if (!isTimeoutTold) {
            // It has changed since this node contributed.
            RareBranch.TIMEOUT_CHANGES_IN_THE_BARRIER.reach();
            tellConsensusTimeout(out);
        }
    }

    /** Whether all that the tracker has delivered was passed to the services. */
    public boolean hasPassedAll() {
        return isSynchronised && !isAwaitingVerdict;
    }

    /** Packets that could not be read. */
    public long droppedPackets() {
        return packets.droppedPackets();
    }

    private void drainWaiting(final Effects<BarrierEffect> out) {
        while (!waiting.isEmpty() && !isAwaitingVerdict) {
            final Object next = waiting.pollFirst();
            switch (next) {
                case Configuration changed -> onConfiguration(changed, out);
                case Frames frames -> onFrames(frames.list(), out);
                case ServiceEvent.GapReached gap -> onGap(gap, out);
                case Messages messages -> onMessages(messages.list(), out);
                default -> notifySuspended(out);
            }
        }
    }

    private record Suspension() {}

    private record Frames(List<RegularMessage> list) {}

    private record Messages(List<DeliveredMessage> list) {}

    /**
     * Passes messages to their services in runs; those for services that this node does not have are dropped. Stops
     * where votequorum has to decide.
     */
    private void onMessages(final List<DeliveredMessage> messages, final Effects<BarrierEffect> out) {
        int from = 0;
        while (from < messages.size()) {
            final ServiceId service = messages.get(from).service();
            int to = from + 1;
            if (service == ServiceId.SYNC) {
                onBarrierMessage(messages.get(from), out);
            } else {
                while (to < messages.size() && messages.get(to).service() == service) {
                    to++;
                }
                // The list no longer changes, so it can be passed on as it is.
                notify(
                        service,
                        from == 0 && to == messages.size() ? messages : List.copyOf(messages.subList(from, to)),
                        out);
            }
            from = to;
            if (isAwaitingVerdict) {
                if (from < messages.size()) {
                    waiting.addFirst(new Messages(List.copyOf(messages.subList(from, messages.size()))));
                }
                return;
            }
        }
    }

    private void notify(
            final ServiceId service, final List<DeliveredMessage> messages, final Effects<BarrierEffect> out) {
        if (services.contains(service)) {
            out.add(new BarrierEffect.Notify(service, new ServiceEvent.MessagesDelivered(messages)));
            isAwaitingVerdict = service == ServiceId.VOTEQUORUM && isSynchronised;
        }
    }

    private void onBarrierMessage(final DeliveredMessage message, final Effects<BarrierEffect> out) {
        final BarrierMessage barrier = BarrierMessage.decode(message.body());
        if (barrier == null
                || configuration == null
                || !barrier.ringId().equals(configuration.ringId())
                || !configuration.members().contains(message.sender())) {
            return;
        }
        if (isSynchronised) {
            onToldTimeouts(Map.of(message.sender(), barrier), out);
            return;
        }
        received.put(message.sender(), barrier);
        if (received.size() == configuration.members().size()) {
            // Before votequorum can decide that this ring is quorate.
            onToldTimeouts(received, out);
            isAwaitingVerdict = true;
            out.add(new BarrierEffect.Notify(
                    ServiceId.VOTEQUORUM,
                    new ServiceEvent.Synchronised(
                            configuration, transitionalSet, contributionsOf(ServiceId.VOTEQUORUM), null)));
        }
    }

    private SortedMap<NodeId, byte[]> contributionsOf(final ServiceId service) {
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        received.forEach((node, barrier) ->
                contributions.put(node, barrier.contributions().getOrDefault(service, new byte[0])));
        return contributions;
    }
}
