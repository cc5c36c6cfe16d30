/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

/**
 * The quorum lease of the node, as far as its answers tell.
 *
 * <p>A lease is counted from the moment of the question, so it ends here no later than at the node. All other times are
 * tenths of the longest lease since quorum was gained, or the term has shrunk. On an idle ring the rest of the lease
 * varies between six and eight tenths of the token timeout, so a warning at three tenths never comes while tokens
 * arrive.
 */
final class LeaseWatch {

    /** Time between two questions before the first lease is known. */
    static final long FIRST_QUESTIONS_NS = 100_000_000;

    private static final int QUESTION_TENTHS = 1;
    private static final int WARNING_TENTHS = 3;
    private static final int KILL_TENTHS = 1;

    private long tenthNs;
    private long untilNs;
    private long latestEndNs;
    private long askAtNs;
    private boolean isAsked;
    private boolean isHeld;
    private String reason;

    /** Whether the node is to be asked now. */
    boolean isQuestionDue(final long nowNs) {
        return !isAsked && nowNs >= askAtNs;
    }

    void onAsked() {
        isAsked = true;
    }

    void onAnswer(final QuorumAnswer answer, final long askedNs, final long nowNs) {
        isAsked = false;
        switch (answer.state()) {
            case HELD -> {
                // The term has shrunk if the lease was cut short, or is too short although it was renewed.
                final boolean isShorter = nowNs + answer.leaseNs() < untilNs - tenthNs
                        || (askedNs + answer.leaseNs() > latestEndNs
                                && answer.leaseNs() <= (WARNING_TENTHS + QUESTION_TENTHS) * tenthNs);
                tenthNs = Math.max(isHeld && !isShorter ? tenthNs : 0, answer.leaseNs() / 10);
                latestEndNs = nowNs + answer.leaseNs();
                untilNs = askedNs + answer.leaseNs();
                isHeld = true;
                reason = null;
            }
            case UNKNOWN -> reason = answer.reason();
            case LOST -> {
                isHeld = false;
                reason = answer.reason();
            }
        }
        askAtNs = nowNs + (tenthNs == 0 ? FIRST_QUESTIONS_NS : QUESTION_TENTHS * tenthNs);
    }

    /** Whether the command may run. */
    boolean allowsRun(final long nowNs) {
        return nowNs < warnAtNs();
    }

    /** When the command must be told to stop, unless the lease is renewed. */
    long warnAtNs() {
        return isHeld ? untilNs - WARNING_TENTHS * tenthNs : Long.MIN_VALUE;
    }

    /** When the command must be killed, unless the lease is renewed. Quorum that was lost does not change this. */
    long killAtNs() {
        return untilNs - KILL_TENTHS * tenthNs;
    }

    /** When {@link #isQuestionDue} becomes true. */
    long askAtNs() {
        return isAsked ? Supervision.NEVER_NS : askAtNs;
    }

    /** Why the last answer was no lease; null if it was one, or if there is no answer yet. */
    String reason() {
        return reason;
    }
}
