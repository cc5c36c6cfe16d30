/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.budget.Fill;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeSet;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides whether the memory of a keeper's node allows one more state. Part of the actor. */
final class Room {

    /** Many states with shorter files can be read together without a risk to the heap. */
    private static final long SHORT_FILE_BYTES = 1024 * 1024;

    /** A state needs more heap than its snapshot has bytes. */
    private static final int HEAP_BYTES_PER_FILE_BYTE = 2;

    private final NodeServices services;
    private final Desk desk;
    private final Map<String, Long> fileBytes = new TreeMap<>();

    /** The last state that was opened although its size was not known; null if there was none. */
    private String unmeasured;

    Room(final NodeServices services, final Desk desk) {
        this.services = services;
        this.desk = desk;
    }

    private boolean isBesideApplication() {
        return services.registry().keeping().host() == Keeping.Host.APPLICATION;
    }

    /** The files had these lengths when the keeper started. */
    void onListed(final Map<String, Long> lengths) {
        fileBytes.putAll(lengths);
    }

    /** Why it is too early to decide about this state; empty if it is not. */
    Optional<String> delayOf(final String group, final NodeSet othersWithBudget) {
        if (!services.budget().hasHeard(othersWithBudget)) {
            return Optional.of("the keeper is waiting for the other nodes to tell its size");
        }
        final Desk.Kept loading = unmeasured == null ? null : desk.open().get(unmeasured);
        return uncountedBytesOf(group) > 0 && loading != null && !loading.note().isRead()
                ? Optional.of("the keeper is reading the file of another state")
                : Optional.empty();
    }

    /** Why the state must not be opened; empty if it may. */
    Optional<String> refusalOf(final String group, final boolean isOpenElsewhere) {
        final StateBudget budget = services.budget();
        if (!isBesideApplication()) {
            return budget.refusalToHold(group, desk.open().keySet());
        }
        // An application that kept nothing may have left more files than the heap has room for.
        if (!isOpenElsewhere) {
            final long emptyBytes = services.resources().newStates().emptyBytes();
            final long limitBytes = budget.limitBytes();
            if (emptyBytes >= limitBytes + limitBytes / 2) {
                return Optional.of("no node uses it, and the open states take " + Fill.of(emptyBytes, limitBytes)
                        + " without their content: remove those that are not needed with totemic data"
                        + " destroy, or give the nodes a larger heap");
            }
        }
        return budget.refusalOfSpare(group, uncountedBytesOf(group));
    }

    void onOpening(final String group) {
        unmeasured = uncountedBytesOf(group) > 0 ? group : unmeasured;
        fileBytes.remove(group);
    }

    /** An application may have closed a large state before nodes noted sizes. A daemon has always opened its files. */
    private long uncountedBytesOf(final String group) {
        final long length = fileBytes.getOrDefault(group, 0L);
        return isBesideApplication()
                        && length > SHORT_FILE_BYTES
                        && !services.budget().counts(group)
                ? HEAP_BYTES_PER_FILE_BYTE * length
                : 0;
    }
}
