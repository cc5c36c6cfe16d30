/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

/** Why a request for a key was refused. */
public enum CmapRefusal {
    /** There is no such key. */
    NOT_EXIST,
    /** Users may not change the key. */
    READ_ONLY,
    /** The name is not valid: a key has 3 to 255 letters, digits and {@code . _ - / :}. */
    KEY_RULE,
    /** The value does not fit its type, or the operation does not fit the type. */
    VALUE_RULE,
    /** This cannot be tracked in this map. */
    NOT_SUPPORTED,
    /** The budget for clients has no room for the key. */
    NO_ROOM
}
