/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/** A node that runs but makes no progress, and how that shows. */
public record SickNode(NodeId node, Symptom symptom) {
    /** The finding and its remedy, for logs and status pages. */
    public String sentence() {
        return "node " + node + " " + symptom.description() + "; " + symptom.remedy();
    }
}
