/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/**
 * The states of the membership protocol. Their numbers in Corosync are their positions in this enum, starting at 1.
 */
public enum StateName {
    OPERATIONAL,
    GATHER,
    COMMIT,
    RECOVERY
}
