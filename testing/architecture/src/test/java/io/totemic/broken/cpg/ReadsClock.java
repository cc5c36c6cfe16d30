/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.cpg;

import java.time.Instant;

/** A protocol actor that reads the system clock. */
final class ReadsClock {

    private ReadsClock() {}

    static Instant now() {
        return Instant.now();
    }
}
