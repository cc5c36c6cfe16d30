/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;

/** What a node still knows of a record that it has lost: its cluster and its number. */
public record LostRoster(ClusterId cluster, long number) {
    /** Nothing is lost, or nothing is known of it. */
    public static final LostRoster UNKNOWN = new LostRoster(ClusterId.NONE, 0);
}
