/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnsendableMessageException;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.Role;

/** Says what it means for the client of a map that its replica has not done something. */
final class Refusals {

    private Refusals() {}

    /** The reply for an answer that is not {@code Done}, by a replica in this role. */
    static <K, V> NotDone<K, V> of(final Answer<?> answer, final Role role) {
        if (answer instanceof TryAgain<?> again) {
            return new NotDone<>(role == Role.FORGOTTEN ? Reason.FORGOTTEN : Reason.NOT_READY, again.reason());
        }
        if (answer instanceof Refused<?> refused) {
            return new NotDone<>(Reason.REFUSED, refused.reason());
        }
        return answer instanceof ReplicatedStateMachine.Unknown<?> unknown
                ? new NotDone<>(Reason.UNKNOWN, unknown.reason())
                : new NotDone<>(Reason.NOT_QUORATE, "there is no quorum on this node");
    }

    /** The reply if a codec has thrown. */
    static <K, V> NotDone<K, V> of(final RuntimeException thrown) {
        return new NotDone<>(
                Reason.REFUSED,
                thrown instanceof UnsendableMessageException ? thrown.getMessage() : "the codec has thrown " + thrown);
    }
}
