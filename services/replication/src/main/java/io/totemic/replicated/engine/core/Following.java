/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * What the replica of a keeper has learnt from the reports of the others. That of an application follows nobody.
 *
 * <p>Source: {@code docs/decisions/0111-keepers.md}, {@code docs/decisions/0156-a-state-belongs-to-the-cluster.md}.
 */
public final class Following {

    /** What a replica that only follows other nodes has concluded from the last round. */
    public enum Verdict {
        NEEDED,
        /** Nobody has ever had the state, and whoever has opened it is gone. */
        ORPHANED,
        /** The applications let the state begin anew with each quorum, which a keeper would keep them from. */
        DISPOSABLE
    }

    private final ReplicaSettings settings;
    private boolean isKeeper;
    private boolean isSpare;

    /** Nobody on this node wants the state, so this replica never decides that a new state is durable. */
    private boolean isUnasked;

    private boolean isDiskWanted;
    private boolean hasSeenRound;
    private boolean hasLeasedReads;
    private boolean hasOnlyKeepers;
    private Verdict verdict = Verdict.NEEDED;

    Following(final ReplicaSettings settings) {
        this.settings = settings;
        isKeeper = settings.isKeeper();
    }

    /** The keeper runs beside an application. It has no clients that could ask for the state. */
    void onSpare() {
        isSpare = true;
        isUnasked = true;
    }

    void onUnasked() {
        isUnasked = true;
    }

    /** Returns whether this replica has been withholding its disk. */
    boolean onAsked() {
        final boolean wasWithholding = isUnasked && !isDiskWanted;
        isUnasked = false;
        verdict = Verdict.NEEDED;
        return wasWithholding;
    }

    /** The application on this node goes on with this replica, and wants the state durable. */
    void onAdopted() {
        isKeeper = false;
        isSpare = false;
        isUnasked = false;
        verdict = Verdict.NEEDED;
    }

    boolean isKeeper() {
        return isKeeper;
    }

    /** All members of a round have reported. Returns whether that round lacks the disk that this replica withheld. */
    boolean onReports(final Agreement agreement) {
        hasSeenRound = true;
        hasLeasedReads = settings.isKeeper() && agreement.hasLeasedReads();
        hasOnlyKeepers = agreement.hasOnlyKeepers();
        if (!isUnasked || isDiskWanted) {
            return false;
        }
        isDiskWanted = agreement.wantsDisks();
        verdict = isDiskWanted ? Verdict.NEEDED : verdictOnStateInMemory(agreement);
        return isDiskWanted && !(agreement.isEnough() && agreement.isDurable());
    }

    private Verdict verdictOnStateInMemory(final Agreement agreement) {
        if (agreement.isOrphan()) {
            return Verdict.ORPHANED;
        }
        return isSpare && agreement.isDisposable() ? Verdict.DISPOSABLE : Verdict.NEEDED;
    }

    Verdict verdict() {
        return verdict;
    }

    boolean hasOnlyKeepers() {
        return hasOnlyKeepers;
    }

    /** A keeper that has just started cannot know whether an absent node serves leased reads. */
    boolean awaitsLeases() {
        return hasSeenRound ? hasLeasedReads : isKeeper && !settings.policy().mayBeLost();
    }

    /** A round without an application would take a disk for the wish to make the state durable. */
    Provenance reported(final Provenance own, final Version version) {
        final boolean wouldMislead = isUnasked && !isDiskWanted && !version.isKnown();
        return wouldMislead && !own.isDurable() ? own.withoutDisk() : own;
    }
}
