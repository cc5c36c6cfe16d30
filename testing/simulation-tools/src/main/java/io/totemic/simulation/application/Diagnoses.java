/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import java.time.Duration;

/** Demands that the healthy nodes name a sick node in time, and never name a healthy one. */
final class Diagnoses {
    private final Stage stage;
    private final Operator operator;
    private final NodeSet healthy;
    private final Duration began;
    private NodeSet unnamed;

    /** For a fault that begins now, and for which the manual promises that these nodes are named. */
    Diagnoses(final Stage stage, final Operator operator, final NodeSet healthy, final NodeSet toBeNamed) {
        this.stage = stage;
        this.operator = operator;
        this.healthy = healthy;
        unnamed = toBeNamed;
        began = stage.now();
    }

    void look() {
        for (final NodeId witness : healthy) {
            for (final SickNode sick : operator.sickNodesOf(witness)) {
                stage.findings()
                        .check(
                                !healthy.contains(sick.node()),
                                () -> "Names: node " + witness + " says of a healthy node that " + sick.sentence());
                if (unnamed.contains(sick.node())) {
                    stage.findings().count("sick nodes named");
                    unnamed = unnamed.minus(sick.node());
                }
            }
        }
        final Duration limit = stage.limits().naming();
        stage.findings()
                .check(
                        isComplete() || stage.now().minus(began).compareTo(limit) <= 0,
                        () -> "Names: nobody has called node " + unnamed + " sick within " + Findings.seconds(limit));
    }

    boolean isComplete() {
        return unnamed.isEmpty();
    }
}
