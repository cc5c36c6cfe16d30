/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.spi.NodeProbe;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/** The methods of a probe do nothing by default, so one that passes on what it sees must have them all. */
class ProbePairTest {

    @Test
    void shouldPassOnWhateverAProbeCanSee() {
        assertThat(NodeProbe.class.getMethods()).anyMatch(Method::isDefault);
        assertThat(ProbePair.class.getMethods()).noneMatch(Method::isDefault);
    }
}
