/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.InvariantViolation;
import org.junit.jupiter.api.Test;

/** Aeron continues after anything that its agents and handlers throw; the node must not always continue. */
class LinkErrorLogTest {

    private final LinkErrorLog errors = new LinkErrorLog(new LinkCounters());

    @Test
    void shouldThrowOnceWhatHasLeftHalfAStep() {
        errors.onError(new OutOfMemoryError("planted"));
        assertThatThrownBy(errors::rethrow).isInstanceOf(OutOfMemoryError.class);
        assertThatCode(errors::rethrow).doesNotThrowAnyException();

        errors.onError(new InvariantViolation("planted"));
        assertThatThrownBy(errors::rethrow).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void shouldKeepToItselfWhatConcernsOneFrame() {
        errors.onError(new IllegalArgumentException("planted"));

        assertThatCode(errors::rethrow).doesNotThrowAnyException();
    }
}
