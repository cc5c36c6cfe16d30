/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.membership.MembershipActor;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.MemberStart;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingTime;
import io.totemic.quorum.core.LeaseStart;
import io.totemic.quorum.core.RingTally;
import io.totemic.quorum.lease.core.Lease;
import io.totemic.quorum.lease.core.LeaseEffect;
import io.totemic.quorum.lease.core.Pulses;
import io.totemic.quorum.silence.core.FailureDetector;
import io.totemic.quorum.silence.core.SilenceEffect;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.link.PeerSignal;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs the {@link Lease}, its {@link Pulses} and the {@link FailureDetector} of one node: passes inputs to these cores,
 * applies their effects, and publishes the value of the lease. It is a part of the votequorum actor, because the lease
 * must change before anybody hears of a quorum decision.
 */
public final class LeaseKeeper {

    private final LeaseEnvironment environment;
    private final LeaseTerm term;
    private final RingTime time;
    private final ActorRef<LeaseCommand> self;
    private final Lease lease;
    private final FailureDetector detector;
    private final Pulses pulses;
    private final LeaseLog log = new LeaseLog();
    private final Effects<LeaseEffect> effects = new Effects<>();
    private final Effects<Pulses.Send> sends = new Effects<>();
    private final Effects<SilenceEffect> verdicts = new Effects<>();
    private Optional<BarrierCommand> announcement = Optional.empty();
    private MembershipActor.LeaseNews told = MembershipActor.LeaseNews.NONE;

    /** The keeper of a node that starts. */
    public LeaseKeeper(final LeaseEnvironment environment, final RingTime time, final ActorRef<LeaseCommand> self) {
        this.environment = environment;
        this.time = time;
        this.self = self;
        term = environment.term();
        lease = new Lease(
                environment.settings(),
                environment.store().load(),
                environment.store().forClients().load(),
                environment.store().isFirstStart(),
                environment.lifeOf(),
                time.nowNs());
        detector = new FailureDetector(environment.settings().self(), environment.lifeOf());
        pulses = new Pulses(environment.life(), lease, detector);
        term.listen(new TokenTimes());
    }

    /** Renews the lease with each token. The token holder runs on the same thread. */
    private final class TokenTimes implements LeaseTerm.TokenListener {
        @Override
        public void onTokens(final RingId ring, final long sinceNs, final long lastNs) {
            lease.onTokens(ring, sinceNs, lastNs);
            publishEnd();
        }

        @Override
        public void onTimeouts(final long tokenNs, final long promisedNs) {
            lease.onTimeouts(tokenNs, promisedNs);
            publishEnd();
        }

        private void publishEnd() {
            if (lease.untilNs() != term.value().untilNs()) {
                publish();
            }
        }
    }

    /** Handles a message from the link. */
    public void onSignal(final PeerSignal signal) {
        if (signal instanceof PeerSignal.PulseReceived received) {
            pulses.onPulse(received.pulse(), time.nowNs(), sends);
        } else if (signal instanceof PeerSignal.LifeEnded ended) {
            pulses.onEnded(ended.life());
        }
    }

    /** Handles a message from the node. */
    public void onCommand(final LeaseCommand command) {
        if (command instanceof LeaseCommand.SettingsChanged changed) {
            announcement = changed.announcement().or(() -> announcement);
            lease.onSettings(changed.settings(), time.nowNs());
        } else if (command instanceof LeaseCommand.ClientLeaseStored) {
            lease.onClientLeaseStored();
        } else {
            lease.onStored();
        }
    }

    /** GATHER was entered. */
    public void onSuspended() {
        if (lease.isWatching()) {
            detector.onSuspended(time.nowNs());
        }
        lease.onSuspended();
    }

    /** These nodes did not come along when the ring changed. */
    public void onLeft(final NodeSet left) {
        lease.onLeft(left, time.nowNs());
    }

    /** A ring is installed. Returns whether holders of locks may continue on it. */
    public boolean onInstalled(final RegularConfiguration ring) {
        final boolean mayContinue = lease.onInstalled(ring, time.nowNs());
        detector.onInstalled(ring, time.nowNs());
        log.ringInstalled();
        publishMembers(ring.members());
        publish();
        return mayContinue;
    }

    /** Until the ring is synchronised, the processes that are new on it count as the youngest. */
    private void publishMembers(final NodeSet nodes) {
        final Set<MemberStart> present = new LinkedHashSet<>();
        for (final NodeId node : nodes) {
            final boolean isSelf = node.equals(lease.settings().self());
            present.add(new MemberStart(
                    node, isSelf ? environment.life() : environment.lifeOf().applyAsLong(node)));
        }
        term.publishMembers(Stream.concat(term.members().stream().filter(present::contains), present.stream())
                .distinct()
                .toList());
    }

    /** The vote count has its contribution, which {@link #advance} passes on when no promise stands against it. */
    public void contribute(final byte[] contribution) {
        lease.onVotes(contribution);
    }

    /** All members have contributed. Returns what they have said about votes. */
    public SortedMap<NodeId, byte[]> onSynchronised(final SortedMap<NodeId, byte[]> contributions) {
        final SortedMap<NodeId, byte[]> votes = lease.onSynchronised(contributions, time.nowNs());
        publish();
        term.publishAbsentInformed(lease.absentInformedNs());
        term.publishMembers(term.members().stream()
                .sorted(Comparator.comparing((MemberStart member) -> lease.seniorityOf(member.node()))
                        .thenComparing(MemberStart::node))
                .toList());
        if (contributions.size() > 1) {
            log.silence(lease.settings().silenceNs(), silenceNs());
        }
        return votes;
    }

    /** Subscribers are about to receive this status of the vote count. Returns whether its ring is primary. */
    public boolean onStatus(final QuorumStatus status, final RingTally count) {
        final long nowNs = time.nowNs();
        final PrimaryRule bySettings = LeaseStart.ruleOf(
                count.countedBy(), term.isFenced(), status.device().votes());
        final PrimaryRule rule = new PrimaryRule(
                bySettings.votes(),
                bySettings.tieBreaker(),
                count.hasForgettableVotes() && !term.isFenced() ? PrimaryRule.Trust.NOTHING : bySettings.trust(),
                count.awaited());
        final boolean isMajorityEnough = isMajorityEnough(count);
        final boolean isPrimary = lease.onStatus(status, rule, isMajorityEnough, nowNs);
        if (count.countedBy().hasProvider()) {
            environment.calendar().onRoster(status.verdict().isQuorate() && count.isRosterChanging());
            if (status.verdict().isQuorate()) {
                environment
                        .calendar()
                        .onRosterNumber(status.ringId(), status.roster().number());
            }
            environment
                    .calendar()
                    .onVerdict(
                            status.ringId(),
                            status.members(),
                            status.verdict(),
                            rule.isMajority(status.members()),
                            isPrimary);
        }
        publish();
        if (status.verdict().state() != QuorumVerdict.State.PENDING) {
            log.awaiting(rule, status.verdict().isQuorate(), nowNs);
        }
        if (isPrimary && term.value().isInForce()) {
            log.begun(
                    term.value()
                            .basis()
                            .takeover()
                            .map(each -> Math.max(each.atNs(), nowNs) - nowNs)
                            .orElse(0L),
                    lease.settings(),
                    lease.isWatching() && count.settledCount().isPresent() && !isMajorityEnough);
        }
        return isPrimary;
    }

    /** The vote count has handled messages, perhaps without telling anybody. */
    public void onCounted(final RingTally count) {
        if (!isMajorityEnough(count)) {
            lease.onVotesInDoubt();
        }
    }

    private boolean isMajorityEnough(final RingTally count) {
        return !count.countedBy().hasProvider()
                || count.settledCount()
                        .filter(votesNow -> LeaseStart.needsMajority(count.countedBy(), term.isFenced(), votesNow))
                        .isPresent();
    }

    /** The node leaves or has failed, which frees the others from their promises. */
    public void end() {
        lease.end();
        publish();
    }

    /** For how long no other part can be primary without this node, unless the lease is renewed. */
    public Duration remaining() {
        return Duration.ofNanos(term.value().protectionNsAt(time.nowNs()));
    }

    /** Does what is due; called after each input. Returns when to call it again. */
    public long advance(final ActorRef<BarrierCommand> barrier) {
        final long nowNs = time.nowNs();
        lease.advance(nowNs, effects);
        publish();
        effects.drainTo(this::apply, barrier);
        final long pulseNs = pulses.onTime(nowNs, sends, verdicts);
        sends.drainTo(send ->
                send.targets().forEach(target -> environment.pulses().accept(target, send.pulse())));
        verdicts.drainTo(this::apply);
        final long leaseNs = lease.checkLapse(nowNs, effects);
        effects.drainTo(this::apply, barrier);
        tellMembership();
        return Math.min(Math.min(pulseNs, leaseNs), log.onTime(nowNs));
    }

    private void tellMembership() {
        final MembershipActor.LeaseNews news = new MembershipActor.LeaseNews(
                lease.toleratedSilenceNs(),
                lease.isWaitingForDisk(),
                term.value().basis().rule());
        if (!news.equals(told)) {
            environment.membership().tell(news);
        }
        // Also if the two are equal, so that the next comparison meets the same rule and need not compare its votes.
        told = news;
    }

    private void publish() {
        term.publish(lease.value());
    }

    private void apply(final LeaseEffect effect, final ActorRef<BarrierCommand> barrier) {
        if (effect instanceof LeaseEffect.Store store) {
            environment.store().store(store.promiseNs(), () -> self.tell(new LeaseCommand.Stored()));
        } else if (effect instanceof LeaseEffect.StoreClientLease store) {
            environment
                    .store()
                    .forClients()
                    .store(store.leaseNs(), () -> self.tell(new LeaseCommand.ClientLeaseStored()));
        } else if (effect instanceof LeaseEffect.AnnounceTimers) {
            announcement.ifPresent(barrier::tell);
            announcement = Optional.empty();
        } else if (effect instanceof LeaseEffect.Contribute own) {
            barrier.tell(new BarrierCommand.Contribute(own.ringId(), ServiceId.VOTEQUORUM, own.contribution()));
        } else if (effect instanceof LeaseEffect.Regroup regroup) {
            if (regroup.hasRunOut() && lease.isWatching()) {
                log.runOut(silenceNs());
            }
            environment.membership().tell(new MembershipActor.LeaseEnded(regroup.ringId(), regroup.hasRunOut()));
        }
    }

    private void apply(final SilenceEffect effect) {
        if (effect instanceof SilenceEffect.Exclude exclude) {
            log.excluded(exclude, silenceNs());
            environment
                    .membership()
                    .tell(
                            switch (exclude.cause()) {
                                case SILENT -> new MembershipActor.NodesSilent(exclude.nodes());
                                case BROKEN_LINK -> new MembershipActor.LinkBroken(exclude.nodes());
                                case STALLING -> new MembershipActor.NodesStall(exclude.nodes());
                            });
        } else if (effect instanceof SilenceEffect.Absent absent) {
            environment.membership().tell(new MembershipActor.AbsentNodes(absent.findings()));
        }
    }

    private long silenceNs() {
        return term.value().basis().silenceNs();
    }
}
