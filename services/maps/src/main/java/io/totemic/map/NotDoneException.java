/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

/** An operation of a {@link ReplicatedMap} was not done; {@link #reason()} says whether that is certain. */
public final class NotDoneException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    NotDoneException(final Reason reason, final String explanation) {
        super(reason + (explanation.isEmpty() ? "" : ": " + explanation));
        this.reason = reason;
    }

    private NotDoneException(final NotDoneException last, final String earlier) {
        super(last.getMessage() + "; " + earlier, last);
        reason = last.reason;
    }

    /** The same failure of a call that had made other changes before. */
    NotDoneException after(final String earlier) {
        return new NotDoneException(this, earlier);
    }

    /** Why it was not done. */
    public Reason reason() {
        return reason;
    }
}
