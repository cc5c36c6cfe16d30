/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.Dispatch;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.TrackerCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of the group service. */
public final class Cpg {

    private Cpg() {}

    /**
     * Messages that the group service accepts besides {@code ServiceEvent}. Futures are completed off the ring loop.
     */
    public sealed interface Command extends ProtocolMessage {}

    /** First message: the actors that the service sends to. */
    public record Wire(ActorRef<BarrierCommand> barrier, ActorRef<HolderCommand> holder) implements Command {}

    /**
     * Join a group; {@code joined} is completed when the join has been delivered here.
     *
     * @param listener receives the member's events, on the ring loop
     * @param owner the member counts as dead when this actor ends; null if no actor is watched
     * @param windowBytes how many bytes the listener may receive ahead of what it reports as {@link Consumed}; 0 if it
     *     reports nothing, and receives everything at once
     * @param processId id of the member's process on this host; 0 if the member is in this JVM
     */
    public record Join(
            String group,
            MemberListener listener,
            ActorRef<?> owner,
            long windowBytes,
            int processId,
            CompletableFuture<GroupMember> joined)
            implements Command {

        /** For an actor, which receives each event as a message. */
        public static Join of(
                final String group,
                final ActorRef<MemberEvent> listener,
                final long windowBytes,
                final CompletableFuture<GroupMember> joined) {
            return new Join(group, new ActorListener(listener), listener, windowBytes, 0, joined);
        }
    }

    /**
     * Leave a group; {@code left} is completed when the leave has been delivered here, even one that was already under
     * way for another reason, or at once if the member is not on this node.
     */
    public record Leave(GroupMember member, CompletableFuture<Done> left) implements Command {}

    /** Something to send to a member's group; see {@link SendLine}. */
    public sealed interface Sending {}

    /** One message. */
    public record Multicast(
            GroupMember member, SendOptions options, byte[] payload, CompletableFuture<SendResult> result)
            implements Sending {}

    /**
     * One message that waits for capacity, behind the others that its member has waiting.
     *
     * @param onWaiting gets the result on the ring loop if the message has to wait, to fail it when the node ends
     */
    public record MulticastWhenOpen(Multicast message, Consumer<CompletableFuture<?>> onWaiting) implements Sending {}

    /**
     * Several messages, in order: after one that is refused, none is accepted. {@code onSent} runs on the ring loop,
     * and must only pass the outcome on.
     */
    public record MulticastInOrder(
            GroupMember member,
            SendOptions options,
            Dispatch dispatch,
            List<byte[]> payloads,
            Consumer<SentInOrder> onSent)
            implements Sending {}

    /**
     * Agreed messages that wait for capacity instead of being refused, so that their sender needs no reply to keep them
     * in order. The sender bounds what waits.
     *
     * @param receipt run on the ring loop when these and all earlier ones no longer wait
     */
    public record MulticastOnCredit(GroupMember member, List<byte[]> payloads, Runnable receipt) implements Sending {}

    /** A part of a large message, answered as {@code ClosedGroups.onPart} says. Nothing of the member may wait. */
    public record MulticastPart(GroupMember member, Payload part, CompletableFuture<SendResult> result)
            implements Command {}

    /** The member gives up the message that it was sending in parts, so that all nodes drop what they have of it. */
    public record AbandonParts(GroupMember member) implements Command {}

    /** How far the member is behind has changed. */
    public record Lagging(GroupMember member, Lag lag) implements Command {}

    /** There is capacity for the messages that a member has sent on credit. */
    record CapacityReturned(GroupMember member) implements Command {}

    /** Multicasts are waiting in {@code line}. */
    record SendsWaiting(SendLine line) implements Command {}

    /**
     * Complete {@code open} as soon as a multicast of the member would not be refused for lack of capacity, which may
     * be at once.
     */
    public record AwaitCapacity(GroupMember member, CompletableFuture<Done> open) implements Command {}

    /** The member has consumed {@code bytes} of its events, as {@code Window} counts them. */
    public record Consumed(GroupMember member, long bytes) implements Command {}

    /**
     * The node is about to leave: all its members leave as if they had died, and no more can join. Answered when their
     * leaves have been delivered.
     */
    public record LeaveAll(ActorRef<Done> replyTo) implements Command {}

    /** Complete {@code groups} with all groups of the configuration and their members, in ascending order. */
    public record GetGroups(CompletableFuture<SortedMap<String, List<GroupMember>>> groups) implements Command {}

    /** The same for the groups with these names only. One without members has an empty list. */
    public record GetMembers(Set<String> names, CompletableFuture<SortedMap<String, List<GroupMember>>> groups)
            implements Command {}

    /**
     * The same for the groups that have changed since the last such command; at first for all. So a node has only one
     * sender of these. {@code onNext} runs once, on the ring loop, when there is another change.
     */
    public record TakeChangedGroups(Runnable onNext, CompletableFuture<SortedMap<String, List<GroupMember>>> groups)
            implements Command {}

    /** Complete {@code counters} with the current values. */
    public record GetCounters(CompletableFuture<CpgCounters> counters) implements Command {}

    /** The member has died, because its listener has failed. */
    public record MemberFailed(GroupMember member) implements Command {}

    /** Run {@code action} on the ring loop when the member has left, before any other node can act on that. */
    public record WatchMember(GroupMember member, Runnable action) implements Command {}

    /** Run the action on the ring loop, unless this node may have seen a member leave the group. */
    public record IfNobodyHasLeft(String group, Runnable action) implements Command {}

    /** Follows {@link Wire}: where fences begin. */
    public record WireTracker(ActorRef<TrackerCommand> tracker) implements Command {}

    /** Call the client on the ring loop when the member has been handed all that this node has received so far. */
    public record Fence(GroupMember member, Consumer<Optional<ReadFence>> client) implements Command {}

    record FencePassed(Fence request, Optional<ReadFence> fence) implements Command {}

    record OwnerEnded(ActorRef<?> owner) implements Command {}

    record LookAfterStalled() implements Command {}
}
