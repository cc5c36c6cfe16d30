/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Capability;
import java.util.function.Predicate;

/** A command that not all builds can read. No replica sends it on a ring that lacks its capability. */
public interface Demanding {

    boolean isReadableWith(Predicate<Capability> ringHas);
}
