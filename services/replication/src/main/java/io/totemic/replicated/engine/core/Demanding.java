/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;

/** A command that the previous release cannot read. No replica sends it on a ring of that level. */
@MixedWith(Level.V0_6)
public interface Demanding {

    boolean isReadableAt(Level level);
}
