/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;

/** What the {@link FailureDetector} asks for. */
public sealed interface SilenceEffect {

    /** Form a ring without these members. Repeated until there is one. */
    record Exclude(NodeSet nodes, Cause cause) implements SilenceEffect {}

    /** Ignore calls of exactly these nodes. */
    record KeepOut(NodeSet nodes) implements SilenceEffect {}

    /** Log that a node stays out for this time because it stalls. */
    record Banned(NodeId node, long holdNs) implements SilenceEffect {}

    /** Why members are excluded. */
    enum Cause {
        SILENT,
        BROKEN_LINK,
        STALLING
    }
}
