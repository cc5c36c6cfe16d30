/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The operator changes {@code consensus} by a reload, and changes it back. A process is killed during each reload. */
final class Retiming implements Episode {
    /** So little that the limits of the run still hold. */
    private static final Duration LONGER_BY = Duration.ofMillis(10);

    /** A reload takes about so many rotations of the token. */
    private static final int ROTATIONS_OF_A_RELOAD = 6;

    @Override
    public void play(final Cast cast) {
        reloadWith(cast, LONGER_BY);
        reloadWith(cast, Duration.ZERO);
    }

    private static void reloadWith(final Cast cast, final Duration longerBy) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final NodeId reloader = stage.anyOf(nodes);
        final NodeId victim = stage.anyOf(nodes.minus(reloader));
        stage.hosts().extendConsensus(longerBy);
        stage.hosts().distribute(nodes);
        final CompletionStage<?> reload =
                NodeServices.of(stage.totemic(reloader)).reload();
        stage.runFor(stage.upTo(Hosts.HOP.multipliedBy((long) nodes.size() * ROTATIONS_OF_A_RELOAD)));
        stage.findings().tell("node " + victim + " is killed during a reload of consensus");
        stage.cluster().kill(victim.value());
        stage.resultOf(reload);
        cast.operator().awaitReady();
        // The first reload may have been given up.
        cast.operator().reload(nodes);
    }
}
