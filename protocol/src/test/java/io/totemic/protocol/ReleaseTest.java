/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReleaseTest {

    @Test
    void shouldKeepTheNumbersAndEightDigitsOfTheCommit() {
        assertThat(Release.of("12.345.6-SNAPSHOT", "f0d8fcd01234")).hasToString("12.345.6 (f0d8fcd0)");
        assertThat(Release.of("0.5.0", "00d8fcd01234")).hasToString("0.5.0 (00d8fcd0)");
    }

    @Test
    void shouldDoWithoutWhatTheBuildDoesNotKnow() {
        assertThat(Release.of("1.0", "${git.commit.id}")).hasToString("1.0.0");
        assertThat(Release.of("nightly", "f0d8fcd0")).isEqualTo(Release.UNKNOWN);
    }
}
