/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

/** How a file of the state directory was found. */
public enum FileCondition {
    /** There is none. */
    ABSENT,
    /** It matches its checksum. */
    INTACT,
    /** It does not, or it was written under another name. */
    DAMAGED
}
