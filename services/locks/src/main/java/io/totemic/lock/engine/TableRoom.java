/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.memory.StateBudget;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether a request for a lock fits into the budget. One that does not is never sent, so the replicas have
 * nothing to agree on. Releases are always sent. Part of the actor of a table.
 */
final class TableRoom implements AutoCloseable {
    /** What becomes of a request. */
    enum Verdict {
        SEND,
        /** Too many requests are under way, which the budget does not count yet. */
        POSTPONE,
        REFUSE
    }

    private static final String TABLE_IS_FULL = "the table has reached its maximum size";

    private final StateBudget budget;
    private final String group;

    private final Map<Long, Long> underWay = new HashMap<>();

    private String refusal = TABLE_IS_FULL;

    TableRoom(final StateBudget budget, final String group) {
        this.budget = budget;
        this.group = group;
    }

    /** A request that is sent must be passed to {@link #onAnswered}. */
    Verdict admit(final long number, final String key) {
        final long bytes = TableState.heapBytesOfRequest(key);
        if (!budget.hasRoomForLocks(bytes)) {
            refusal = budget.onBudgetFull(group);
            return Verdict.REFUSE;
        }
        if (!underWay.isEmpty() && !budget.hasRoomBesideRequests(bytes)) {
            return Verdict.POSTPONE;
        }
        underWay.merge(number, bytes, Long::sum);
        budget.onRequests(bytes);
        return Verdict.SEND;
    }

    /** The outcome is null if the request may not have been executed. */
    void onAnswered(final long number, final Outcome outcome) {
        final Long bytes = underWay.remove(number);
        if (bytes == null) {
            return;
        }
        budget.onRequests(-bytes);
        if (outcome == Outcome.FULL) {
            refusal = TABLE_IS_FULL;
            budget.onStateFull(group, refusal);
        }
    }

    /** Why the last request was refused. */
    String refusal() {
        return refusal;
    }

    @Override
    public void close() {
        underWay.values().forEach(bytes -> budget.onRequests(-bytes));
        underWay.clear();
    }
}
