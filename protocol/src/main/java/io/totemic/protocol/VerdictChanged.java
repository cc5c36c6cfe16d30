/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.time.Duration;
import java.util.Objects;

/**
 * Notifies subscribers that the quorum decision, or a value on which it is based, has changed.
 *
 * @param status the current status
 * @param lease while the decision is pending, the time for which no other node can become quorate without this one,
 *     so that operations that required quorum may continue; zero if another node may already be quorate. If it is
 *     cut short before the decision is made, subscribers are notified again. {@code Quorum.lease()} tells whether
 *     it has been renewed
 */
public record VerdictChanged(QuorumStatus status, Duration lease) implements ProtocolMessage {

    public VerdictChanged {
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(lease, "lease");
    }

    /** Creates a notification without a lease. */
    public VerdictChanged(final QuorumStatus status) {
        this(status, Duration.ZERO);
    }

    /** The quorum decision. */
    public QuorumVerdict verdict() {
        return status.verdict();
    }

    /** The ring to which the decision applies; null before the first ring. */
    public RingId ringId() {
        return status.ringId();
    }

    /** The members of that ring. */
    public NodeSet members() {
        return status.members();
    }
}
