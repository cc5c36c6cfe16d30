/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/** Decides whether a node whose calls have just become safe keeps the token for its next calls. See decision 0081. */
final class HintWatch {

    /** The token waits for a writer with this score: a prompt message adds one, and a late one takes one off. */
    static final int PROMPT_SCORE = 3;

    private static final int SCORE_MAX = 2 * PROMPT_SCORE;

    private boolean isHinted;
    private boolean isSafe = true;
    private long safeSinceNs;
    private int score;

    /** This node has numbered frames; {@code areCalls} if only this node waits for them. */
    void onSent(final boolean areCalls) {
        // Earlier frames that are not safe yet would wait with these.
        isHinted = areCalls && (isSafe || isHinted);
        isSafe = false;
    }

    /** A message was put into the empty send queue. */
    void onSubmit(final long nowNs) {
        final boolean isPrompt = !isSafe || nowNs - safeSinceNs <= LoneSenderWatch.LONGEST_NS;
        score = isPrompt ? Math.min(SCORE_MAX, score + 1) : Math.max(0, score - 1);
    }

    /** The token shows that all members have the frames of this node. Returns whether to keep it. */
    boolean onAllReceived(final long nowNs) {
        final boolean isNews = !isSafe;
        if (isNews) {
            isSafe = true;
            safeSinceNs = nowNs;
        }
        return isNews && isHinted && score >= PROMPT_SCORE;
    }
}
