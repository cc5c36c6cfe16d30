/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.totem.RingProbe;
import io.totemic.totem.loop.LoopDuty;
import io.totemic.totem.loop.Pause;

/** What the ring loop runs for a node in each turn: its link, whose failure terminates the node. */
record NodeDuty(LoopDuty link, FailStop failStop, RingProbe probe) implements LoopDuty {

    @Override
    public int drive() {
        return link.drive();
    }

    @Override
    public int pollData(final int limitFrames) {
        return link.pollData(limitFrames);
    }

    @Override
    public int pollTokenAndControl(final int limitFrames) {
        return link.pollTokenAndControl(limitFrames);
    }

    @Override
    public long dataFrames() {
        return link.dataFrames();
    }

    @Override
    public boolean sleep(final long waitNs) {
        return link.sleep(waitNs);
    }

    @Override
    public void wake() {
        link.wake();
    }

    @Override
    public void onPause(final Pause pause) {
        link.onPause(pause);
        probe.paused(pause);
    }

    @Override
    public void onFailure(final Throwable thrown) {
        failStop.fail("ring loop", thrown);
    }
}
