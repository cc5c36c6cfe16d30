/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

/** What {@link WorkQueue#submit} or {@link WorkQueue#resubmit} has found under the id of its job. */
public enum Submission {
    /** The id was free, so the new one was added. */
    ADDED,
    /** A job waits for its time, for a free slot, or for its next attempt. */
    WAITING,
    /** A handler has a job. That handler may have read its data before this call. */
    RUNNING,
    /** A job is dead. {@code submit} says so only if that job has kept the new one out, as beside a node of 0.6. */
    DEAD,
    /** The id is that of a repeated job. */
    REPEATED
}
