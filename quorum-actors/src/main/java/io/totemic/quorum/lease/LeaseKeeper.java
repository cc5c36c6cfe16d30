/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.MembershipActor;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingTime;
import io.totemic.quorum.core.LeaseStart;
import io.totemic.quorum.core.RingContinuity;
import io.totemic.quorum.core.RingTally;
import io.totemic.quorum.lease.core.LeaseSettings;
import io.totemic.quorum.lease.core.LongestPromise;
import io.totemic.quorum.lease.core.PrimaryRing;
import io.totemic.quorum.lease.core.PulseEffect;
import io.totemic.quorum.lease.core.Pulses;
import io.totemic.quorum.lease.core.Terms;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.link.PeerSignal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;

/**
 * Keeps the quorum lease of one node, and its promises to others. It is a part of the votequorum actor, because the
 * lease must change before anybody hears of a quorum decision. Its core is {@link Pulses}.
 */
public final class LeaseKeeper {

    private static final Logger QUORUM = NodeLoggers.get("totemic.QUORUM");

    private final LeaseEnvironment environment;
    private final LeaseTerm term;
    private final RingTime time;
    private final ActorRef<LeaseCommand> self;
    private final Pulses pulses;
    private final LongestPromise longest;
    private final LeaseStart start = new LeaseStart();
    private final RingContinuity continuity = new RingContinuity();
    private final Effects<PulseEffect> effects = new Effects<>();
    private final TreeMap<NodeId, Terms> terms = new TreeMap<>();
    private LeaseSettings settings;
    private Optional<BarrierCommand> announcement = Optional.empty();
    private RingId ringId;
    private Optional<byte[]> votes = Optional.empty();
    private long synchronisedNs;
    private long takeoverNs = LeaseTerm.PAST_NS;
    private boolean hasEnded;
    private boolean wasFragile;
    private boolean wasWaitLong;
    private NodeSet loggedExclusions = NodeSet.EMPTY;
    private long loggedSilenceNs = -1;

    /** The keeper of a node that starts. */
    public LeaseKeeper(final LeaseEnvironment environment, final RingTime time, final ActorRef<LeaseCommand> self) {
        this.environment = environment;
        this.time = time;
        this.self = self;
        term = environment.term();
        settings = environment.settings();
        final long storedNs = environment.store().load();
        longest = new LongestPromise(storedNs, settings.consensusNs(), time.nowNs());
        // The file may have been lost, or a build without it may have run in between.
        final long forgottenNs = Math.max(storedNs, settings.consensusNs());
        pulses = new Pulses(settings, environment.life(), environment.lifeOf(), time.nowNs() + forgottenNs);
    }

    /** Handles a message from the link. */
    public void onSignal(final PeerSignal signal) {
        if (signal instanceof PeerSignal.PulseReceived received) {
            pulses.onPulse(received.pulse(), time.nowNs(), effects);
        } else if (signal instanceof PeerSignal.LifeEnded ended) {
            pulses.onEnded(ended.life());
        }
    }

    /** Handles a message from the node. */
    public void onCommand(final LeaseCommand command) {
        if (command instanceof LeaseCommand.SettingsChanged changed) {
            settings = changed.settings();
            announcement = changed.announcement().or(() -> announcement);
            longest.onConsensus(settings.consensusNs(), time.nowNs());
        } else if (command instanceof LeaseCommand.Readmit) {
            pulses.onReadmit(time.nowNs());
        } else {
            longest.onWritten();
        }
    }

    /** GATHER was entered. */
    public void onSuspended() {
        pulses.onSuspended();
        votes = Optional.empty();
    }

    /** These nodes did not come along when the ring changed. */
    public void onLeft(final NodeSet left) {
        continuity.onLeft(left);
        start.onLeft(left, time.nowNs());
    }

    /** A ring is installed. Returns whether holders of locks may continue on it. */
    public boolean onInstalled(final RegularConfiguration ring) {
        final boolean hadLease = !remaining().isZero();
        ringId = ring.ringId();
        votes = Optional.empty();
        loggedExclusions = NodeSet.EMPTY;
        noteTokens();
        final NodeSet restarted = pulses.onInstalled(ring, term.lastTokenNs(), time.nowNs());
        term.renewUntil(pulses.leaseUntilNs());
        term.installed(ringId);
        // A process that was away may bring a state in which the holders here have lost. A new process has none.
        final boolean haveStayed =
                continuity.haveStayed(pulses.hasPromisedLease() ? ring.joined().minus(restarted) : ring.joined());
        if (hadLease && !haveStayed) {
            takeoverNs = Math.max(takeoverNs, time.nowNs() + pulses.marginNs());
        }
        return haveStayed && !remaining().isZero();
    }

    /** The vote count has its contribution, which {@link #advance} passes on when no promise stands against it. */
    public void contribute(final byte[] contribution) {
        votes = Optional.of(contribution);
    }

    /** All members have contributed. Returns what they have said about votes. */
    public SortedMap<NodeId, byte[]> onSynchronised(final SortedMap<NodeId, byte[]> contributions) {
        final TreeMap<NodeId, byte[]> said = new TreeMap<>(contributions);
        terms.clear();
        if (pulses.hasPromises()) {
            contributions.forEach((member, bytes) -> Terms.of(bytes).ifPresent(read -> terms.put(member, read)));
            said.replaceAll((member, bytes) -> Terms.votesOf(bytes));
        }
        synchronisedNs = time.nowNs();
        term.synchronised(ringId);
        pulses.onSynchronised(terms, synchronisedNs);
        term.silenceNs(pulses.silenceNs());
        if (contributions.size() > 1) {
            logSilence();
        }
        return said;
    }

    /** Subscribers are about to receive this status of the vote count. Returns whether its ring is primary. */
    public boolean onStatus(final QuorumStatus status, final RingTally count) {
        final PrimaryRule rule = LeaseStart.ruleOf(
                count.countedBy(), term.isFenced(), status.device().votes());
        final boolean isPrimary = rule.isPrimary(status.members(), status.verdict());
        term.countedBy(rule);
        if (status.verdict().state() == QuorumVerdict.State.PENDING) {
            term.quorate(pulses.hasPromisedLease());
            return false;
        }
        continuity.onVerdict();
        if (isPrimary && !hasEnded && status.ringId() != null) {
            begin(status, rule, count);
        } else {
            drop();
        }
        return isPrimary;
    }

    private void begin(final QuorumStatus status, final PrimaryRule rule, final RingTally count) {
        final long nowNs = time.nowNs();
        final long startNs = start.onPrimary(status, rule, endsNs(status.members(), Terms::forgottenNs), nowNs);
        terms.values().forEach(each -> takeoverNs = Math.max(takeoverNs, synchronisedNs + each.takeoverNs()));
        // This ring takes the locks from absent nodes. If they return, their holders still need their time.
        takeoverNs =
                Math.max(takeoverNs, start.promisesKnownNs(rule, endsNs(status.members(), Terms::forgottenHoldersNs)));
        warnOfLongWait(nowNs);
        final LeaseTerm.Takeover takeover =
                new LeaseTerm.Takeover(takeoverNs, pulses.isWatching() ? pulses.silenceNs() + pulses.marginNs() : 0);
        term.primary(ringId, startNs, pulses.hasPromises() ? Optional.of(takeover) : Optional.empty());
        pulses.onPrimary(
                new PrimaryRing(ringId, status.members(), rule, pulses.hasPromises(), isMajorityEnough(count)), nowNs);
        term.countTokens(!pulses.isWatching());
        term.renewUntil(pulses.leaseUntilNs());
        term.quorate(true);
        final boolean isFragile = pulses.isWatching() && count.settledCount().isPresent() && !isMajorityEnough(count);
        if (isFragile && !wasFragile) {
            QUORUM.warn("With these votes and quorum options the lease needs all members: if one is silent for"
                    + " totemic.silence, the holders of locks on all are suspended");
        }
        wasFragile = isFragile;
    }

    private void warnOfLongWait(final long nowNs) {
        final boolean isLong = takeoverNs > nowNs + 2 * (settings.tokenNs() + settings.marginNs());
        if (isLong && !wasWaitLong) {
            QUORUM.warn(
                    "Locks wait for {} ms: a member has had longer timeouts, on which an absent node may still rely"
                            + " (file promise_N in its state directory)",
                    millis(takeoverNs - nowNs));
        }
        wasWaitLong = isLong;
    }

    private Map<NodeId, Long> endsNs(final NodeSet members, final ToLongFunction<Terms> restNs) {
        final Map<NodeId, Long> ends = new TreeMap<>();
        for (final NodeId member : members) {
            // Without terms it is not known when a member has started.
            ends.put(
                    member,
                    synchronisedNs
                            + (terms.containsKey(member) ? restNs.applyAsLong(terms.get(member)) : term.termNs()));
        }
        return ends;
    }

    /** The vote count has handled messages, perhaps without telling anybody. */
    public void onCounted(final RingTally count) {
        if (!isMajorityEnough(count)) {
            pulses.onVotesInDoubt();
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
        hasEnded = true;
        drop();
    }

    private void drop() {
        term.quorate(false);
        pulses.onNotPrimary();
        term.countTokens(false);
        term.renewUntil(LeaseTerm.PAST_NS);
    }

    /** For how long no other part can be primary without this node, unless the lease is renewed. */
    public Duration remaining() {
        return term.remainingAfterRing();
    }

    /** Does what is due; called after each input. Returns when to call it again. */
    public long advance(final ActorRef<BarrierCommand> barrier) {
        final long nowNs = time.nowNs();
        if (nowNs >= longest.writeAtNs()) {
            environment.store().store(longest.beginWrite(), () -> self.tell(new LeaseCommand.Stored()));
        }
        if (longest.isStored()) {
            pulses.onSettings(settings);
            announcement.ifPresent(barrier::tell);
            announcement = Optional.empty();
            if (votes.isPresent() && !pulses.isBound(nowNs)) {
                final Terms own = pulses.onContributing(takeoverNs, nowNs);
                barrier.tell(new BarrierCommand.Contribute(
                        ringId, ServiceId.VOTEQUORUM, pulses.hasPromises() ? own.before(votes.get()) : votes.get()));
                votes = Optional.empty();
            }
        }
        noteTokens();
        final long nextNs = pulses.onTime(nowNs, effects);
        term.renewUntil(pulses.leaseUntilNs());
        effects.drainTo(this::apply);
        return Math.min(nextNs, longest.writeAtNs());
    }

    private void noteTokens() {
        pulses.onTokens(term.tokensUntilNs(), term.termNs());
    }

    private void apply(final PulseEffect effect) {
        final ActorRef<MembershipActor.Command> membership = environment.membership();
        if (effect instanceof PulseEffect.Send send) {
            send.targets().forEach(target -> environment.pulses().accept(target, send.pulse()));
        } else if (effect instanceof PulseEffect.Exclude exclude) {
            log(exclude);
            membership.tell(new MembershipActor.NodesSilent(exclude.nodes()));
        } else if (effect instanceof PulseEffect.KeepOut keepOut) {
            membership.tell(new MembershipActor.KeepOut(keepOut.nodes()));
        } else if (effect instanceof PulseEffect.Banned banned) {
            QUORUM.warn(
                    "Node {} stalls again and again, and stays out of the ring for {} ms",
                    banned.node(),
                    millis(banned.holdNs()));
            environment.probe().quarantined(banned.node(), banned.holdNs());
        } else if (effect instanceof PulseEffect.Regroup regroup) {
            if (pulses.isWatching() && pulses.leaseUntilNs() <= time.nowNs()) {
                QUORUM.warn(
                        "The quorum lease has run out: this node stood still, or too few nodes answer"
                                + " (totemic.silence is {} ms)",
                        millis(pulses.silenceNs()));
            }
            membership.tell(new MembershipActor.LeaseEnded(regroup.ringId()));
        }
    }

    private void log(final PulseEffect.Exclude exclude) {
        for (final NodeId node : exclude.nodes().minus(loggedExclusions)) {
            final String cause =
                    switch (exclude.cause()) {
                        case SILENT -> "it does not answer";
                        case BROKEN_LINK -> "it and another member do not reach each other";
                        case STALLING -> "it stalls again and again";
                    };
            QUORUM.warn("Node {} is excluded: {} (totemic.silence is {} ms)", node, cause, millis(pulses.silenceNs()));
        }
        loggedExclusions = loggedExclusions.plus(exclude.nodes());
    }

    private void logSilence() {
        if (settings.silenceNs() == 0) {
            loggedSilenceNs = -1;
        } else if (pulses.silenceNs() != loggedSilenceNs) {
            loggedSilenceNs = pulses.silenceNs();
            if (pulses.isWatching()) {
                QUORUM.info("Nodes are excluded after {} ms of silence", millis(loggedSilenceNs));
            } else {
                QUORUM.warn("totemic.silence is not in force: a member has not set it, has shorter timeouts, or"
                        + " runs a build without it");
            }
        }
    }

    private static long millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
