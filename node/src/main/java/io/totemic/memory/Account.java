/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The part of one replica in the budget of its node. Called only by the actor of that replica. */
@InternalApi
public final class Account implements AutoCloseable {
    private final StateBudget budget;
    private final String group;
    private volatile boolean isDurable;
    private final int windowBytes;
    private final Runnable wake;
    private final Shares.Share tail;
    private final Alarm alarm = new Alarm();
    private final AtomicBoolean isTailRequested = new AtomicBoolean();
    private volatile Footprint footprint = Footprint.NONE;
    private volatile boolean isServing;
    private boolean isClosed;

    Account(
            final StateBudget budget,
            final String group,
            final boolean isDurable,
            final int windowBytes,
            final Runnable wake) {
        this.isDurable = isDurable;
        this.budget = budget;
        this.group = group;
        this.windowBytes = windowBytes;
        this.wake = wake;
        tail = budget.tails().open(this::wake);
    }

    String group() {
        return group;
    }

    Footprint footprint() {
        return footprint;
    }

    /** Returns the size before. */
    Footprint replace(final Footprint now) {
        final Footprint before = footprint;
        footprint = now;
        return before;
    }

    boolean isDurable() {
        return isDurable;
    }

    /** Why the heap has no room for the rest of this state, which a file or another node has; empty if it has. */
    public Optional<String> refusalToGrow() {
        return budget.refusalToGrow(this);
    }

    StateUse use(final long refusals) {
        return new StateUse(group, budget.titleOf(group), footprint, refusals);
    }

    void wake() {
        if (!isTailRequested.getAndSet(true)) {
            wake.run();
        }
    }

    /** Whether the budget has asked for {@link #allowTail} since the last call. */
    public boolean takeTailRequest() {
        return isTailRequested.get() && isTailRequested.getAndSet(false);
    }

    /** By how much the replica may lag behind the ring. */
    public int windowBytes() {
        return windowBytes;
    }

    /** The state has this size now. */
    public void update(final Footprint now, final boolean isNowServing) {
        if (isClosed) {
            return;
        }
        final int moreServing = Boolean.compare(isNowServing, isServing);
        if (now.heapBytes() != footprint.heapBytes() || moreServing != 0) {
            isServing = isNowServing;
            budget.onChanged(this, now, moreServing);
        } else {
            footprint = now;
        }
        if (!now.whenFull().dropsOldest() && alarm.isDue(now.bytes(), now.limitBytes())) {
            alarm.onFill(use(0).warning(), use(0).describe()).run();
            budget.onAlarmChanged(group);
        }
    }

    /** The replica of a keeper has learnt whether it stores its state. */
    public void onDurability(final boolean isStored) {
        if (isStored != isDurable && !isClosed) {
            isDurable = isStored;
            budget.onDurability(this);
        }
    }

    /** Whether the disk of this node is nearly full, so that files must not keep much waste. */
    public boolean isDiskShort() {
        return budget.isDiskShort();
    }

    /** The log tail has this length. Returns the length that it may have. */
    public long allowTail(final long tailBytes) {
        if (isClosed) {
            return 0;
        }
        tail.set(tailBytes);
        return tail.mostBytes();
    }

    /** The state is destroyed. */
    public void erase() {
        close(0);
    }

    /** The replica has let go of its state. */
    @Override
    public void close() {
        close(isDurable ? Math.max(footprint.heapBytes(), budget.storedBytesOf(group)) : 0);
    }

    private void close(final long storedBytes) {
        if (!isClosed) {
            isClosed = true;
            tail.set(0);
            budget.onClosed(this, isServing, storedBytes);
        }
    }
}
