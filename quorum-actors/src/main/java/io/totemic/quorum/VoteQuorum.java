/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.core.DeviceRefusal;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** Messages of the votequorum actor. */
public final class VoteQuorum {

    private VoteQuorum() {}

    /** Commands of the votequorum actor. It also accepts {@code ServiceEvent}. */
    public sealed interface Command extends ProtocolMessage {}

    /** Provides the actors to which the votequorum actor sends. Must be the first command. */
    public record Wire(ActorRef<BarrierCommand> barrier, ActorRef<HolderCommand> holder) implements Command {}

    /** Requests the current status. */
    public record GetStatus(ActorRef<QuorumStatus> replyTo) implements Command {}

    /** Sends {@code subscriber} the current status and every later change, until the subscriber terminates. */
    public record Subscribe(ActorRef<VerdictChanged> subscriber) implements Command {}

    /** Like {@link Subscribe}, and also sends a status in which only the roster or the notices have changed. */
    @InternalApi
    public record SubscribeToRosters(ActorRef<VerdictChanged> subscriber) implements Command {}

    /** Sets the expected votes of the complete cluster, 1..1000000000, like {@code corosync-quorumtool -e}. */
    public record SetExpectedVotes(int votes, ActorRef<VoteChange> replyTo) implements Command {}

    /** Sets the votes of a node, 0..1000000, like {@code corosync-quorumtool -v}. */
    public record SetVotes(NodeId node, int votes, ActorRef<VoteChange> replyTo) implements Command {}

    /** Ends the wait of wait_for_all, like the key {@code quorum.cancel_wait_for_all}. */
    public record CancelWaitForAll(ActorRef<VoteChange> replyTo) implements Command {}

    /** Applies a reloaded configuration. */
    public record Reload(VoteQuorumSettings settings, ActorRef<ReloadAnswer> replyTo) implements Command {}

    /** Requests whether the members could change to this configuration now. Changes nothing. */
    public record CheckReload(VoteQuorumSettings settings, ActorRef<ReloadAnswer> replyTo) implements Command {}

    /** What this node knows of the cluster's roster is on its disk. */
    record RosterStored(RosterRecord record) implements Command {}

    /**
     * The reply to {@link Reload} and {@link CheckReload}.
     *
     * @param refusal why the configuration was rejected; empty if it was not
     */
    public record ReloadAnswer(Optional<String> refusal) {}

    /** Requests the quorum decision that each part of a hypothetical split would reach. */
    public record WhatIf(List<NodeSet> parts, ActorRef<Forecast> replyTo) implements Command {}

    /**
     * The reply to {@link WhatIf}.
     *
     * @param parts in the order of the request; empty if no configuration is synchronised or there is no quorum
     *     provider
     */
    public record Forecast(List<PartitionForecast> parts) {}

    /**
     * Announces that this node is about to leave in an orderly way. With allow_downscale the other members are
     * informed.
     */
    public record AnnounceLeave(ActorRef<Done> replyTo) implements Command {}

    /** Commands of a quorum device on this node. Each is answered when it has taken effect here. */
    public sealed interface DeviceCommand extends Command {
        ActorRef<DeviceAnswer> replyTo();
    }

    /**
     * The reply to a {@link DeviceCommand}.
     *
     * @param refusal why the command was rejected; empty if it was executed
     * @param cause the same for programs
     */
    public record DeviceAnswer(String refusal, Optional<DeviceRefusal> cause) {}

    /** Gives the device another name. */
    @InternalApi
    public record RenameDevice(String name, String newName, ActorRef<DeviceAnswer> replyTo) implements DeviceCommand {}

    /** Sends {@code subscriber} the current ring and each later one, until the subscriber terminates. */
    @InternalApi
    public record SubscribeToRings(ActorRef<RingBegun> subscriber) implements Command {}

    /** A ring has begun. Its quorum decision waits until the device has polled with its id. */
    @InternalApi
    public record RingBegun(RingId ringId, NodeSet members) implements ProtocolMessage {}

    /** Registers the device. */
    public record RegisterDevice(String name, ActorRef<DeviceAnswer> replyTo) implements DeviceCommand {}

    /** Unregisters the device. */
    public record UnregisterDevice(String name, ActorRef<DeviceAnswer> replyTo) implements DeviceCommand {}

    /** Reports that the device is alive and whether it casts its votes on {@code ringId}. */
    public record PollDevice(String name, boolean isCast, RingId ringId, ActorRef<DeviceAnswer> replyTo)
            implements DeviceCommand {}

    /** Sets whether the node for which the device votes may remain quorate without a majority. */
    public record DeviceMasterWins(String name, boolean isAllowed, ActorRef<DeviceAnswer> replyTo)
            implements DeviceCommand {}

    record SubscriberEnded(ActorRef<?> subscriber) implements Command {}

    record DeadlinesDue(long nowNs) implements Command {}
}
