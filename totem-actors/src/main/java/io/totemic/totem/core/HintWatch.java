/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.TokenHint;

/** Decides by the {@link TokenHint}s of the last sender whether it keeps a token on which it has nothing to send. */
final class HintWatch {

    /** The token waits for a writer with this score: a prompt message adds one, and a late one takes one off. */
    static final int PROMPT_SCORE = 3;

    private static final int SCORE_MAX = 2 * PROMPT_SCORE;

    private TokenHint hint = TokenHint.NONE;
    private boolean isSafe = true;
    private long safeSinceNs;
    private int score;

    /** This node has numbered frames; {@code isAlone} if the frame before them is its own too. */
    void onSent(final TokenHint sent, final boolean isAlone) {
        // Earlier frames that are not safe yet would wait with these.
        hint = isSafe || hint == sent ? sent : TokenHint.NONE;
        isSafe = false;
        if (!isAlone) {
            score = 0;
        }
    }

    /** A message was put into the empty send queue. */
    void onSubmit(final long nowNs) {
        final boolean isPrompt = !isSafe || nowNs - safeSinceNs <= LoneSenderWatch.LONGEST_NS;
        score = isPrompt ? Math.min(SCORE_MAX, score + 1) : Math.max(0, score - 1);
    }

    /** The token shows that all members have all frames. Returns whether to keep it. */
    boolean onAllReceived(final long nowNs) {
        final boolean isNews = !isSafe;
        if (isNews) {
            isSafe = true;
            safeSinceNs = nowNs;
        }
        return isNews && hint == TokenHint.SENDER_CONTINUES && score >= PROMPT_SCORE;
    }
}
