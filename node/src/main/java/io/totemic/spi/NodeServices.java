/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import com.typesafe.config.Config;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.NodeUsers;
import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeConfig;
import io.totemic.journal.NodeJournal;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.message.DiskReports;
import io.totemic.protocol.message.Transfers;
import io.totemic.quorum.VoteQuorum;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.settings.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** What services and tools use of a node, real or simulated, beside its API. Safe from any thread. */
@InternalApi
public interface NodeServices extends TotemicNode.Services {

    static NodeServices of(final TotemicNode node) {
        return (NodeServices) node.services();
    }

    @Override
    default CompletionStage<List<NodeConfig>> configured() {
        return settings().thenApply(NodeSettings::configured);
    }

    @Override
    default Activities activities() {
        return resources().activities();
    }

    @Override
    default <E> E engine(final Class<E> type) {
        return StateTypes.engine(type);
    }

    NodeResources resources();

    /** The configuration of the actor system. */
    Config config();

    default ReplicaRegistry registry() {
        return resources().registry();
    }

    default StateBudget budget() {
        return resources().budget();
    }

    default NodeUsers users() {
        return resources().users();
    }

    default OpenStates openStates() {
        return resources().openStates();
    }

    /** Runs {@code action} on the ring loop when this member of this node has left its group, or at once if it has. */
    void watchMember(GroupMember member, Runnable action);

    /** Runs {@code action} on the ring loop, unless this node may have seen a member leave the group. */
    void ifNobodyHasLeft(String group, Runnable action);

    /** The members of these groups, without the cost of listing all. One without members has an empty list. */
    CompletionStage<SortedMap<String, List<GroupMember>>> groups(Set<String> names);

    /**
     * The same for the groups that have changed since the last call; at first for all. Only for the keeper.
     *
     * @param onNext runs once, on the ring loop, when there is another change
     */
    CompletionStage<SortedMap<String, List<GroupMember>>> takeChangedGroups(Runnable onNext);

    /** What has happened on this node recently. */
    NodeJournal journal();

    /** Where the handles of the application count their calls. */
    default LocalCalls localCalls() {
        return journal().host().service().local();
    }

    /** Turns encryption on while the node runs. */
    Encryption encryption();

    /** The settings with which this node now runs. */
    CompletionStage<NodeSettings> settings();

    /**
     * Makes all members of the ring reload their configuration files. Either all of them change at the same place in
     * the order, or none does.
     */
    CompletionStage<ReloadResult> reload();

    /**
     * Changes this node to what {@code next} says of everything that can change while a node runs; see
     * {@link NodeSettings#changedTo}. Completes when the protocol actors have been told. Changes only this node: the
     * caller sees to it that the members of the ring agree.
     */
    CompletionStage<Done> reconfigure(ClusterConfig next);

    /**
     * Why the members of the ring could not change to {@code next} now, for example because they would lose quorum;
     * empty if they could. Changes nothing.
     */
    CompletionStage<Optional<String>> refusalOf(ClusterConfig next);

    /** The configuration with which a real node is started; completes when the start begins. */
    CompletionStage<ClusterConfig> startedWith();

    /** Sends a command to the votequorum actor, once the node has started. */
    CompletionStage<Done> tellQuorum(VoteQuorum.Command command);

    /** The same for a command that has an answer. */
    <T> CompletionStage<T> askQuorum(Function<ActorRef<T>, VoteQuorum.Command> question);

    /** Which rings are primary. Known when the node has started. */
    PrimaryRule primaryRule();

    /** How long a replica may keep others waiting: {@code totemic.silence} if that is set, else {@code consensus}. */
    Duration replicaDeadline();

    /** The time between two ticks by which a replica is judged, if the deadline has so many. */
    default Duration replicaTick(final int ticksPerDeadline) {
        return registry().stretched(replicaDeadline()).dividedBy(ticksPerDeadline);
    }

    /** Lets banned nodes return, because a replica cannot decide without them. */
    void readmit();

    /**
     * Ends this ring, because a replica cannot continue on it but could on the next one.
     *
     * @param leastSeq the next ring gets a greater sequence than this; 0 if any will do
     */
    void renewRing(RingId ring, long leastSeq);

    /** How far the disks of all nodes have got. Known when the node has started. */
    DiskReports disks();

    /** Carries states to other nodes. Known when the node has started. */
    Transfers transfers();

    /** Says how young a ring must be for replicas. Known when the node has started. */
    RingCalendar calendar();

    /** Ends the node, because a service has found one of its own invariants broken. */
    void failStop(InvariantViolation cause);
}
