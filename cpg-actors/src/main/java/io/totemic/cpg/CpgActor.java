/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.cpg.core.ClosedGroups;
import io.totemic.cpg.core.CpgEffect;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.protocol.group.GapListener;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.TrackerCommand;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The closed process groups of one node; accepts {@link Cpg.Command} and {@link ServiceEvent}. Its core is
 * {@link ClosedGroups}.
 */
public final class CpgActor extends AbstractBehavior<ProtocolMessage> implements CpgEffect.Handler {

    private static final Logger CPG = NodeLoggers.get("totemic.CPG");
    private static final Duration LOOK_AFTER_STALLED = Duration.ofSeconds(1);

    /** Limited because the token waits meanwhile. */
    private static final int SENDS_TAKEN_AT_ONCE = 256;

    private final RingTime time;
    private final ClosedGroups core;

    private final Effects<CpgEffect> effects = new Effects<>();
    private final TreeMap<GroupMember, Client> clients = new TreeMap<>();
    private final Map<String, SortedSet<GroupMember>> byGroup = new HashMap<>();
    private final Map<ActorRef<?>, SortedSet<GroupMember>> byOwner = new HashMap<>();
    private final Map<Long, CompletableFuture<SendResult>> tickets = new HashMap<>();
    private final Map<Long, CompletableFuture<Done>> awaitingCapacity = new HashMap<>();

    // Collected while effects are applied, and processed together afterwards.
    private final List<Client> received = new ArrayList<>();
    private final List<CreditLine> departed = new ArrayList<>();
    private final Completions completions;
    private List<OutgoingMessage> submitted = new ArrayList<>();
    private long nextTicket;

    /** Of the single messages of all members that wait for capacity. */
    private long waitingBytes;

    private ActorRef<BarrierCommand> barrier;
    private ActorRef<HolderCommand> holder;
    private ActorRef<TrackerCommand> tracker;
    private ActorRef<Done> closed;
    private MemberEvent lastLogged;

    /** Null if nobody waits for a change. */
    private Runnable onChangedGroups;

    /**
     * The behaviour of one node's group service, to be run on the ring loop of that node.
     *
     * @param callbacks completes the futures of callers, so that their code never runs on the ring loop
     */
    public static Behavior<ProtocolMessage> create(
            final NodeId self, final CpgSettings settings, final RingTime time, final Executor callbacks) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Cpg.LookAfterStalled(), LOOK_AFTER_STALLED);
            return new CpgActor(context, new ClosedGroups(self, settings), time, callbacks);
        }));
    }

    private CpgActor(
            final ActorContext<ProtocolMessage> context,
            final ClosedGroups core,
            final RingTime time,
            final Executor callbacks) {
        super(context);
        this.core = core;

        this.time = time;
        completions = new Completions(callbacks);
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(ServiceEvent.MessagesDelivered.class, m -> {
                    core.onMessages(m.messages(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(Cpg.SendsWaiting.class, this::onSends)
                .onMessage(Cpg.CapacityReturned.class, m -> {
                    sendWaiting(m.member());
                    return applied();
                })
                .onMessage(Cpg.MulticastPart.class, m -> {
                    final long ticket = nextTicket++;
                    tickets.put(ticket, m.result());
                    core.onPart(m.member(), m.part(), ticket, effects);
                    return applied();
                })
                .onMessage(Cpg.AbandonParts.class, m -> {
                    core.onPartsAbandoned(m.member(), effects);
                    return applied();
                })
                .onMessage(Cpg.Lagging.class, m -> {
                    core.onLag(m.member(), m.lag(), effects);
                    return applied();
                })
                .onMessage(Cpg.Consumed.class, m -> {
                    core.onConsumed(m.member(), m.bytes(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(Cpg.Fence.class, m -> {
                    final ActorRef<ProtocolMessage> self = getContext().getSelf();
                    tracker.tell(new TrackerCommand.Fence(fence -> self.tell(new Cpg.FencePassed(m, fence))));
                    return this;
                })
                .onMessage(Cpg.FencePassed.class, m -> {
                    final boolean isUpToDate = core.isUpToDate(m.request().member());
                    m.request().client().accept(isUpToDate ? m.fence() : Optional.empty());
                    return this;
                })
                .onMessage(Cpg.AwaitCapacity.class, m -> {
                    final long ticket = nextTicket++;
                    awaitingCapacity.put(ticket, m.open());
                    core.onAwaitCapacity(m.member(), ticket, effects);
                    return applied();
                })
                .onMessage(ServiceEvent.CreditReturned.class, m -> {
                    core.onCredit(m.bytes(), effects);
                    return applied();
                })
                .onMessage(ServiceEvent.ConfigurationChanged.class, this::onConfiguration)
                .onMessage(ServiceEvent.Synchronised.class, m -> {
                    core.onSynchronised(m, time.nowNs(), effects);
                    return applied();
                })
                .onMessage(ServiceEvent.GapReached.class, m -> {
                    core.onGap(m, time.nowNs(), effects);
                    return applied();
                })
                .onMessage(ServiceEvent.VerdictChanged.class, m -> {
                    core.onVerdict(m.verdict(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(ServiceEvent.DeliverySuspended.class, m -> {
                    core.onSuspended();
                    return this;
                })
                .onMessage(Cpg.LookAfterStalled.class, m -> {
                    core.onTime(time.nowNs(), effects);
                    return applied();
                })
                .onMessage(Cpg.Join.class, this::onJoin)
                .onMessage(Cpg.Leave.class, this::onLeave)
                .onMessage(Cpg.OwnerEnded.class, m -> {
                    for (final GroupMember member : byOwner.getOrDefault(m.owner(), Collections.emptySortedSet())) {
                        core.onDied(member, effects);
                        // Frees what it has sent on credit now; its leave may take long.
                        sendWaiting(member);
                    }
                    return applied();
                })
                .onMessage(Cpg.MemberFailed.class, m -> {
                    core.onDied(m.member(), effects);
                    return applied();
                })
                .onMessage(Cpg.WatchMember.class, m -> {
                    if (clients.containsKey(m.member())) {
                        clients.get(m.member()).watchers().add(m.action());
                    } else {
                        m.action().run();
                    }
                    return this;
                })
                .onMessage(Cpg.IfNobodyHasLeft.class, m -> {
                    if (!core.mayHaveLostMember(m.group())) {
                        m.action().run();
                    }
                    return this;
                })
                .onMessage(Cpg.LeaveAll.class, m -> {
                    closed = m.replyTo();
                    core.onClose(effects);
                    return applied();
                })
                .onMessage(Cpg.GetGroups.class, m -> {
                    completions.add(m.groups(), core.groups());
                    return applied();
                })
                .onMessage(Cpg.GetMembers.class, m -> {
                    completions.add(m.groups(), core.groups(m.names()));
                    return applied();
                })
                .onMessage(Cpg.TakeChangedGroups.class, m -> {
                    completions.add(m.groups(), core.takeChangedGroups());
                    onChangedGroups = m.onNext();
                    return applied();
                })
                .onMessage(Cpg.GetCounters.class, m -> {
                    completions.add(m.counters(), core.counters());
                    return applied();
                })
                .onMessage(Cpg.WireTracker.class, m -> {
                    tracker = m.tracker();
                    return this;
                })
                .onMessage(Cpg.Wire.class, m -> {
                    barrier = m.barrier();
                    holder = m.holder();
                    return this;
                })
                .build();
    }

    private Behavior<ProtocolMessage> applied() {
        effects.drainTo(CpgEffect::applyTo, this);
        departed.forEach(CreditLine::offer);
        departed.clear();
        submitCollected();
        reportCollected();
        completions.run();
        if (onChangedGroups != null && core.hasChangedGroups()) {
            onChangedGroups.run();
            onChangedGroups = null;
        }
        if (closed != null && clients.isEmpty()) {
            closed.tell(Done.getInstance());
            closed = null;
        }
        return this;
    }

    private void submitCollected() {
        if (submitted.size() == 1) {
            holder.tell(new HolderCommand.Submit(submitted.remove(0)));
        } else if (!submitted.isEmpty()) {
            holder.tell(new HolderCommand.Submit(submitted));
            submitted = new ArrayList<>();
        }
    }

    private void reportCollected() {
        received.forEach(Client::tell);
        received.clear();
    }

    private Behavior<ProtocolMessage> onJoin(final Cpg.Join join) {
        for (final GroupMember known : byGroup.getOrDefault(join.group(), Collections.emptySortedSet())) {
            if (clients.get(known).isRepeatedBy(join) && core.isStaying(known)) {
                return onJoinRepeated(join, known, clients.get(known));
            }
        }
        final Optional<String> refusal = core.refusalOf(join.group(), join.processId());
        if (refusal.isPresent()) {
            completions.fail(join.joined(), new IllegalArgumentException(refusal.get()));
            return applied();
        }
        final GroupMember member = core.onJoin(join.group(), join.processId(), join.windowBytes(), effects);
        if (join.listener() instanceof PartListener) {
            core.onTakingParts(member);
        }
        if (join.listener() instanceof GapListener) {
            core.onWatchingGaps(member);
        }
        clients.put(member, new Client(join));
        byGroup.computeIfAbsent(join.group(), _ -> new TreeSet<>()).add(member);
        if (join.owner() != null) {
            byOwner.computeIfAbsent(join.owner(), _ -> new TreeSet<>()).add(member);
            getContext().watchWith(join.owner(), new Cpg.OwnerEnded(join.owner()));
        }
        return applied();
    }

    /** A restarted actor has forgotten the members, and will never acknowledge what it was processing. */
    private Behavior<ProtocolMessage> onJoinRepeated(
            final Cpg.Join join, final GroupMember member, final Client client) {
        if (client.hasJoined()) {
            client.ownJoinAgain(member).filter(client::add).ifPresent(first -> received.add(client));
            completions.add(join.joined(), member);
            core.onConsumed(member, Integer.MAX_VALUE, time.nowNs(), effects);
        } else {
            client.awaitJoined(join.joined());
        }
        return applied();
    }

    private Behavior<ProtocolMessage> onLeave(final Cpg.Leave leave) {
        if (core.onLeave(leave.member(), effects)) {
            clients.get(leave.member()).awaitLeft(leave.left());
        } else {
            completions.add(leave.left(), Done.getInstance());
        }
        return applied();
    }

    private Behavior<ProtocolMessage> onSends(final Cpg.SendsWaiting waiting) {
        final SendLine line = waiting.line();
        line.onTaking();
        for (int i = 0; i < SENDS_TAKEN_AT_ONCE; ) {
            final Cpg.Sending sending = line.poll();
            if (sending == null) {
                break;
            }
            switch (sending) {
                case Cpg.Multicast multicast -> {
                    send(multicast);
                    i++;
                }
                case Cpg.MulticastWhenOpen multicast -> {
                    send(multicast);
                    i++;
                }
                case Cpg.MulticastOnCredit batch -> {
                    send(batch);
                    i += 1 + batch.payloads().size();
                }
                case Cpg.MulticastInOrder multicasts -> {
                    send(multicasts);
                    i += multicasts.payloads().size();
                }
            }
        }
        line.takeRefused(member -> core.onRefused(member, effects));
        line.onTaken();
        return applied();
    }

    private void send(final Cpg.Multicast multicast) {
        if (!offer(multicast)) {
            completions.add(multicast.result(), SendResult.TryAgain.INSTANCE);
        }
    }

    /** Returns false, and leaves the message unanswered, if there is no capacity for it. */
    private boolean offer(final Cpg.Multicast multicast) {
        final long ticket = nextTicket++;
        final SendResult result =
                core.onMulticast(multicast.member(), multicast.options(), multicast.payload(), ticket, effects);
        if (result instanceof SendResult.TryAgain) {
            return false;
        }
        if (result == null) {
            tickets.put(ticket, multicast.result());
        } else {
            completions.add(multicast.result(), result);
        }
        return true;
    }

    private void send(final Cpg.MulticastWhenOpen sending) {
        final Cpg.Multicast multicast = sending.message();
        final Client client = clients.get(multicast.member());
        if ((client == null || client.onCredit().isEmpty()) && offer(multicast)) {
            return;
        }
        if (client == null || waitingBytes >= SendLine.WAITING_BYTES_MAX) {
            completions.add(multicast.result(), SendResult.TryAgain.INSTANCE);
            return;
        }
        waitingBytes += SendLine.bytesOf(sending);
        sending.onWaiting().accept(multicast.result());
        client.onCredit().add(() -> {
            final boolean isOver = offer(multicast);
            waitingBytes -= isOver ? SendLine.bytesOf(sending) : 0;
            return isOver;
        });
    }

    private void send(final Cpg.MulticastInOrder multicasts) {
        int accepted = 0;
        SendResult refusal = null;
        for (final byte[] payload : multicasts.payloads()) {
            final SendResult result = core.onMulticast(
                    multicasts.member(), multicasts.options(), multicasts.dispatch(), payload, nextTicket++, effects);
            if (!result.isAccepted()) {
                refusal = result;
                break;
            }
            accepted++;
        }
        multicasts.onSent().accept(new SentInOrder(accepted, refusal));
    }

    private void send(final Cpg.MulticastOnCredit batch) {
        final Client client = clients.get(batch.member());
        if (client == null) {
            batch.receipt().run();
        } else {
            final Deque<byte[]> payloads = new ArrayDeque<>(batch.payloads());
            client.onCredit().add(() -> offer(batch, payloads));
            sendWaiting(batch.member());
        }
    }

    /** Returns false if some of the payloads are left. One that is refused for good is dropped. */
    private boolean offer(final Cpg.MulticastOnCredit batch, final Deque<byte[]> payloads) {
        for (; !payloads.isEmpty(); payloads.removeFirst()) {
            if (core.onMulticast(batch.member(), SendOptions.AGREED, payloads.getFirst(), nextTicket++, effects)
                    instanceof SendResult.TryAgain) {
                return false;
            }
        }
        batch.receipt().run();
        return true;
    }

    private void sendWaiting(final GroupMember member) {
        final Client client = clients.get(member);
        if (client != null) {
            client.onCredit().offer();
        }
    }

    private Behavior<ProtocolMessage> onConfiguration(final ServiceEvent.ConfigurationChanged changed) {
        final byte[] joinList = core.onConfiguration(changed.configuration(), time.nowNs(), effects);
        if (changed.configuration() instanceof RegularConfiguration regular) {
            barrier.tell(new BarrierCommand.Contribute(regular.ringId(), ServiceId.CPG, joinList));
        }
        return applied();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public void tell(final CpgEffect.Tell effect) {
        if (effect.event() instanceof MemberEvent.ConfigurationChanged changed && changed != lastLogged) {
            // All members of a group on this node receive the same event.
            lastLogged = changed;
            logMembers(changed);
        }
        final Client client = clients.get(effect.member());
        if (effect.event() instanceof MemberEvent.FlowControl
                && !client.onCredit().isEmpty()) {
            getContext().getSelf().tell(new Cpg.CapacityReturned(effect.member()));
        } else if (client.add(effect.event())) {
            received.add(client);
        }
    }

    private static void logMembers(final MemberEvent.ConfigurationChanged changed) {
        if (!changed.joined().isEmpty() || !changed.left().isEmpty()) {
            CPG.debug(
                    "group {}: joined {}, left {}, now {} members",
                    changed.group(),
                    changed.joined(),
                    changed.left(),
                    changed.members().size());
        }
    }

    @Override
    public void submit(final CpgEffect.Submit effect) {
        submitted.add(effect.message());
    }

    @Override
    public void answer(final CpgEffect.Answer effect) {
        completions.add(tickets.remove(effect.ticket()), effect.result());
    }

    @Override
    public void completeWait(final CpgEffect.CompleteWait effect) {
        completions.add(awaitingCapacity.remove(effect.ticket()), Done.getInstance());
    }

    @Override
    public void completeJoin(final CpgEffect.CompleteJoin effect) {
        clients.get(effect.member()).onJoined().forEach(joined -> completions.add(joined, effect.member()));
    }

    @Override
    public void completeLeave(final CpgEffect.CompleteLeave effect) {
        final Client client = clients.remove(effect.member());

        client.watchers().forEach(Runnable::run);
        if (!client.onCredit().isEmpty()) {
            // The core refuses these now, but must not be called while its effects are applied.
            departed.add(client.onCredit());
        }
        removeFrom(byGroup, client.group(), effect.member());
        if (client.owner() != null && removeFrom(byOwner, client.owner(), effect.member())) {
            getContext().unwatch(client.owner());
        }
        client.left().forEach(left -> completions.add(left, Done.getInstance()));
    }

    /** Returns whether it was the last member with this key. */
    private static <K> boolean removeFrom(
            final Map<K, SortedSet<GroupMember>> index, final K key, final GroupMember member) {
        return index.computeIfPresent(key, (_, members) -> members.remove(member) && members.isEmpty() ? null : members)
                == null;
    }

    @Override
    public void throttle(final CpgEffect.Throttle effect) {
        if (effect.isThrottled() && effect.backlogBytes() == 0) {
            CPG.warn(
                    "Unread events have filled the budget for clients, some for {}: throttling the ring",
                    effect.slowest());
        } else if (effect.isThrottled()) {
            CPG.warn(
                    "{} bytes wait for slow members, most for {}: throttling the ring",
                    effect.backlogBytes(),
                    effect.slowest());
        } else {
            CPG.info("{} bytes wait: the ring is no longer throttled", effect.backlogBytes());
        }
        submitCollected();
        holder.tell(new HolderCommand.Throttle(effect.isThrottled()));
    }

    @Override
    public void evicted(final CpgEffect.Evict effect) {
        CPG.error(
                "Evicted member {} from group {}: it consumed nothing for too long; {} bytes that waited for it are"
                        + " dropped",
                effect.member(),
                effect.group(),
                effect.backlogBytes());
    }
}
