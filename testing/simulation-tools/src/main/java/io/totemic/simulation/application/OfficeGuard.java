/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.lock.Election;
import io.totemic.replicated.Place;
import java.util.Optional;

/** A candidacy in an election. The leader resigns now and then. */
final class OfficeGuard implements Guard {
    private static final int PIECES_OF_A_TERM = 12;

    private final Stage stage;
    private final Election election;

    /** A resignation takes a moment, in which the former leader must begin nothing. */
    private Optional<Place> resigned = Optional.empty();

    OfficeGuard(final Stage stage, final Instance instance, final String name) {
        this.stage = stage;
        election = instance.election(name);
    }

    @Override
    public Optional<Place> token() {
        final Optional<Place> token = election.token();
        if (token.isEmpty()) {
            resigned = Optional.empty();
        }
        return token.equals(resigned) ? Optional.empty() : token;
    }

    @Override
    public void onIdle() {}

    @Override
    public void onWorked() {
        if (stage.isDrawn(PIECES_OF_A_TERM)) {
            resigned = election.token();
            election.resign();
        }
    }
}
