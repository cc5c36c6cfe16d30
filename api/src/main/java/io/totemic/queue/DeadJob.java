/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.DoNotImplement;
import java.time.Instant;
import java.util.Optional;

/** A job that gets no further attempt, unless it is retried. Jackson can write it, as the answer of a controller. */
@DoNotImplement
public interface DeadJob<T> {

    /** What has ended the last attempt. */
    enum Cause {
        /** The handler has thrown. */
        FAILED,
        /** The handler has thrown {@link DoNotRetryException}. */
        REJECTED,
        /** The value could not be decoded. */
        UNREADABLE,
        /** The claim has run out. */
        TIMED_OUT,
        /** The node or the client of the handler was lost. */
        LOST,
        /** The job was stored by a release before 0.5, which kept no cause. */
        UNKNOWN
    }

    String id();

    /** Decodes the value, and throws if that fails. */
    T value();

    int attempts();

    /** Why the last attempt has failed, in at most 200 characters; empty if the queue was full. */
    String error();

    Cause cause();

    /** When the job died, by the clocks of the nodes. Empty if the cause is {@link Cause#UNKNOWN}. */
    Optional<Instant> diedAt();
}
