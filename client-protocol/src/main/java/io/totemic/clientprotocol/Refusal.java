/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.map.Reason;

/**
 * The codes that say more than the {@link Reason} of a refusal. Their names are part of the protocol, and
 * {@code docs/reference/client-protocol.md} explains them.
 */
@InternalApi
public enum Refusal {
    NO_SUCH_STATE(Reason.REFUSED),
    PREFIX_HIDES_STATE(Reason.REFUSED),
    STATE_NOT_OPEN(Reason.NOT_READY),
    STATE_NOT_SERVING(Reason.NOT_READY),
    NODE_LEAVING(Reason.NOT_READY),
    NODE_BUSY(Reason.NOT_READY),
    LOCK_LOST(Reason.NOT_READY),
    NOT_ATTACHED(Reason.NOT_READY),
    HEARTBEAT_REPLACED(Reason.NOT_READY),
    NOT_ALLOWED(Reason.REFUSED),
    NOT_RESUMABLE(Reason.REFUSED),
    OLD_EPOCH(Reason.REFUSED),
    ID_IN_USE(Reason.REFUSED),
    NO_SUCH_ID(Reason.REFUSED),
    CLIENTS_NOT_EXPECTED(Reason.REFUSED),
    OTHER_SERIALIZER(Reason.REFUSED),
    TOO_MANY_SESSIONS(Reason.FULL),
    TOO_MANY_LOCKS(Reason.FULL),
    TOO_MANY_WATCHES(Reason.FULL),
    TOO_MANY_CONSUMERS(Reason.FULL),
    TOO_MANY_STATES(Reason.FULL);

    private final Reason reason;

    Refusal(final Reason reason) {
        this.reason = reason;
    }

    public Answer.NotDone because(final String explanation) {
        return new Answer.NotDone(reason, name(), explanation);
    }
}
