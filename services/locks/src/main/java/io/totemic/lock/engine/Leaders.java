/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.config.NodeConfig;
import io.totemic.lock.Candidate;
import io.totemic.lock.Leader;
import io.totemic.lock.core.TableState;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.engine.Reception;
import io.totemic.spi.GuestView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds out who leads in the table of an election. Part of the actor of that table. */
final class Leaders {

    private Leaders() {}

    /** The result takes the nodelist, and is safe on any thread. */
    static Function<List<NodeConfig>, Optional<Leader>> in(final TableState state, final Reception<?, ?, ?> reception) {
        if (!state.isGranted(Candidate.KEY)) {
            return configured -> Optional.empty();
        }
        final GroupMember holder = state.owners(Candidate.KEY).get(0);
        final Optional<String> client = reception.find(holder).map(GuestView::name);
        return configured -> Optional.of(new Leader(
                client.orElseGet(() -> nameOf(holder.node(), configured)),
                state.token(Candidate.KEY),
                state.value(Candidate.KEY)));
    }

    static Supplier<Optional<Leader>> unknown(final String why) {
        return () -> {
            throw new NotDoneException(Reason.NOT_READY, why);
        };
    }

    private static String nameOf(final NodeId id, final List<NodeConfig> configured) {
        return configured.stream()
                .filter(node -> node.nodeId().equals(id))
                .map(node -> node.name().isEmpty() ? node.address() : node.name())
                .findFirst()
                .orElse("node " + id);
    }
}
