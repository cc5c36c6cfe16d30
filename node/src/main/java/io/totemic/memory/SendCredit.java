/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.List;

/** What the clients of one state may have under way; see {@link Credits}. Called only by the actor of those clients. */
@InternalApi
public final class SendCredit implements AutoCloseable {
    private final StateBudget budget;

    /** Shared by the node, and its own lock. */
    private final Credits<SendCredit> credits;

    private final Runnable onTurn;
    private boolean isWaiting;

    SendCredit(final StateBudget budget, final Credits<SendCredit> credits, final Runnable onTurn) {
        this.budget = budget;
        this.credits = credits;
        this.onTurn = onTurn;
    }

    /**
     * Whether a command of this size may be sent now. If not, try again after the next answer or when its turn is
     * announced, or {@link #withdraw}.
     */
    public boolean take(final long bytes) {
        synchronized (credits) {
            isWaiting = !credits.take(this, bytes, windowBytes());
        }
        if (isWaiting) {
            // The window may have grown since the line began.
            change(() -> {});
        }
        return !isWaiting;
    }

    /** Commands of this size have been answered. */
    public void giveBack(final long bytes) {
        change(() -> credits.giveBack(this, bytes));
    }

    /** Whether so many bytes under way are a noticeable part of what all states of the node may send. */
    public boolean isMuch(final long bytes) {
        return bytes > budget.sendWindowBytes() / 64;
    }

    /** See {@link Credits#onStuck}. */
    public void onStuck() {
        change(() -> credits.onStuck(this));
    }

    /** No command waits for credit any longer. */
    public void withdraw() {
        if (isWaiting) {
            isWaiting = false;
            change(() -> credits.withdraw(this));
        }
    }

    @Override
    public void close() {
        change(() -> credits.remove(this));
    }

    /** Commands that are stuck may still be applied, so they make way for others only while the budget has room. */
    private long windowBytes() {
        return Math.max(0, budget.sendWindowBytes() - Math.max(0, credits.stuckBytes() - budget.ownFreeBytes()));
    }

    private void change(final Runnable change) {
        final List<SendCredit> next;
        synchronized (credits) {
            change.run();
            next = credits.grant(windowBytes());
        }
        next.forEach(sender -> sender.onTurn.run());
    }
}
