/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.budget.Fill;
import io.totemic.cpg.core.ClosedGroups;
import io.totemic.memory.StateBudget;
import io.totemic.storage.RecordFiles;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides whether a new state may be opened, for the application and for clients alike. A state counts from the call
 * that opens it, because the budget hears of its replica only later. Safe from any thread.
 */
public final class NewStates {

    /** A node names all its groups in one message when a ring forms. The rest is for groups that are no states. */
    private static final int NAMES_MAX_BYTES = ClosedGroups.JOIN_LIST_MAX_BYTES / 8 * 7;

    /** What that message needs for a group with one member, beside its name. */
    private static final int BYTES_BESIDE_NAME = 1 + 2 * Integer.BYTES;

    private final StateBudget budget;
    private final Keeping keeping;
    private final RecordFiles files;
    private final Map<String, Integer> holdsByGroup = new HashMap<>();
    private final AtomicBoolean isListingBegun = new AtomicBoolean();

    /** The names of the state files that the node had when it opened its first state; null until they are known. */
    private volatile Set<String> filesAtStart;

    private long dataBytes;
    private long tableBytes;
    private long nameBytes;

    NewStates(final StateBudget budget, final Keeping keeping, final RecordFiles files) {
        this.budget = budget;
        this.keeping = keeping;
        this.files = files;
    }

    /** Lists the files once. A node without a budget refuses nothing, and so needs no list. */
    public void prepare() {
        if (budget.limitBytes() < StateBudget.UNLIMITED && !isListingBegun.getAndSet(true)) {
            files.names()
                    .whenComplete((names, failure) -> filesAtStart = failure == null ? Set.copyOf(names) : Set.of());
        }
    }

    /**
     * Counts this state until {@link #release}, unless it is new and the budget has no room for it.
     *
     * @return why it is refused; empty if it counts
     */
    public Optional<String> admit(final String group) {
        prepare();
        synchronized (this) {
            final Optional<String> refusal = budget.refusalToOpen(
                            group, holdsData(group), holdsData(group) ? dataBytes : tableBytes, dataBytes + tableBytes)
                    .or(() -> refusalOfName(group))
                    .filter(reason -> !mayExist(group));
            if (refusal.isEmpty() && holdsByGroup.merge(group, 1, Integer::sum) == 1) {
                count(group, 1);
            }
            return refusal;
        }
    }

    /** Undoes one {@link #admit}. */
    public synchronized void release(final String group) {
        if (holdsByGroup.compute(group, (same, holds) -> holds == 1 ? null : holds - 1) == null) {
            count(group, -1);
        }
    }

    /** What the admitted states need without their content. */
    public synchronized long emptyBytes() {
        return dataBytes + tableBytes;
    }

    private Optional<String> refusalOfName(final String group) {
        return nameBytes + nameBytesOf(group) <= NAMES_MAX_BYTES
                ? Optional.empty()
                : Optional.of(
                        "the names of the " + holdsByGroup.size() + " open states take " + Fill.of(NAMES_MAX_BYTES)
                                + ", which is the most: use shorter names, or remove states with totemic data destroy");
    }

    private static int nameBytesOf(final String group) {
        return group.getBytes(StandardCharsets.UTF_8).length + BYTES_BESIDE_NAME;
    }

    private void count(final String group, final int sign) {
        final long bytes = sign * StateBudget.emptyBytesOf(group);
        nameBytes += (long) sign * nameBytesOf(group);
        if (holdsData(group)) {
            dataBytes += bytes;
        } else {
            tableBytes += bytes;
        }
    }

    /** A keeper has a note of what it follows, so a state that another node has admitted is never refused here. */
    public synchronized boolean mayExist(final String group) {
        final Set<String> names = filesAtStart;
        return names == null
                || holdsByGroup.containsKey(group)
                || StateTypes.isDefault(group)
                || keeping.noteOf(group).isPresent()
                || keeping.stored().contains(group)
                || budget.counts(group)
                || names.contains(RecordFiles.nameOf(group));
    }

    private static boolean holdsData(final String group) {
        return StateTypes.of(group).map(StateType::holdsData).orElse(true);
    }
}
