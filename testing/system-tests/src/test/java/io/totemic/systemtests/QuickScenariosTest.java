/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short runs with no limits of time, which a busy machine would break. */
@Tag("slow")
final class QuickScenariosTest {

    @ParameterizedTest
    @ValueSource(strings = {"soak --rounds 1 --traces target/traces", "hostile --seconds 2", "dns --to 5 --pace 500"})
    void shouldKeepItsClaims(final String command) throws Exception {
        Scenarios.run(command);
    }
}
