/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Demands that the healthy nodes name a sick node in time, and never name a healthy one. */
final class Diagnoses {
    private final Stage stage;
    private final Operator operator;
    private final NodeSet healthy;
    private final Duration began;
    private final Map<NodeId, Duration> unnamed = new TreeMap<>();

    /** For a fault that begins now. */
    Diagnoses(final Stage stage, final Operator operator, final NodeSet healthy) {
        this.stage = stage;
        this.operator = operator;
        this.healthy = healthy;
        began = stage.now();
    }

    void expect(final NodeId sick, final Duration within) {
        unnamed.put(sick, within);
    }

    void look() {
        for (final NodeId witness : healthy) {
            for (final SickNode sick : operator.sickNodesOf(witness)) {
                stage.findings()
                        .check(
                                !healthy.contains(sick.node()),
                                () -> "Names: node " + witness + " says of a healthy node that " + sick.sentence());
                if (unnamed.remove(sick.node()) != null) {
                    stage.findings().count("sick nodes named");
                }
            }
        }
        unnamed.forEach((node, limit) -> stage.findings()
                .check(
                        stage.now().minus(began).compareTo(limit) <= 0,
                        () -> "Names: nobody has called node " + node + " sick within " + Findings.seconds(limit)));
    }

    boolean isComplete() {
        return unnamed.isEmpty();
    }
}
