/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.NodeSet;
import io.totemic.replicated.engine.core.Restores;
import java.time.Instant;
import java.util.stream.Collectors;

/** Tells people from which backups the nodes were restored. */
final class RestoreReasons {

    private RestoreReasons() {}

    /** Why a restored state does not begin; {@code away} are the nodes without a replica. */
    static String ofRefusal(final Restores restores, final NodeSet away) {
        if (restores.differ()) {
            return "the nodes were restored from different backups: " + of(restores)
                    + ". Stop all nodes, run totemic state set-aside on each, and restore the same file on all."
                    + " To continue with the latest of these backups instead, run totemic data recover";
        }
        return "it was restored, and begins when all nodes have opened it: " + of(restores) + ", and "
                + (away.isEmpty() ? "another node has" : Reasons.has(away))
                + " no replica here. To begin without waiting, run totemic data recover";
    }

    static String of(final Restores restores) {
        return restores.nodesByTime().entrySet().stream()
                .map(each -> Reasons.has(each.getValue())
                        + (each.getKey() == 0
                                ? " an adopted state that names no backup"
                                : " the backup of " + Instant.ofEpochMilli(each.getKey())))
                .collect(Collectors.joining(", "));
    }
}
