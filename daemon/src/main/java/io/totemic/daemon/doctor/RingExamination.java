/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.management.status.NodeQuestion;
import java.io.IOException;

/** The check of {@code totemic doctor} for what only a running node knows: the nodes that it refuses. */
record RingExamination(Diagnosis diagnosis) {

    /** Asks the node at {@code HOST:PORT}. */
    void examine(final String node) {
        try {
            new ObjectMapper()
                    .readTree(NodeQuestion.ask(node, "/cluster/capabilities").success())
                    .path("refused")
                    .forEach(refusal -> report(refusal.asText()));
        } catch (final IOException noAnswer) {
            // The check of the port has said what listens there, which need not be a node.
        }
    }

    /** A refusal has two sentences: the cause, and the way up. */
    private void report(final String refusal) {
        final String[] parts = refusal.split("\\. ", 2);
        diagnosis.obstacle("ring", parts[0], parts[parts.length - 1]);
    }
}
