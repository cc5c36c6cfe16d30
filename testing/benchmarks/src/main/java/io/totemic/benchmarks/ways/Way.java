/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

/** How callers reach the cluster. */
enum Way {
    NODE("node"),
    ACTOR("actor"),
    CLIENT("Java client"),
    PYTHON("Python"),
    COMMAND("command");

    final String label;

    Way(final String label) {
        this.label = label;
    }

    boolean offers(final Service service) {
        return switch (this) {
            case NODE, ACTOR, CLIENT -> true;
            case PYTHON -> service != Service.TRANSFER;
            case COMMAND -> service == Service.MAP || service == Service.LOCK;
        };
    }
}
