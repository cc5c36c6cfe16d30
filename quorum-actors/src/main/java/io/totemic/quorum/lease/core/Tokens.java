/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.LeaseTerm;

/** The lease that the tokens of the installed ring give, if they count. */
final class Tokens {

    private long tokenNs;
    private long promisedNs = Long.MAX_VALUE;
    private boolean areCounted;

    /** When the last token but one arrived. Every other member has had the token since. */
    private long sinceNs = LeaseTerm.PAST_NS;

    private long lastNs = LeaseTerm.PAST_NS;
    private long untilNs = LeaseTerm.PAST_NS;

    /** A ring is installed, whose tokens do not count yet. */
    void onInstalled() {
        sinceNs = LeaseTerm.PAST_NS;
        lastNs = LeaseTerm.PAST_NS;
        count(false);
    }

    void onTokens(final long newSinceNs, final long newLastNs) {
        if (newLastNs != lastNs) {
            sinceNs = newSinceNs;
            lastNs = newLastNs;
            count(areCounted);
        }
    }

    /** A shorter promise cuts the lease at once; a longer one takes effect with the next token. */
    void onTimeouts(final long newTokenNs, final long newPromisedNs) {
        if (newPromisedNs < promisedNs && sinceNs != LeaseTerm.PAST_NS) {
            untilNs = Math.min(untilNs, sinceNs + LeaseTerm.reliablePartNs(newPromisedNs));
        }
        tokenNs = newTokenNs;
        promisedNs = newPromisedNs;
    }

    void count(final boolean areNowCounted) {
        areCounted = areNowCounted;
        untilNs = areCounted && sinceNs != LeaseTerm.PAST_NS ? sinceNs + termNs() : LeaseTerm.PAST_NS;
    }

    long termNs() {
        return LeaseTerm.termNs(tokenNs, promisedNs);
    }

    long lastNs() {
        return lastNs;
    }

    long untilNs() {
        return untilNs;
    }
}
