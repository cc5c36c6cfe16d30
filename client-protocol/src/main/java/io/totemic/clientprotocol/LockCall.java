/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.lock.Candidate;
import io.totemic.lock.ThreadLocks;
import java.util.Optional;

/** A call about a lock or an election. */
@InternalApi
public sealed interface LockCall extends Call {

    /** Names either the key of a lock or an election. Repeating it with the same id asks what became of it. */
    record Acquire(String session, long id, String key, String election, boolean shared, Long timeoutMs, Long waitMs)
            implements LockCall, InSession {
        public Acquire {
            Limits.require((key == null) != (election == null), "name either a key or an election");
            if (election == null) {
                ThreadLocks.check(key, null);
            } else {
                Candidate.ELECTIONS.checkedGroupOf(election);
            }
            Limits.require(election == null || !shared, "the lead of an election cannot be shared");
            Limits.require(timeoutMs == null || timeoutMs >= 0, "timeoutMs must not be negative");
        }

        public StateName table() {
            return election == null ? StateName.LOCKS : new StateName(Candidate.ELECTIONS, election);
        }

        @Override
        public Optional<StateName> attachesTo() {
            return Optional.of(table());
        }

        /** A shared lock keeps others waiting too. */
        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(true, election == null ? key : election));
        }
    }

    record Release(String session, long id) implements LockCall, Call.OfSession {}

    record Downgrade(String session, long id) implements LockCall, Call.OfSession {}

    /** Shows a value to all who ask for the leader, for as long as the request with this id leads. */
    record PublishValue(String session, long id, String value) implements LockCall, Call.OfSession {
        public PublishValue {
            Limits.require(value != null, "value is missing");
            Candidate.checked(value);
        }
    }

    record GetLeader(String election) implements LockCall, Call.Named {
        @Override
        public StateName state() {
            return new StateName(Candidate.ELECTIONS, election);
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(false, election));
        }
    }
}
