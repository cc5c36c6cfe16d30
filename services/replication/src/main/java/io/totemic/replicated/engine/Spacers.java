/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.Place;

/**
 * Commands without an effect that take the places directly before another command. They travel in its message, and no
 * replica shows the state between them. Source: {@code docs/decisions/0158-functions-share-a-round.md}.
 *
 * @param command any valid command; it is never executed
 */
public record Spacers<C>(int count, C command) {

    /** No life has the number 0, so no client has this name. */
    private static final Place NOBODY = new Place(0, 1);

    /** About the memory that one spacer needs. */
    static final int BYTES = 128;

    /** A replica does not execute the repeated command of a client that it does not know. */
    Spacers<RepeatableMachine.Numbered<C>> numbered() {
        return new Spacers<>(count, RepeatableMachine.Numbered.ofNode(NOBODY, 1, 0, true, command));
    }
}
