/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

/** How a consumer ends a claim. */
public enum Ending {
    /** The job is acknowledged. */
    DONE,
    /** The attempt counts, and the next one follows a back-off. */
    FAILED,
    /** No attempt can succeed, so the job is dead at once. */
    REJECTED,
    /** The job is given back, and the attempt does not count. */
    RETURNED
}
