/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.util.Locale;

/**
 * Why a node would not come back as it runs now, if it were restarted with the files that are on its disk.
 *
 * @param sentence the cause, what a restart would do, and the remedy
 */
@InternalApi
public record NextStart(Outcome outcome, String sentence) {

    /** What a restart would do. */
    public enum Outcome {
        /** The node would not start. */
        FAILS,
        /** The node would not hear the nodes that keep running. */
        CUT_OFF,
        /** The node would use a file that a reload has not applied. */
        DIFFERS;

        /** The name in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
