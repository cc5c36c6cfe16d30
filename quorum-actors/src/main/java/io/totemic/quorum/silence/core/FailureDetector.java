/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.membership.health.core.PulseFindings;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.message.Pulse;
import java.util.function.ToLongFunction;

/**
 * Tells from pulses what is wrong with members and with absent nodes. The membership protocol decides what follows.
 *
 * <pre>
 * finding       when                                          who must agree     what follows
 * late          no answer for four ninths of the term         nobody             no more promises to it
 * silent        no answer for the term                        a majority         excluded
 * broken link   two members find each other silent            a third member     one of the two is excluded
 * stalling      gaps in its pulses for a fifth of 10 s        a majority         excluded and banned
 * </pre>
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0076-exclusion-by-silence.md}.
 */
public final class FailureDetector {

    /** A term has at least so many pulses. */
    public static final int PULSES_IN_TERM = 9;

    private final ToLongFunction<NodeId> lifeOf;
    private final Suspicions suspicions;
    private NodeSet members = NodeSet.EMPTY;
    private PulseFindings reported = PulseFindings.NONE;

    /** Those that were silent when the last ring ended. An answer comes too late to keep them in the next one. */
    private NodeSet leftOut = NodeSet.EMPTY;

    /**
     * The detector of a node that starts.
     *
     * @param lifeOf the epoch of the process of another node that was heard last
     */
    public FailureDetector(final NodeId self, final ToLongFunction<NodeId> lifeOf) {
        this.lifeOf = lifeOf;
        suspicions = new Suspicions(self);
    }

    /** A ring whose members all understand pulses is installed. */
    public void onInstalled(final RegularConfiguration ring, final long nowNs) {
        members = ring.members();
        leftOut = NodeSet.EMPTY;
        suspicions.onInstalled(ring, lifeOf, nowNs);
    }

    /** A ring that watches for silence has ended. */
    public void onSuspended(final long nowNs) {
        final Accusations now = suspicions.accusations(nowNs);
        leftOut = leftOut.plus(now.own().late().and(now.byAnybody().silent()).and(members));
    }

    /** Sets the time after which a node is silent, and forgets the processes that have been replaced. */
    public void refresh(final long termNs) {
        suspicions.configure(termNs);
        suspicions.forgetRestarted(lifeOf);
    }

    /** This node begins to ask, so no answer is missing yet. */
    public void onAskingBegins(final long nowNs) {
        suspicions.begin(nowNs);
    }

    /** This node itself has stood still for this long, which is not the fault of the others. */
    public void onOwnPause(final long lengthNs, final long nowNs) {
        suspicions.onOwnPause(lengthNs, nowNs);
    }

    /** A question has arrived, or an answer to this process. */
    public void onPulse(final Pulse pulse, final boolean isWatching, final long nowNs) {
        suspicions.onPulse(pulse, pulse.body() instanceof Pulse.Echo, isWatching, nowNs);
    }

    /** A process has ended or left. */
    public void onEnded(final long life) {
        suspicions.onEnded(life);
    }

    /**
     * Reports the members that the ring is better off without, and the condition of the absent nodes.
     *
     * @param rule says which nodes are a majority
     * @param hasLease whether a majority still promises to stay with this node
     * @param isDecisionPending whether the installed ring is about to become primary
     */
    public void judge(
            final PrimaryRule rule,
            final boolean hasLease,
            final boolean isDecisionPending,
            final long nowNs,
            final Effects<SilenceEffect> out) {
        final Accusations now = suspicions.accusations(nowNs);
        // Without a lease, this node may be judging the members of a ring that the others have left long ago.
        now.verdict(rule)
                .filter(verdict -> hasLease || verdict.cause() == SilenceEffect.Cause.SILENT)
                .ifPresent(out::add);
        final NodeSet absent = known().minus(members);
        // A process that returns before the quorum decision would suspend the holders on all nodes.
        final NodeSet unready =
                isDecisionPending ? absent : absent.and(now.byAnybody().late());
        report(new PulseFindings(absent, unready, absent.and(now.byAnybody().stalling())), out);
    }

    /** Finds fault with nobody, because the ring does not watch for silence or is not primary. */
    public void abstain(final Effects<SilenceEffect> out) {
        report(PulseFindings.NONE, out);
    }

    private void report(final PulseFindings findings, final Effects<SilenceEffect> out) {
        if (!findings.equals(reported)) {
            reported = findings;
            out.add(new SilenceEffect.Absent(findings));
        }
    }

    /** Whether the node is about to be excluded, so that the next ring would have to wait for a promise to it. */
    public boolean isAboutToBeExcluded(final NodeId node, final boolean isWatching, final long nowNs) {
        return (isWatching && leftOut.contains(node))
                || suspicions.accusations(nowNs).aboutToBeExcluded(isWatching).contains(node);
    }

    /** Whom this node suspects. */
    public Pulse.Suspects suspects(final long nowNs) {
        return suspicions.suspects(nowNs);
    }

    /** The nodes whose current process has been on a ring with this one. */
    public NodeSet known() {
        return suspicions.known();
    }

    /** When the next node becomes silent unless it answers; {@code latestNs} if none does so earlier. */
    public long nextSilenceNs(final long nowNs, final long latestNs) {
        return suspicions.nextSilenceNs(nowNs, latestNs);
    }
}
