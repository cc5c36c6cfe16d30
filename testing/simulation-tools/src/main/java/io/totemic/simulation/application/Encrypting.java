/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeSet;
import java.time.Duration;

/** The operator turns encryption on by a reload. The application must not notice. */
final class Encrypting implements Episode {
    private static final String COUNT = "procedures: encryption turned on";

    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().mayEncryptLater() && !stage.findings().counts().containsKey(COUNT);
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final Duration standstill = stage.limits().standstill(0, Duration.ZERO);
        // The spare hosts get the same file when they are added.
        stage.cluster().writeEncryption(stage.cluster().all());
        cast.operator().reloadOn(stage.anyOf(nodes));
        stage.findings().count(COUNT);
        new Progress(stage, cast.application().workloadsOf(cast.application().instances()))
                .watch(standstill, standstill, () -> {});
        nodes.forEach(node -> stage.findings()
                .check(
                        stage.resultOf(stage.totemic(node).keys().status()).isEncrypted(),
                        () -> "Procedure: node " + node + " does not encrypt"));
    }
}
