/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The operator changes the key in steps, and may go back once. The application must not notice. */
final class Rekeying implements Episode {
    private static final Duration STEP_MAX = Duration.ofMillis(600);

    /** The simulator has two keys, so a cluster can change its key once. */
    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().isEncrypted() && !stage.findings().counts().containsKey("keys retired");
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final Progress progress = new Progress(
                stage, cast.application().workloadsOf(cast.application().instances()));
        final Duration standstill = stage.limits().standstill(0, Duration.ZERO);
        final int oldKey = liveKeysOf(stage, nodes.lowest()).get(0);
        nodes.forEach(node -> stage.cluster().act(new Action.LoadKey(node)));
        progress.watch(stage.upTo(STEP_MAX), standstill, () -> {});
        final int newKey = liveKeysOf(stage, nodes.lowest()).get(1);
        for (final int key : stage.isDrawn(3) ? List.of(newKey, oldKey, newKey) : List.of(newKey)) {
            change(cast, () -> stage.totemic(stage.anyOf(nodes)).keys().activate(key));
            progress.watch(stage.upTo(STEP_MAX), standstill, () -> {});
        }
        change(cast, () -> stage.totemic(stage.anyOf(nodes)).keys().retire(oldKey));
        stage.findings().count("keys retired");
        progress.watch(stage.upTo(STEP_MAX), standstill, () -> {});
        nodes.forEach(node -> stage.findings()
                .check(
                        liveKeysOf(stage, node).equals(List.of(newKey)),
                        () -> "Procedure: node " + node + " has not dropped the old key"));
    }

    private static List<Integer> liveKeysOf(final Stage stage, final NodeId node) {
        return stage.resultOf(stage.totemic(node).keys().status()).live();
    }

    /** A refusal names the nodes that have not finished the step before. */
    private static void change(final Cast cast, final Supplier<CompletionStage<KeyChange>> command) {
        cast.operator().repeat(command, answer -> !(answer instanceof KeyChange.Made));
    }
}
