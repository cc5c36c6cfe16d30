/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.DoNotImplement;
import io.totemic.replicated.Place;

/** One time in office, as the {@linkplain Election#run work of a leader} sees it. Safe from any thread. */
@DoNotImplement
public interface Term {

    /** The fencing token, which is greater than those of all earlier terms. */
    Place token();

    /** Whether this term certainly lasts at this moment. Sends nothing. Once it is false, it stays false. */
    boolean isHeld();
}
