/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import static io.totemic.simulation.check.HandMadeTrace.BOTH;
import static io.totemic.simulation.check.HandMadeTrace.MEMBER_1;
import static io.totemic.simulation.check.HandMadeTrace.MEMBER_2;
import static io.totemic.simulation.check.HandMadeTrace.P;
import static io.totemic.simulation.check.HandMadeTrace.Q;
import static io.totemic.simulation.check.HandMadeTrace.RING_A;

import io.totemic.totem.reload.core.ReloadId;
import java.util.List;

/** Faults that the checkers of reloads must find. */
final class FaultsOfReloads {

    private static final ReloadId RELOAD = new ReloadId(RING_A, 1);

    private FaultsOfReloads() {}

    static List<CheckersTest.Fault> all() {
        return List.of(
                new CheckersTest.Fault(
                        WholeReload.class,
                        "but node 2 has not",
                        t -> t.trace.reloads().happened(P, new ReloadTrace.Reloaded(RELOAD, BOTH))),
                new CheckersTest.Fault(WholeReload.class, "which a member had refused", t -> {
                    t.trace.reloads().happened(Q, new ReloadTrace.FileRead(RELOAD, false));
                    t.trace.reloads().happened(P, new ReloadTrace.Reloaded(RELOAD, BOTH));
                    t.trace.reloads().happened(Q, new ReloadTrace.Reloaded(RELOAD, BOTH));
                }),
                new CheckersTest.Fault(OneReload.class, "the last reloads of nodes are different", t -> {
                    t.trace.settled(P, MEMBER_1);
                    t.trace.settled(Q, MEMBER_2);
                    t.trace.reloads().happened(P, new ReloadTrace.Reloaded(RELOAD, BOTH));
                }));
    }
}
