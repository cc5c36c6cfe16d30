/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.util.Collections;
import java.util.List;

/** All faults and procedures that a run draws from. */
final class Episodes {
    /**
     * An episode, and how often it is drawn.
     *
     * @param keepsRing whether it forms no new ring, so that an old ring goes on to its wrap
     */
    record Choice(String name, int weight, boolean keepsRing, Episode episode) {}

    private static final List<Choice> ALL = List.of(
            new Choice("fault of a minority", 24, false, Residents.during(new MinorityFault())),
            new Choice("fault of a client", 3, false, new ClientFault()),
            new Choice("turmoil", 6, false, new Turmoil()),
            new Choice("aftershocks", 5, false, new Aftershocks()),
            new Choice("fault of one path", 2, false, Residents.during(new PathFault())),
            new Choice("power failure", 3, false, new PowerFailure()),
            new Choice("full budget", 6, true, new FullBudget()),
            new Choice("rolling restart", 4, false, Residents.during(new RollingRestart())),
            new Choice("change of nodes", 5, false, new NodeChange()),
            new Choice("loss of most hosts", 10, false, new Disaster()),
            new Choice("backup and restore", 3, false, new Restore()),
            new Choice("change of key", 12, true, new Rekeying()),
            new Choice("encryption turned on", 12, true, new Encrypting()),
            new Choice("destroy and create again", 4, true, new Recreation()),
            new Choice("change of a timeout", 4, false, new Retiming()),
            new Choice("locks opened again", 3, true, new Reopening()),
            new Choice("a majority begins a map", 8, false, new Founding()),
            new Choice("unused election", 4, true, new UnusedElection()));

    private Episodes() {}

    /** Any episode that is possible now; with {@code mustKeepRing}, one that keeps the ring. */
    static Choice draw(final Stage stage, final boolean mustKeepRing) {
        return stage.anyOf(ALL.stream()
                .filter(choice -> choice.episode.isPossible(stage) && (choice.keepsRing || !mustKeepRing))
                .flatMap(choice -> Collections.nCopies(choice.weight, choice).stream())
                .toList());
    }
}
