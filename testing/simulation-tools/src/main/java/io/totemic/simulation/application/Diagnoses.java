/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.time.Duration;

/** Demands that the healthy nodes name a sick node in time, and never name a healthy one. */
final class Diagnoses {
    private final Stage stage;
    private final Operator operator;
    private final NodeSet healthy;
    private final Duration began;
    private NodeSet unnamed = NodeSet.EMPTY;
    private Duration limit = Duration.ZERO;

    /** For a fault that begins now. */
    Diagnoses(final Stage stage, final Operator operator, final NodeSet healthy) {
        this.stage = stage;
        this.operator = operator;
        this.healthy = healthy;
        began = stage.now();
    }

    /** At least one of these nodes must be named within this time. */
    void expect(final NodeSet suspects, final Duration within) {
        unnamed = suspects;
        limit = within;
    }

    void look() {
        for (final NodeId witness : healthy) {
            for (final SickNode sick : operator.sickNodesOf(witness)) {
                final boolean isBeingCleared =
                        sick.symptom() == Symptom.DISTANT && stage.hosts().wasDistantLately(sick.node());
                stage.findings()
                        .check(
                                isBeingCleared || !healthy.contains(sick.node()),
                                () -> "Names: node " + witness + " says of a healthy node that " + sick.sentence());
                if (unnamed.contains(sick.node())) {
                    stage.findings().count("sick nodes named");
                    unnamed = NodeSet.EMPTY;
                }
            }
        }
        stage.findings()
                .check(
                        isComplete() || stage.now().minus(began).compareTo(limit) <= 0,
                        () -> "Names: nobody has called node " + unnamed + " sick within " + Findings.seconds(limit));
    }

    boolean isComplete() {
        return unnamed.isEmpty();
    }
}
