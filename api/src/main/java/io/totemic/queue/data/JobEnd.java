/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

/**
 * How a handler has ended.
 *
 * @param retryAfterS null unless the handler has chosen the pause before the next attempt
 * @param isUnreadable whether the value could not be decoded, so that no handler has run
 * @param isWhole whether the handler has done all its work, even if its claim was lost meanwhile
 */
public record JobEnd(Ending ending, String error, Integer retryAfterS, boolean isUnreadable, boolean isWhole) {

    public static final JobEnd RETURNED = of(Ending.RETURNED, "");

    /** For a lost client, and a handler that ends its process. The text is part of the stored format. */
    public static final JobEnd ABANDONED = of(Ending.FAILED, "its client has stopped answering");

    public static final JobEnd WHOLE = new JobEnd(Ending.DONE, "", null, false, true);

    public JobEnd {
        error = NewJob.shortened(error);
        if (retryAfterS != null && retryAfterS < 0) {
            throw new IllegalArgumentException("the time until the next attempt must not be negative");
        }
        if ((ending != Ending.FAILED && (retryAfterS != null || isUnreadable)) || (ending != Ending.DONE && isWhole)) {
            throw new IllegalArgumentException(
                    "only FAILED can name a pause or an unreadable value, and only DONE can be whole");
        }
    }

    public static JobEnd of(final Ending ending, final String error) {
        return new JobEnd(ending, error, null, false, false);
    }

    /** The part that the first edition of the rules knows. */
    public JobEnd basic() {
        return of(ending, error);
    }
}
