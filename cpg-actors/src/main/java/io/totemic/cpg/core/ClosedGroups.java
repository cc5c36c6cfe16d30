/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.Dispatch;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.Position;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.totem.core.DeliveredMessage;
import io.totemic.totem.core.ServiceEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The closed process groups of one node: the members of all groups, the messages of this node's members, and the events
 * that they receive.
 *
 * <p>Configurations, changes of groups and messages have one order, and each member receives them in that order. Events
 * that a member has no capacity for wait here; {@link Backlog} decides what that means for other members.
 *
 * <p>Not thread-safe; called only by the cpg actor. Source: cpg(8).
 */
public final class ClosedGroups {

    /**
     * Maximum length of a join list; leaves space for the contributions of other services when a ring is synchronised.
     */
    public static final int JOIN_LIST_MAX_BYTES = 512 * 1024;

    private static final QuorumVerdict NO_VERDICT = new QuorumVerdict(QuorumVerdict.State.PENDING, 0, 0, 0);

    private final NodeId self;
    private final CpgSettings settings;
    private final GroupDirectory directory = new GroupDirectory();
    private final LocalMembers locals;
    private final Routes routes;
    private final Outbox outbox;
    private final ChunkAssembly assembly = new ChunkAssembly();
    private final Backlog backlog;
    private final Pauses pauses = new Pauses();
    private final LargeTurns turns = new LargeTurns();

    private GroupConfiguration configuration;
    private TransitionalConfiguration early;
    private boolean isSynchronised;
    private boolean isClosed;
    private long droppedMessages;

    /** A service without groups. */
    public ClosedGroups(final NodeId self, final CpgSettings settings) {
        this.self = self;
        this.settings = settings;
        locals = new LocalMembers(self);
        routes = new Routes(directory, locals.byGroup());
        backlog = new Backlog(settings);
        outbox = new Outbox(settings, backlog, locals, pauses, turns);
    }

    /** Why a process of this host, or this JVM as process 0, may not join {@code group}; empty if it may. */
    public Optional<String> refusalOf(final String group, final int processId) {
        if (isClosed) {
            return Optional.of("node " + self + " is leaving");
        }
        return locals.refusalOf(group, processId);
    }

    /**
     * Creates a member, which belongs to the group as soon as its join is delivered.
     *
     * @param processId the process of the member on this host; 0 for this JVM
     * @param windowBytes how far the member may be behind; 0 if it does not report how far it is
     */
    public GroupMember onJoin(
            final String group, final int processId, final long windowBytes, final Effects<CpgEffect> out) {
        final LocalMember local = locals.add(group, processId, windowBytes);
        routes.forget();
        outbox.submit(Guarantee.AGREED, CpgMessage.join(local.member.number(), group), out);
        return local.member;
    }

    /** The member, which has just been created, receives large messages in parts. */
    public void onTakingParts(final GroupMember member) {
        locals.find(member).takesParts = true;
    }

    /** The member, which has just been created, is told of gaps. */
    public void onWatchingGaps(final GroupMember member) {
        locals.find(member).watchesGaps = true;
    }

    /** Makes the member leave, unless it is already leaving; returns false if it is not on this node. */
    public boolean onLeave(final GroupMember member, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null) {
            return false;
        }
        if (local.isLeaving || local.isLeaveWaiting) {
            return true;
        }
        outbox.abandonParts(local, out);
        if (local.large == null) {
            beginLeave(local, ChangeReason.LEAVE, out);
        } else {
            local.isLeaveWaiting = true;
        }
        return true;
    }

    /**
     * The member has died. Its waiting events are dropped, because nobody will consume them and its leave may need the
     * space.
     */
    public void onDied(final GroupMember member, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null) {
            return;
        }
        onLag(member, Lag.NONE, out);
        backlog.onDropped(local.subscription.close());
        if (!local.isLeaving) {
            beginLeave(local, ChangeReason.PROCDOWN, out);
        }
        backlog.onShrunk(locals.all(), out);
        outbox.notifyFlowControl(out);
    }

    /** The node is about to leave: its members leave as if they had died. */
    public void onClose(final Effects<CpgEffect> out) {
        isClosed = true;
        for (final LocalMember local : locals.all()) {
            if (!local.isLeaving) {
                beginLeave(local, ChangeReason.PROCDOWN, out);
            }
        }
    }

    private void beginLeave(final LocalMember local, final ChangeReason reason, final Effects<CpgEffect> out) {
        local.isLeaving = true;
        local.large = null;
        outbox.answerPart(local, SendResult.NotMember.INSTANCE, out);
        outbox.submit(Guarantee.AGREED, CpgMessage.leave(local.member.number(), reason), out);
    }

    /**
     * The member sends a message.
     *
     * @return the result; null if the sender waits for the delivery of the message, which is then answered under
     *     {@code ticket}
     */
    public SendResult onMulticast(
            final GroupMember member,
            final SendOptions options,
            final byte[] payload,
            final long ticket,
            final Effects<CpgEffect> out) {
        return onMulticast(member, options, Dispatch.ORDINARY, payload, ticket, out);
    }

    /** The same for a message that need not be an ordinary one. */
    public SendResult onMulticast(
            final GroupMember member,
            final SendOptions options,
            final Dispatch dispatch,
            final byte[] payload,
            final long ticket,
            final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local != null) {
            outbox.abandonParts(local, out);
        }
        final SendResult refusal = refusalOf(local, options, payload.length);
        if (refusal != null) {
            if (refusal instanceof SendResult.TryAgain) {
                local.isTryingAgain = true;
                locals.onSending(local);
            }
            return refusal;
        }
        outbox.send(local, options, dispatch, payload, ticket, out);
        return options.isDeliveryAwaited() ? null : SendResult.Accepted.INSTANCE;
    }

    private SendResult refusalOf(final LocalMember local, final SendOptions options, final int payloadBytes) {
        if (local == null || local.isLeaving || local.isLeaveWaiting) {
            return SendResult.NotMember.INSTANCE;
        }
        if (payloadBytes > CpgMessage.PAYLOAD_MAX_BYTES) {
            return new SendResult.TooLarge(payloadBytes, CpgMessage.PAYLOAD_MAX_BYTES);
        }
        if (options.isQuorumDemanded() && !(isSynchronised && verdict().isQuorate())) {
            return new SendResult.NotQuorate(
                    isSynchronised ? verdict() : verdict().pending());
        }
        return outbox.hasRoom(local, payloadBytes) ? null : SendResult.TryAgain.INSTANCE;
    }

    /**
     * The member sends a part of a message above 1 MiB, which is passed on without the rest. The ticket is answered
     * {@code Accepted} when the next part may follow, or when the last has been delivered. After {@code TryAgain}
     * nobody receives the message: a member has joined, or the sender has sent something else instead of the next part.
     * A sender must await the answer to its last part.
     */
    public void onPart(final GroupMember member, final Payload part, final long ticket, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null || local.isLeaving || local.isLeaveWaiting) {
            out.add(new CpgEffect.Answer(ticket, SendResult.NotMember.INSTANCE));
        } else if (!outbox.sendPart(local, part, ticket, out)) {
            out.add(new CpgEffect.Answer(ticket, SendResult.TryAgain.INSTANCE));
        }
    }

    /** The member will send no further part of its message. */
    public void onPartsAbandoned(final GroupMember member, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local != null) {
            outbox.abandonParts(local, out);
        }
    }

    /** How far the member is behind has changed. */
    public void onLag(final GroupMember member, final Lag lag, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null || local.lag == lag) {
            return;
        }
        local.lag = lag;
        pauses.set(local.group, member, lag);
        if (local.isLagAnnounced || lag != Lag.NONE) {
            announceLag(local, out);
        }
        backlog.onLag(locals.all(), out);
        outbox.resume(out);
    }

    /** A member that is behind before the first ring is announced when that ring is synchronised. */
    private void announceLag(final LocalMember local, final Effects<CpgEffect> out) {
        final boolean isBehind = local.lag != Lag.NONE;
        if (!isBehind || configuration != null) {
            local.isLagAnnounced = isBehind;
            outbox.submit(Guarantee.AGREED, CpgMessage.lag(local.member.number(), local.lag), out);
        }
    }

    /** The member has consumed {@code bytes} of its events. */
    public void onConsumed(final GroupMember member, final long bytes, final long nowNs, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null) {
            return;
        }
        local.subscription.onConsumed(bytes, nowNs);
        backlog.onConsumed(local, bytes);
        for (MemberEvent next = local.subscription.poll(); next != null; next = local.subscription.poll()) {
            backlog.onTaken(next);
            out.add(new CpgEffect.Tell(member, next));
        }
        backlog.onShrunk(locals.all(), out);
        outbox.notifyFlowControl(out);
    }

    /** {@code bytes} of this node's group messages have left the send queue. */
    public void onCredit(final long bytes, final Effects<CpgEffect> out) {
        outbox.onCredit(bytes, out);
    }

    /** A message of the member was answered {@code TryAgain} before it got here. */
    public void onRefused(final GroupMember member, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local != null) {
            local.isTryingAgain = true;
            locals.onSending(local);
            outbox.notifyFlowControl(out);
        }
    }

    /** Answers {@code ticket} as soon as there is capacity for messages of the member. */
    public void onAwaitCapacity(final GroupMember member, final long ticket, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local == null || outbox.isOpen(local)) {
            out.add(new CpgEffect.CompleteWait(ticket));
        } else {
            local.awaitingCapacity.add(ticket);
            locals.onSending(local);
        }
    }

    /** Evicts members that have consumed nothing for too long. To be called about once a second. */
    public void onTime(final long nowNs, final Effects<CpgEffect> out) {
        if (turns.onTime(nowNs, pauses)) {
            outbox.resume(out);
        }
        for (final LocalMember local : locals.behind()) {
            final Subscription subscription = local.subscription;
            if (subscription.stalledNs(nowNs) >= settings.stallNs()) {
                backlog.onEvicted();
                out.add(new CpgEffect.Evict(local.member, local.group, subscription.backlogBytes()));
                onDied(local.member, out);
            }
        }
    }

    // Ordered input.

    /** The node has entered GATHER: until the next synchronisation it is not known whether there is quorum. */
    public void onSuspended() {
        isSynchronised = false;
    }

    /**
     * A configuration is in force. Returns the join list that this node contributes if it is a regular one, else null.
     */
    public byte[] onConfiguration(final Configuration changed, final long nowNs, final Effects<CpgEffect> out) {
        if (changed instanceof RegularConfiguration) {
            isSynchronised = false;
            early = null;
            return CpgMessage.joinList(directory.membersOn(self));
        }
        final TransitionalConfiguration transitional = (TransitionalConfiguration) changed;
        if (configuration != null
                && configuration.isRegular()
                && configuration.ringId().equals(transitional.oldRingId())) {
            announceTransitional(transitional, nowNs, out);
        } else {
            // Its regular configuration has not been announced yet. If the rest of the synchronisation is delivered,
            // both will be.
            RareBranch.RING_ENDS_BEFORE_IT_IS_ANNOUNCED.reach();
            early = transitional;
        }
        return null;
    }

    private void announceTransitional(
            final TransitionalConfiguration transitional, final long nowNs, final Effects<CpgEffect> out) {
        final NodeSet together = transitional.members();
        configuration = new GroupConfiguration(
                GroupConfiguration.Kind.TRANSITIONAL,
                transitional.oldRingId(),
                together,
                together,
                verdict().pending(),
                configuration.level());
        for (final String group : List.copyOf(locals.byGroup().keySet())) {
            announce(
                    new MembershipChange(group, directory.membersOf(group), new TreeMap<>(), new TreeMap<>()),
                    nowNs,
                    out);
        }
    }

    /** The members of a ring have exchanged their join lists. */
    public void onSynchronised(
            final ServiceEvent.Synchronised synchronised, final long nowNs, final Effects<CpgEffect> out) {
        routes.forget();
        turns.clear();
        isSynchronised = true;
        outbox.tear(locals.all(), out);
        assembly.tear(sender -> true);
        final RegularConfiguration ring = synchronised.configuration();
        configuration = new GroupConfiguration(
                GroupConfiguration.Kind.REGULAR,
                ring.ringId(),
                ring.members(),
                synchronised.transitionalSet(),
                synchronised.verdict(),
                ring.level());
        final DirectoryMerge merge =
                directory.onSynchronised(synchronised.transitionalSet(), synchronised.contributions());
        for (final String group : List.copyOf(locals.byGroup().keySet())) {
            final MembershipChange left = merge.left().get(group);
            // Announced even if nobody left, because the ring is another one.
            announce(
                    left == null
                            ? new MembershipChange(
                                    group,
                                    merge.beforeJoins().getOrDefault(group, directory.membersOf(group)),
                                    new TreeMap<>(),
                                    new TreeMap<>())
                            : left,
                    nowNs,
                    out);
        }
        merge.joined().values().forEach(change -> announce(change, nowNs, out));
        renewPauses(out);
        if (early != null && early.oldRingId().equals(ring.ringId())) {
            announceTransitional(early, nowNs, out);
        }
    }

    private void renewPauses(final Effects<CpgEffect> out) {
        if (!pauses.clear()) {
            return;
        }
        for (final LocalMember local : locals.all()) {
            if (local.lag != Lag.NONE) {
                pauses.set(local.group, local.member, local.lag);
                announceLag(local, out);
            }
        }
        outbox.resume(out);
    }

    /**
     * The quorum decision changes from here on. Members receive it as a configuration in which nobody joined or left.
     */
    public void onVerdict(final QuorumVerdict changed, final long nowNs, final Effects<CpgEffect> out) {
        if (configuration == null || !configuration.isRegular()) {
            return;
        }
        configuration = configuration.with(changed);
        for (final String group : List.copyOf(locals.byGroup().keySet())) {
            announce(
                    new MembershipChange(group, directory.membersOf(group), new TreeMap<>(), new TreeMap<>()),
                    nowNs,
                    out);
        }
    }

    /** A frame is missing here. Members that watch gaps receive an empty message from themselves in its place. */
    public void onGap(final ServiceEvent.GapReached gap, final long nowNs, final Effects<CpgEffect> out) {
        final Position position = new Position(gap.ringId(), gap.seq(), 0);
        for (final LocalMember local : locals.all()) {
            if (local.watchesGaps && local.isJoined) {
                tell(local, new MemberEvent.Delivered(local.group, local.member, position, new byte[0]), nowNs, out);
            }
        }
    }

    /** Messages in order. */
    public void onMessages(final List<DeliveredMessage> messages, final long nowNs, final Effects<CpgEffect> out) {
        for (final DeliveredMessage message : messages) {
            if (!CpgMessage.isSane(message)) {
                droppedMessages++;
                continue;
            }
            final Routes.Route route = routes.of(message.sender(), CpgMessage.numberOf(message));
            if (CpgMessage.functionOf(message) == CpgMessage.MULTICAST) {
                onMulticastDelivered(message, route, nowNs, out);
                continue;
            }
            final CpgMessage content = CpgMessage.decode(message);
            switch (content.function()) {
                case CpgMessage.CHUNK -> onChunk(message, route, content, nowNs, out);
                case CpgMessage.JOIN -> onJoinDelivered(route.sender(), content.group(), nowNs, out);
                case CpgMessage.LAG -> onLagDelivered(route, content.lag(), out);
                default -> onLeaveDelivered(route.sender(), content.reason(), nowNs, out);
            }
        }
    }

    private void onLagDelivered(final Routes.Route route, final Lag lag, final Effects<CpgEffect> out) {
        // Of its own members, this node has later news.
        if (route.group() != null && !route.sender().node().equals(self)) {
            pauses.set(route.group(), route.sender(), lag);
            outbox.resume(out);
        }
    }

    private void onMulticastDelivered(
            final DeliveredMessage message, final Routes.Route route, final long nowNs, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(route.sender());
        final byte[] sent = local == null ? null : local.sent.pollFirst();
        if (!route.receivers().isEmpty()) {
            // The sender's array does not change after sending, so it can be delivered without a copy. It is compared
            // first, because all members must see the same content.
            final boolean isSent = sent != null && message.isFrom(CpgMessage.HEADER_BYTES, sent);
            final Payload content = isSent ? Payload.of(sent) : message.contentFrom(CpgMessage.HEADER_BYTES);
            deliver(message, route, content, nowNs, out);
        }
        answerOwn(message, local, out);
    }

    private void onChunk(
            final DeliveredMessage message,
            final Routes.Route route,
            final CpgMessage chunk,
            final long nowNs,
            final Effects<CpgEffect> out) {
        final boolean isWholeNeeded =
                chunk.isFirstChunk() && route.receivers().stream().anyMatch(each -> !each.takesParts);
        final ChunkAssembly.Added added =
                route.receivers().isEmpty() ? null : assembly.onChunk(route.sender(), chunk, isWholeNeeded);
        if (added != null) {
            deliverChunk(message, route, added, nowNs, out);
            takeTurns(route, chunk, nowNs, out);
        } else if (!assembly.hasChainOf(route.sender()) && turns.onEnded(route.group(), route.sender(), nowNs)) {
            outbox.resume(out);
        }
        final LocalMember local = locals.find(route.sender());
        if (local == null) {
            return;
        }
        if (local.large == null) {
            if (added != null && added.whole() != null) {
                // The sender died when the whole message was already on its way.
                RareBranch.SENDER_DIES_BEHIND_A_LONG_MESSAGE.reach();
                answerOwn(message, local, out);
            }
            return;
        }
        if (!local.large.onDelivered(chunk)) {
            outbox.submitChunks(local, out);
            return;
        }
        if (local.large.isInParts()) {
            outbox.answerPart(local, SendResult.Accepted.INSTANCE, out);
        } else {
            answerOwn(message, local, out);
        }
        local.large = null;
        if (local.isLeaveWaiting) {
            beginLeave(local, ChangeReason.LEAVE, out);
        }
        outbox.notifyFlowControl(out);
    }

    private void deliverChunk(
            final DeliveredMessage message,
            final Routes.Route route,
            final ChunkAssembly.Added added,
            final long nowNs,
            final Effects<CpgEffect> out) {
        final Position position = positionOf(message);
        final MemberEvent part = new MemberEvent.Delivered(route.group(), route.sender(), position, added.part());
        final MemberEvent whole = added.whole() == null
                ? null
                : new MemberEvent.Delivered(route.group(), route.sender(), position, added.whole());
        for (final LocalMember local : route.receivers()) {
            final MemberEvent event = local.takesParts ? part : whole;
            if (local.isJoined && event != null) {
                tell(local, event, nowNs, out);
            }
        }
    }

    private void takeTurns(
            final Routes.Route route, final CpgMessage chunk, final long nowNs, final Effects<CpgEffect> out) {
        if (!route.sender().isProcess()) {
            return;
        }
        if (chunk.isFirstChunk()) {
            if (!directory.membersOf(route.group()).stream().allMatch(GroupMember::isProcess)) {
                turns.onBegun(route.group(), route.sender(), nowNs);
            }
        } else if (!chunk.isLastChunk()) {
            turns.onChunk(route.group(), route.sender(), nowNs);
        } else if (turns.onEnded(route.group(), route.sender(), nowNs)) {
            outbox.resume(out);
        }
    }

    private void answerOwn(final DeliveredMessage message, final LocalMember local, final Effects<CpgEffect> out) {
        final long ticket = local == null ? -1 : local.onOwnDelivered();
        if (ticket >= 0) {
            out.add(new CpgEffect.Answer(ticket, new SendResult.DeliveredToSelf(positionOf(message), verdict())));
        }
    }

    private static Position positionOf(final DeliveredMessage message) {
        return new Position(message.ringId(), message.seq(), message.index());
    }

    private void deliver(
            final DeliveredMessage message,
            final Routes.Route route,
            final Payload content,
            final long nowNs,
            final Effects<CpgEffect> out) {
        final MemberEvent event =
                new MemberEvent.Delivered(route.group(), route.sender(), positionOf(message), content);
        for (final LocalMember local : route.receivers()) {
            if (local.isJoined) {
                tell(local, event, nowNs, out);
            }
        }
    }

    private void onJoinDelivered(
            final GroupMember member, final String group, final long nowNs, final Effects<CpgEffect> out) {
        final LocalMember local = locals.find(member);
        if (local != null) {
            local.isJoined = true;
            out.add(new CpgEffect.CompleteJoin(member));
        }
        routes.forget();
        final MembershipChange change = directory.onJoin(member, group);
        if (change != null) {
            turns.clear(group);
            assembly.tear(sender -> group.equals(directory.groupOf(sender)));
            outbox.tear(locals.byGroup().getOrDefault(group, new TreeMap<>()).values(), out);
            announce(change, nowNs, out);
        }
    }

    private void onLeaveDelivered(
            final GroupMember member, final ChangeReason reason, final long nowNs, final Effects<CpgEffect> out) {
        assembly.forget(member);
        routes.forget();
        onLag(member, Lag.NONE, out);
        final MembershipChange change = directory.onLeave(member, reason);
        if (change != null) {
            announce(change, nowNs, out);
            if (member.isProcess()) {
                pauses.set(change.group(), member, Lag.NONE);
                turns.onEnded(change.group(), member, nowNs);
                outbox.resume(out);
            }
        }
        final LocalMember local = locals.find(member);
        if (local == null) {
            return;
        }
        local.awaited.forEach(
                awaited -> out.add(new CpgEffect.Answer(awaited.ticket(), SendResult.NotMember.INSTANCE)));
        local.awaitingCapacity.forEach(ticket -> out.add(new CpgEffect.CompleteWait(ticket)));
        final List<MemberEvent> rest = local.subscription.takeAll();
        rest.forEach(event -> {
            backlog.onTaken(event);
            out.add(new CpgEffect.Tell(member, event));
        });
        locals.remove(local);
        backlog.onShrunk(locals.all(), out);
        outbox.notifyFlowControl(out);
        out.add(new CpgEffect.CompleteLeave(member, reason));
    }

    private void announce(final MembershipChange change, final long nowNs, final Effects<CpgEffect> out) {
        final TreeMap<Integer, LocalMember> receivers = locals.byGroup().get(change.group());
        if (receivers == null) {
            return;
        }
        final MemberEvent event = new MemberEvent.ConfigurationChanged(
                change.group(), configuration, change.members(), change.joined(), change.left());
        for (final LocalMember local : List.copyOf(receivers.values())) {
            if (local.subscription.isClosed() && change.left().containsKey(local.member)) {
                // The member was evicted; this is the last event that it receives.
                RareBranch.MEMBER_EVICTED.reach();
                out.add(new CpgEffect.Tell(local.member, event));
            } else if (local.isJoined) {
                tell(local, event, nowNs, out);
            }
        }
    }

    private void tell(
            final LocalMember local, final MemberEvent event, final long nowNs, final Effects<CpgEffect> out) {
        final long before = local.subscription.backlogBytes();
        if (local.subscription.offer(event, nowNs)) {
            out.add(new CpgEffect.Tell(local.member, event));
        } else if (local.subscription.backlogBytes() > before) {
            locals.onBehind(local);
            backlog.onWaiting(event, locals.all(), out);
        }
    }

    private QuorumVerdict verdict() {
        return configuration == null ? NO_VERDICT : configuration.verdict();
    }

    // Queries.

    /** Whether the member is on this node, and has been handed all events of its group. */
    public boolean isUpToDate(final GroupMember member) {
        final LocalMember local = locals.find(member);
        return local != null && !local.subscription.isClosed() && local.subscription.backlogBytes() == 0;
    }

    /** All groups by name, each with its members in ascending order. */
    public SortedMap<String, List<GroupMember>> groups() {
        return directory.groups();
    }

    /** The members of these groups. One without members has an empty list. */
    public SortedMap<String, List<GroupMember>> groups(final Set<String> names) {
        return directory.groups(names);
    }

    /** The same for the groups that have changed since the last call; at first for all. */
    public SortedMap<String, List<GroupMember>> takeChangedGroups() {
        return directory.takeChanged();
    }

    /** Whether {@link #takeChangedGroups} has news. */
    public boolean hasChangedGroups() {
        return directory.hasChanged();
    }

    /** The current values of the counters. */
    public CpgCounters counters() {
        return new CpgCounters(
                locals.all().size(),
                backlog.bytes(),
                backlog.throttlings(),
                backlog.isRingThrottled(),
                backlog.evicted(),
                assembly.restartedMessages(),
                assembly.brokenChains(),
                droppedMessages);
    }

    /** Whether this is a member of this node that has not begun to leave. */
    public boolean isStaying(final GroupMember member) {
        final LocalMember local = locals.find(member);
        return local != null && !local.isLeaving && !local.isLeaveWaiting;
    }

    /** False if this node has seen no member leave the group. */
    public boolean mayHaveLostMember(final String group) {
        return directory.mayHaveLostMember(group);
    }
}
