/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/** Why the state of a replica has no place on its ring. It is then neither used nor changed. */
public enum Misfit {
    /** It names another cluster. */
    FOREIGN,
    /** It has nothing to do with the state that most replicas have. */
    UNRELATED,
    /** It was restored from a backup, but the cluster has a state of that name already. */
    RESTORED_IN_VAIN,

    /** It was in force on a later ring than the present one, so versions would not order the two. */
    AHEAD
}
