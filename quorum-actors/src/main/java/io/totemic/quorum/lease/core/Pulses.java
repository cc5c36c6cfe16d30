/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Capability;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.message.Pulse;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/**
 * The lease protocol of one node: it asks the other members for promises, makes its own, and keeps them by holding back
 * its contribution to a ring.
 *
 * <p>A ring that <em>watches</em> for silence sends pulses all the time, and excludes nodes by them. On any other ring
 * tokens are the promises, and pulses take over only while the token is late.
 *
 * <p>Each input is followed by {@link #onTime}. Not thread-safe. Source: {@code
 * docs/decisions/0075-leases-are-promises.md}, {@code docs/decisions/0076-exclusion-by-silence.md}.
 */
public final class Pulses {

    private static final long WATCH_INTERVAL_MAX_NS = 100_000_000L;

    /** So many questions tell the members of changed timers. */
    private static final int TELLING_PULSES = 3;

    private final long life;
    private final ToLongFunction<NodeId> lifeOf;
    private final long forgottenUntilNs;
    private final Promises promises = new Promises();
    private final Echoes echoes = new Echoes();
    private final Suspicions suspicions;
    private LeaseSettings settings;

    private RegularConfiguration installed;
    private boolean hasContributed;
    private long contributedSilenceNs;
    private long synchronisedSeq;

    /** Whether the installed ring is synchronised, and has not ended. */
    private boolean isOperational;

    private boolean isSuspended;

    /** That of the last synchronised ring; 0 unless it watches. */
    private long silenceNs;

    /** Null if the last quorum decision gave no lease. */
    private PrimaryRing primary;

    private long leaseUntilNs = LeaseTerm.PAST_NS;
    private long firstEchoesDueNs = LeaseTerm.PAST_NS;
    private long tokensUntilNs = LeaseTerm.PAST_NS;
    private long tokenTermNs;
    private int tellingPulses;
    private boolean isAsking;
    private long askNs;
    private boolean hasJustResumed;
    private NodeSet toldSilent = NodeSet.EMPTY;
    private NodeSet keptOut = NodeSet.EMPTY;

    /**
     * The protocol of a node that starts.
     *
     * @param life the epoch of this process
     * @param lifeOf the epoch of the process of another node that was heard last
     * @param forgottenUntilNs when all promises of the previous process have ended
     */
    public Pulses(
            final LeaseSettings settings,
            final long life,
            final ToLongFunction<NodeId> lifeOf,
            final long forgottenUntilNs) {
        this.settings = settings;
        this.life = life;
        this.lifeOf = lifeOf;
        this.forgottenUntilNs = forgottenUntilNs;
        tokenTermNs = settings.tokenNs();
        suspicions = new Suspicions(settings.self());
    }

    /** The timers have changed. */
    public void onSettings(final LeaseSettings changed) {
        tellingPulses = changed.noticeNs() == settings.noticeNs() ? tellingPulses : TELLING_PULSES;
        settings = changed;
    }

    /** Tokens give a lease of this term until this time. */
    public void onTokens(final long untilNs, final long termNs) {
        tokensUntilNs = untilNs;
        tokenTermNs = termNs;
    }

    /** GATHER was entered. */
    public void onSuspended() {
        isSuspended = true;
        isOperational = false;
    }

    /** A ring is installed. Returns its members that have started since they were last on a ring with this node. */
    public NodeSet onInstalled(final RegularConfiguration ring, final long lastTokenNs, final long nowNs) {
        promises.onLastToken(lastTokenNs, settings);
        if (primary != null && primary.ringId().equals(installed.ringId())) {
            echoes.onTokens(primary.members(), tokensUntilNs);
        }
        installed = ring;
        hasContributed = false;
        isSuspended = false;
        isOperational = false;
        final NodeSet restarted = promises.onInstalled(ring.members().minus(settings.self()), lifeOf);
        // Once this ring has a lease, nobody waits for what its members have forgotten.
        echoes.forget(restarted::contains);
        if (hasPromises()) {
            suspicions.onInstalled(ring, lifeOf, nowNs);
        } else {
            silenceNs = 0;
        }
        recount();
        return restarted;
    }

    /** Whether all members of the installed ring make promises. */
    public boolean hasPromises() {
        return installed != null && installed.capabilities().has(Capability.PULSES);
    }

    /** Whether a promise keeps this node from contributing to the installed ring. */
    public boolean isBound(final long nowNs) {
        return settings.makesPromises() && !hasContributed && nowNs < promises.keptNs();
    }

    /**
     * This node contributes to the installed ring, with these terms.
     *
     * @param takeoverNs when holders that earlier rings have lost will have stopped
     */
    public Terms onContributing(final long takeoverNs, final long nowNs) {
        Invariants.check(!isBound(nowNs), "a contribution to ring %s would break a promise", installed.ringId());
        hasContributed = true;
        contributedSilenceNs = settings.silenceNs();
        promises.onContributed(installed.ringId().seq(), nowNs);
        return new Terms(
                settings.silenceNs(),
                settings.patienceNs(),
                settings.noticeNs(),
                Math.max(forgottenUntilNs, nowNs) - nowNs,
                Math.max(forgottenUntilNs + settings.tokenNs(), nowNs) - nowNs,
                Math.max(Math.max(takeoverNs, promises.stoppedNs()), nowNs) - nowNs);
    }

    /** All members have contributed, with these terms. */
    public void onSynchronised(final SortedMap<NodeId, Terms> terms, final long nowNs) {
        synchronisedSeq = installed.ringId().seq();
        isOperational = !isSuspended;
        terms.forEach((member, each) -> promises.onNotice(member, each.noticeNs()));
        final long agreedNs = terms.size() == installed.members().size() ? Terms.silenceOf(terms.values()) : 0;
        isAsking &= agreedNs == silenceNs;
        silenceNs = agreedNs;
        if (isWatching()) {
            promises.onWatched(nowNs + silenceNs + marginNs());
        }
    }

    /** The installed ring is primary. */
    public void onPrimary(final PrimaryRing ring, final long nowNs) {
        final boolean isNew = primary == null || !primary.ringId().equals(ring.ringId());
        primary = ring;
        echoes.forget(node -> !ring.hasPromises() || !ring.members().contains(node));
        if (isWatching()) {
            // Otherwise the longer lease of an earlier ring would look like one that runs out.
            echoes.limit(nowNs + LeaseTerm.reliablePartNs(silenceNs));
        }
        recount();
        if (isNew && isWatching()) {
            askNs = Math.min(askNs, nowNs);

            firstEchoesDueNs = leaseUntilNs > nowNs ? LeaseTerm.PAST_NS : nowNs + LeaseTerm.reliablePartNs(silenceNs);
        }
    }

    /** This node has no lease until a ring is primary. */
    public void onNotPrimary() {
        primary = null;
        echoes.forget(node -> true);
        recount();
    }

    /** The votes are changing, so that it is not known which rings can be primary next. */
    public void onVotesInDoubt() {
        if (primary != null && primary.isMajorityEnough()) {
            primary = primary.needingAll();
            recount();
        }
    }

    /** A pulse has arrived. */
    public void onPulse(final Pulse pulse, final long nowNs, final Effects<PulseEffect> out) {
        if (!settings.makesPromises()) {
            return;
        }
        noteOwnPause(nowNs);
        pulse.endedLives().forEach(ended -> promises.onEnded(ended, true));
        if (pulse.body() instanceof Pulse.Question question) {
            suspicions.onPulse(pulse, false, isWatching(), nowNs);
            if (question.ringSeq() == synchronisedSeq && !isWatching()) {
                promises.onNotice(pulse.sender(), question.termNs() + question.marginNs());
            }
            final boolean isDoomed = isAsking
                    && suspicions.accusations(nowNs).doomed(isWatching()).contains(pulse.sender());
            send(
                    NodeSet.of(pulse.sender()),
                    promises.echo(pulse, question, isDoomed ? 0 : settings.consensusNs(), nowNs),
                    nowNs,
                    out);
        } else if (pulse.body() instanceof Pulse.Echo echo && echo.life() == life) {
            suspicions.onPulse(pulse, true, isWatching(), nowNs);
            if (hasJustResumed && echo.termNs() == 0 && promises.isOfMember(pulse)) {
                // The question has overtaken the answers that the member was missing.
                hasJustResumed = false;
                askNs = nowNs;
            }
            if (hasPromisedLease() && promises.isOfMember(pulse)) {
                echoes.onEcho(pulse.sender(), echo, primary, nowNs);
                recount();
            }
        }
    }

    /** A process has ended or left. */
    public void onEnded(final long ended) {
        promises.onEnded(ended, false);
        suspicions.onEnded(ended);
    }

    /** Absent nodes are needed, even if they stall. */
    public void onReadmit(final long nowNs) {
        suspicions.readmit(nowNs);
    }

    /** Does what is due. Returns when to call this again. */
    public long onTime(final long nowNs, final Effects<PulseEffect> out) {
        noteOwnPause(nowNs);
        suspicions.configure(termNs());
        suspicions.forgetRestarted(lifeOf);
        final boolean isBound = isBound(nowNs);
        // A bound node asks because another member may know that the absent one has ended.
        final boolean mustAsk =
                hasPromises() && (isWatching() || isBound || tellingPulses > 0 || nowNs >= tokenLateNs());
        if (mustAsk && !isAsking) {
            suspicions.begin(nowNs);
            askNs = nowNs;
        }
        isAsking = mustAsk;
        if (isAsking) {
            ask(nowNs, out);
        }
        judge(nowNs, out);
        if (nowNs >= lapseNs() || hasOutdatedSilence()) {
            isOperational = false;
            out.add(new PulseEffect.Regroup(installed.ringId()));
        }
        return Math.min(
                Math.min(lapseNs(), isBound ? promises.keptNs() : Deadlines.NONE),
                isAsking ? Math.min(askNs, suspicions.nextSilenceNs(nowNs)) : tokenLateNs());
    }

    private void ask(final long nowNs, final Effects<PulseEffect> out) {
        final NodeSet silent = suspicions.suspects(nowNs).silent();
        if (nowNs >= askNs || !silent.isSubsetOf(toldSilent)) {
            askNs = nowNs + intervalNs();
            toldSilent = silent;
            tellingPulses = Math.max(0, tellingPulses - 1);
            send(
                    isWatching() ? suspicions.known() : suspicions.known().and(installed.members()),
                    new Pulse.Question(synchronisedSeq, isWatching() ? silenceNs : settings.tokenNs(), marginNs()),
                    nowNs,
                    out);
        }
    }

    private void judge(final long nowNs, final Effects<PulseEffect> out) {
        NodeSet unfit = NodeSet.EMPTY;
        if (isWatching() && primary != null) {
            final Accusations now = suspicions.accusations(nowNs);
            now.verdict(primary.rule(), !suspicions.isReadmitting(nowNs)).ifPresent(out::add);
            unfit = suspicions.keptOut(now, nowNs, out);
            if (isAboutToBePrimary()) {
                // A process that returns before the quorum decision would suspend the holders on all nodes.
                unfit = unfit.plus(suspicions.known().minus(installed.members()));
            }
        }
        if (!unfit.equals(keptOut)) {
            keptOut = unfit;
            out.add(new PulseEffect.KeepOut(unfit));
        }
    }

    private boolean isAboutToBePrimary() {
        return !isSuspended
                && !primary.ringId().equals(installed.ringId())
                && primary.rule().isMajority(installed.members());
    }

    private void send(final NodeSet targets, final Pulse.Body body, final long nowNs, final Effects<PulseEffect> out) {
        final Pulse.Suspects suspects = isAsking ? suspicions.suspects(nowNs) : Pulse.Suspects.NONE;
        out.add(new PulseEffect.Send(
                targets, new Pulse(settings.self(), life, nowNs, body, suspects, promises.endedLives())));
    }

    private void noteOwnPause(final long nowNs) {
        if (isAsking && nowNs - askNs > intervalNs() / 2) {
            suspicions.onOwnPause(nowNs - askNs, nowNs);
            hasJustResumed = true;
            askNs = nowNs;
        }
    }

    private void recount() {
        leaseUntilNs = primary == null ? LeaseTerm.PAST_NS : echoes.leaseUntilNs(settings.self(), primary);
    }

    /** When half of the lease that tokens gave is over. An idle ring holds its token for less. */
    private long tokenLateNs() {
        if (!hasPromises() || !hasPromisedLease() || installed.members().size() == 1) {
            return Deadlines.NONE;
        }
        return Math.max(0, tokensUntilNs) - tokenTermNs / 2;
    }

    /** When subscribers must learn that this node may have been excluded, long before it misses the token. */
    private long lapseNs() {
        if (!isOperational || !hasPromisedLease() || !primary.ringId().equals(installed.ringId())) {
            return Deadlines.NONE;
        }
        if (isWatching()) {
            return Math.max(leaseUntilNs, firstEchoesDueNs);
        }
        if (tokensUntilNs == LeaseTerm.PAST_NS || installed.members().size() == 1) {
            return Deadlines.NONE;
        }
        // The token timeout ends one hold after the lease, unless the last token was late or waited through a pause.
        final boolean areOthersFaster = tokenTermNs < LeaseTerm.reliablePartNs(settings.patienceNs());
        return Math.max(leaseUntilNs, tokensUntilNs) + (areOthersFaster ? 0 : settings.holdNs());
    }

    private boolean hasOutdatedSilence() {
        return isOperational
                && hasPromises()
                && (settings.silenceNs() != contributedSilenceNs || settings.patienceNs() < silenceNs);
    }

    private long termNs() {
        return isWatching() ? silenceNs : tokenTermNs;
    }

    private long intervalNs() {
        return Math.min(termNs() / Suspicions.PULSES_IN_TERM, isWatching() ? WATCH_INTERVAL_MAX_NS : Long.MAX_VALUE);
    }

    /** Whether the lease outlasts its ring. */
    public boolean hasPromisedLease() {
        return primary != null && primary.hasPromises();
    }

    /** Whether nodes are excluded for silence. Tokens give no lease then. */
    public boolean isWatching() {
        return silenceNs > 0;
    }

    /** The silence that the ring tolerates; 0 unless it watches. */
    public long silenceNs() {
        return silenceNs;
    }

    /** How long holders of locks may need to stop after the term. */
    public long marginNs() {
        return isWatching() ? LeaseSettings.SILENCE_MARGIN_NS : settings.marginNs();
    }

    /** When the lease ends, apart from tokens of the installed ring. */
    public long leaseUntilNs() {
        return leaseUntilNs;
    }
}
