/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.broken.totem.core;

import io.totemic.protocol.RareBranch;

/** Decides by what another node of the same JVM has done. */
public final class ReadsMark {
    private ReadsMark() {}

    static boolean decide(final RareBranch branch) {
        return branch.isReached();
    }
}
