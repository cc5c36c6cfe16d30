/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.ServiceEnd;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import java.util.Optional;

/**
 * What a replica tells the actor that has spawned it, of each change and before the answers that follow from it.
 *
 * @param isLost whether only an operator can make it serve
 * @param isNew whether it has never begun, and waits for other nodes to open it
 * @param ended why it will never serve again; empty if it may
 * @param level that of its ring; the oldest one before the first ring
 * @param ownAbsences the number of its last absence that it knows of; see {@link Absences}
 * @param otherAbsences how often another replica has begun to stand aside
 * @param replacements how often its state has been replaced by one that may not continue it
 * @param limitBytes the limit that is stored with the state; 0 if there is none
 * @param firstPlace where this replica began the state with all members, none of which had had one; or nowhere
 */
public record Observation<S>(
        ReplicatedStateMachine.View<S> view,
        boolean isLost,
        boolean isNew,
        Optional<ServiceEnd> ended,
        @MixedWith(Level.V0_6) Level level,
        long ownAbsences,
        long otherAbsences,
        long replacements,
        long limitBytes,
        Place firstPlace) {

    <T> Observation<T> with(final T state, final long storedLimit) {
        final var shown = new ReplicatedStateMachine.View<>(state, view.place(), view.role(), view.ring(), view.self());
        return new Observation<>(
                shown, isLost, isNew, ended, level, ownAbsences, otherAbsences, replacements, storedLimit, firstPlace);
    }
}
