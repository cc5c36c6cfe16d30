/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.protocol.NodeId;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;

/**
 * Measures the time between two tokens that the node sends, which is one rotation. That costs one reading of the clock
 * for each token. Called only on the ring loop.
 */
public final class RotationLinks extends PassingLinks {

    private Histogram histogram;
    private long lastTokenNs;

    /** Passes everything on to {@code links}. */
    public RotationLinks(final Links links) {
        super(links);
    }

    /** Measures from now on. */
    public void begin() {
        histogram = Histograms.create();
        lastTokenNs = 0;
    }

    /** What was measured since, in ns. */
    public Histogram end() {
        final Histogram measured = histogram;
        histogram = null;
        return measured;
    }

    @Override
    public boolean sendToken(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        if (histogram != null) {
            final long nowNs = System.nanoTime();
            if (lastTokenNs != 0) {
                Histograms.record(histogram, nowNs - lastTokenNs);
            }
            lastTokenNs = nowNs;
        }
        return super.sendToken(peer, buffer, offset, length);
    }
}
