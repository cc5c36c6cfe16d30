/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.GroupEvent;
import io.totemic.TotemicNode;
import io.totemic.coordination.core.Outsiders;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;

/**
 * Removes members from the Pekko cluster as {@link Outsiders} decides. The {@link Announcer} of each node tells
 * its member in a group, so that the members of that cluster can be compared with those of the ring.
 */
final class DowningActor extends AbstractBehavior<DowningActor.Command> {

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(250);

    /** Until the node of Totemic has started. */
    private static final Duration MEMBERSHIP_TIMEOUT_UNKNOWN = Duration.ofSeconds(10);

    private static final Logger LOG = NodeLoggers.get("totemic.PEKKO");

    sealed interface Command {}

    private record Ready(Duration membershipTimeout, Throwable failure) implements Command {}

    private record EventReceived(GroupEvent<String> event) implements Command {}

    private record VerdictReceived(VerdictChanged verdict) implements Command {}

    private record Look() implements Command {}

    private final TotemicNode node;
    private final Cluster cluster;
    private final Duration stableAfter;
    private final Duration joinWithin;
    private final String self;
    private final TreeMap<GroupMember, String> addresses = new TreeMap<>();
    private final TreeMap<String, NodeId> nodes = new TreeMap<>();

    private Outsiders core;
    private boolean isQuorate;
    private int votesNeeded = Integer.MAX_VALUE;

    private boolean hasStarted;
    private Throwable startFailure;

    static Behavior<Command> create(
            final TotemicNode node, final ActorSystem system, final Duration stableAfter, final Duration joinWithin) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new DowningActor(context, timers, node, system, stableAfter, joinWithin)));
    }

    private DowningActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final ActorSystem system,
            final Duration stableAfter,
            final Duration joinWithin) {
        super(context);
        this.joinWithin = joinWithin;
        this.node = node;
        this.stableAfter = stableAfter;
        cluster = Cluster.get(system);
        self = Announcer.nameOf(cluster.selfUniqueAddress());
        core = coreFor(MEMBERSHIP_TIMEOUT_UNKNOWN);
        node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, VerdictReceived::new));
        context.pipeToSelf(PekkoNode.get(context.getSystem()).whenStarted(), Ready::new);
        node.join(Announcer.groupOf(context.getSystem()), String.class, context.getSelf(), EventReceived::new);

        timers.startTimerWithFixedDelay(new Look(), LOOK_INTERVAL);
    }

    /**
     * Without quorum, a node waits for a new ring first, which takes up to the membership timeout. The others wait for
     * as long once more, so that it has left before they start its shards and singletons.
     */
    private Outsiders coreFor(final Duration membershipTimeout) {
        final Duration leaveAfter = stableAfter.plus(membershipTimeout);
        return new Outsiders(
                self,
                leaveAfter.toNanos(),
                leaveAfter.plus(membershipTimeout).toNanos(),
                joinWithin.toNanos(),
                System.nanoTime());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ready.class, m -> {
                    startFailure = m.failure;
                    hasStarted |= m.failure == null;
                    core = coreFor(m.failure == null ? m.membershipTimeout : MEMBERSHIP_TIMEOUT_UNKNOWN);
                    core.onQuorum(isQuorate, votesNeeded, System.nanoTime());
                    return this;
                })
                .onMessage(EventReceived.class, m -> onEvent(m.event))
                .onMessage(VerdictReceived.class, m -> {
                    hasStarted = true;
                    final PrimaryRule rule = NodeServices.of(node).primaryRule();
                    // The first members of a new cluster must not leave while they wait for the last one.
                    votesNeeded = rule.awaited().isEmpty()
                            ? m.verdict.verdict().quorum()
                            : rule.votes().size();
                    isQuorate = rule.isPrimary(m.verdict.members(), m.verdict.verdict());
                    core.onQuorum(isQuorate, votesNeeded, System.nanoTime());
                    return this;
                })
                .onMessage(Look.class, m -> onLook())
                .build();
    }

    private Behavior<Command> onEvent(final GroupEvent<String> event) {
        if (event instanceof GroupEvent.Delivered<String> told) {
            addresses.put(told.sender(), told.message());
            nodes.put(told.message(), told.sender().node());
        } else if (event instanceof GroupEvent.ConfigurationChanged<String> changed) {
            addresses.keySet().retainAll(changed.members());
        }
        return this;
    }

    private Behavior<Command> onLook() {
        if (hasStarted) {
            // A reload changes it, and so does the number of nodes.
            final Duration delay =
                    node.membershipTimeout().toCompletableFuture().getNow(null);
            core.onTimes(
                    stableAfter.plus(delay).toNanos(),
                    stableAfter.plus(delay.multipliedBy(2)).toNanos());
        }

        final TreeMap<String, Outsiders.Member> members = new TreeMap<>();
        final TreeMap<String, Member> known = new TreeMap<>();
        final CurrentClusterState state = cluster.state();
        for (final Member member : state.getMembers()) {
            // Whoever is down already is removed by Pekko.
            if (!member.status().equals(MemberStatus.down())) {
                final String name = Announcer.nameOf(member.uniqueAddress());
                final boolean hasEnded = nodes.containsKey(name) && node.hasEnded(nodes.get(name));
                known.put(name, member);
                final boolean isLeaving = member.status().equals(MemberStatus.leaving())
                        || member.status().equals(MemberStatus.exiting());
                members.put(name, new Outsiders.Member(state.getUnreachable().contains(member), hasEnded, isLeaving));
            }
        }
        nodes.keySet().removeIf(name -> !known.containsKey(name) && !addresses.containsValue(name));
        if (!known.containsKey(self)) {
            return this;
        }
        // The application may have started it with other settings since.
        if (startFailure != null && !hasStarted) {
            LOG.error("Leaving the Pekko cluster: the node of Totemic cannot start: {}", startFailure.getMessage());
            cluster.down(cluster.selfAddress());
            return this;
        }
        final List<String> due = core.due(members, new TreeSet<>(addresses.values()), System.nanoTime());
        for (final String name : due) {
            if (name.equals(self)) {
                LOG.warn("Leaving the Pekko cluster: this node remains without quorum. Unless most nodes are down,"
                        + " check that all have a node of Totemic, and that its UDP port is open");
            } else {
                LOG.warn("Removing {} from the Pekko cluster: it is not on the ring with quorum", name);
            }
            cluster.down(known.get(name).address());
        }
        return this;
    }
}
