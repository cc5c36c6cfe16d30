/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The operator adds a node, removes one, or replaces a lost host with the same node id or another one. */
final class NodeChange implements Episode {
    private static final Duration DEAD_MAX = Duration.ofSeconds(4);

    private enum Kind {
        GROWTH,
        SHRINKING,
        REPLACEMENT_WITH_THE_SAME_ID,
        REPLACEMENT_BY_A_RELOAD,
        REPLACEMENT_BY_A_RESTART
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final Hosts hosts = stage.hosts();
        final Operator operator = cast.operator();
        final Kind kind = stage.anyOf(
                hosts.spares().isEmpty()
                        ? List.of(Kind.SHRINKING, Kind.REPLACEMENT_WITH_THE_SAME_ID)
                        : List.of(Kind.values()));
        final NodeId node = stage.anyOf(hosts.nodes());
        final String name = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        stage.findings().tell(kind == Kind.GROWTH ? name : name + " of node " + node);
        stage.findings().count("procedures: " + name);
        switch (kind) {
            case GROWTH -> operator.add(stage.anyOf(hosts.spares()));
            case SHRINKING -> {
                operator.stop(NodeSet.of(node));
                operator.reload(hosts.nodes().minus(node));
                operator.awaitReady();
                operator.addMissingNodes();
            }
            case REPLACEMENT_WITH_THE_SAME_ID -> {
                lose(stage, node);
                operator.reinstall(node);
            }
            case REPLACEMENT_BY_A_RELOAD -> operator.reload(replaced(cast, node));
            case REPLACEMENT_BY_A_RESTART -> {
                final NodeSet next = replaced(cast, node);
                operator.stop(stage.cluster().up());
                hosts.distribute(next);
            }
        }
    }

    /** Loses the node, prepares a new host, and returns the next nodelist. */
    private static NodeSet replaced(final Cast cast, final NodeId node) {
        final Stage stage = cast.stage();
        final NodeId spare = stage.anyOf(stage.hosts().spares());
        lose(stage, node);
        cast.operator().reinstall(spare);
        return stage.hosts().nodes().minus(node).plus(spare);
    }

    /** The operator acts when {@code totemic status} shows the node as absent. */
    private static void lose(final Stage stage, final NodeId node) {
        stage.cluster().crash(node.value()).runFor(stage.limits().exclusion().plus(stage.upTo(DEAD_MAX)));
    }
}
