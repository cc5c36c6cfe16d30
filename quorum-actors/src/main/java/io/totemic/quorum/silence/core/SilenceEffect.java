/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.membership.health.core.PulseFindings;
import io.totemic.protocol.NodeSet;

/** What the {@link FailureDetector} reports. */
public sealed interface SilenceEffect {

    /** The ring is better off without these members. Repeated while they are members. */
    record Exclude(NodeSet nodes, Cause cause) implements SilenceEffect {}

    /** What is known of the nodes outside the ring has changed. */
    record Absent(PulseFindings findings) implements SilenceEffect {}

    /** Why members are excluded. */
    enum Cause {
        SILENT,
        BROKEN_LINK,
        STALLING
    }
}
