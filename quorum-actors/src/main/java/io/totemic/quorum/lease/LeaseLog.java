/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.quorum.lease.core.LeaseSettings;
import io.totemic.quorum.silence.core.SilenceEffect;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Writes the log lines of the lease and of the failure detector, each only when it is news. */
final class LeaseLog {

    private static final Logger QUORUM = NodeLoggers.get("totemic.QUORUM");

    /** The nodes of a new cluster usually start within this time, which is then no reason to warn. */
    private static final long FIRST_START_NS = TimeUnit.SECONDS.toNanos(5);

    private PrimaryRule awaiting = PrimaryRule.QUORATE;
    private long warnAtNs = Deadlines.NONE;
    private boolean wasFragile;
    private boolean wasWaitLong;
    private NodeSet loggedExclusions = NodeSet.EMPTY;
    private long loggedSilenceNs = -1;

    void ringInstalled() {
        loggedExclusions = NodeSet.EMPTY;
    }

    /** Votes were counted, and this rule says whether a new cluster still awaits nodes. */
    void awaiting(final PrimaryRule rule, final boolean isQuorate, final long nowNs) {
        final PrimaryRule now = isQuorate ? rule : PrimaryRule.QUORATE;
        if (!now.awaited().equals(awaiting.awaited())) {
            awaiting = now;
            warnAtNs = now.awaited().isEmpty() ? Deadlines.NONE : nowNs + FIRST_START_NS;
        }
    }

    /** Returns when to call this again. */
    long onTime(final long nowNs) {
        if (nowNs >= warnAtNs) {
            warnAtNs = Deadlines.NONE;
            QUORUM.warn("No lease, lock or singleton of Totemic is granted: {}", awaiting.refusal());
        }
        return warnAtNs;
    }

    /** This node wants {@code wantedNs}, and its ring has agreed on {@code silenceNs}. */
    void silence(final long wantedNs, final long silenceNs) {
        if (wantedNs == 0) {
            loggedSilenceNs = -1;
        } else if (silenceNs != loggedSilenceNs) {
            loggedSilenceNs = silenceNs;
            if (silenceNs > 0) {
                QUORUM.atLevel(NodeLoggers.routine())
                        .log("Nodes are excluded after {} ms of silence", millis(silenceNs));
            } else {
                QUORUM.warn("totemic.silence is not in force: a member has not set it, or has shorter timeouts");
            }
        }
    }

    /** A lease has begun, and locks wait for this long. It is fragile if it needs every member. */
    void begun(final long waitNs, final LeaseSettings settings, final boolean isFragile) {
        final boolean isLong = waitNs > 2 * (settings.tokenNs() + settings.marginNs());
        if (isLong && !wasWaitLong) {
            QUORUM.warn(
                    "Locks wait for {} ms: a member has had longer timeouts, on which an absent node may still rely"
                            + " (file promise_N in its state directory)",
                    millis(waitNs));
        }
        wasWaitLong = isLong;
        if (isFragile && !wasFragile) {
            QUORUM.warn("With these votes and quorum options the lease needs all members: if one is silent for"
                    + " totemic.silence, the holders of locks on all are suspended");
        }
        wasFragile = isFragile;
    }

    void runOut(final long silenceNs) {
        QUORUM.warn(
                "The quorum lease has run out: this node stood still, or too few nodes answer"
                        + " (totemic.silence is {} ms)",
                millis(silenceNs));
    }

    void excluded(final SilenceEffect.Exclude exclude, final long silenceNs) {
        if (exclude.cause() == SilenceEffect.Cause.STALLING) {
            // Such a node may be needed, so the membership protocol logs it if it excludes the node.
            return;
        }
        final String cause = exclude.cause() == SilenceEffect.Cause.SILENT
                ? "it does not answer"
                : "it and another member do not reach each other";
        for (final NodeId node : exclude.nodes().minus(loggedExclusions)) {
            QUORUM.warn("Node {} is excluded: {} (totemic.silence is {} ms)", node, cause, millis(silenceNs));
        }
        loggedExclusions = loggedExclusions.plus(exclude.nodes());
    }

    private static long millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
