/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Deadlines;
import java.util.OptionalLong;

/**
 * Keeps the time on disk for which the next process of this node must assume that this one has made promises. A longer
 * time is written before it is promised, a shorter one when all longer promises have ended.
 */
public final class LongestPromise {

    private long storedNs;
    private long wantedNs;
    private long changedNs;
    private OptionalLong writingNs = OptionalLong.empty();

    /** For a node that starts with this consensus timeout. */
    public LongestPromise(final long storedNs, final long consensusNs, final long nowNs) {
        this.storedNs = storedNs;
        onConsensus(consensusNs, nowNs);
    }

    /** The node has this consensus timeout now. */
    public void onConsensus(final long consensusNs, final long nowNs) {
        changedNs = consensusNs == wantedNs ? changedNs : nowNs;
        wantedNs = consensusNs;
    }

    /** When {@link #beginWrite} is due. */
    public long writeAtNs() {
        if (writingNs.isPresent() || wantedNs == storedNs) {
            return Deadlines.NONE;
        }
        return wantedNs > storedNs ? changedNs : changedNs + storedNs;
    }

    /** Returns what to write. */
    public long beginWrite() {
        writingNs = OptionalLong.of(wantedNs);
        storedNs = Math.min(storedNs, wantedNs);
        return wantedNs;
    }

    /** The write is done. */
    public void onWritten() {
        storedNs = writingNs.orElseThrow();
        writingNs = OptionalLong.empty();
    }

    /** Whether the consensus timeout may be promised. */
    public boolean isStored() {
        return storedNs >= wantedNs;
    }
}
