/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;

/** An operation of a {@link SharedMap} was not done; {@link #reason()} says whether that is certain. */
public sealed class NotDoneException extends RuntimeException permits StaleTokenException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    @InternalApi
    public NotDoneException(final Reason reason, final String explanation) {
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

    /** The message without the name of the reason. */
    @InternalApi
    public String explanation() {
        return getMessage().substring(Math.min(getMessage().length(), (reason + ": ").length()));
    }

    /** Why it was not done. */
    public Reason reason() {
        return reason;
    }
}
