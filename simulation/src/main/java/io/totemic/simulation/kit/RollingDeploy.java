/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultKind;
import io.totemic.simulation.schedule.FaultProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Draws a deploy: node by node, each stops and starts with the new version, and the next waits until it has joined. */
record RollingDeploy(FaultScript script, Targets targets, Outages outages, SplittableRandom random) {

    /** Both versions work side by side for about this long after each restart, if the run has the time. */
    private static final long SLOT_NS = 3_000_000_000L;

    /** One deploy in this many is rolled back once, and one node in this many meets a fault. */
    private static final int RARE = 3;

    void inject(final List<NodeId> outdated, final FaultProfile profile) {
        final List<Action.Deploy> moves = moves(outdated);
        final boolean mayKill = profile.weights().getOrDefault(FaultKind.CRASH, 0) > 0;
        for (int i = 0; i < moves.size(); i++) {
            final NodeId node = moves.get(i).node();
            final int left = moves.size() - i;
            final long slotNs = Math.min(SLOT_NS, script.leftNs() / left);
            final long endNs = script.nowNs() + slotNs;
            script.strike(
                    targets.choose(NodeSet.of(node), Targets.Effect.ENDS),
                    left * SLOT_NS / 2,
                    mayKill && random.nextInt(RARE) == 0 ? new Action.Kill(node) : new Action.HandOver(node));
            script.pass(random.nextLong(1 + slotNs / 4));
            script.apply(moves.get(i));
            script.pass(endNs - script.nowNs());
            script.awaitOneRing(script.leftNs() - (left - 1) * slotNs);
            if (left > 1 && random.nextInt(RARE) == 0) {
                outages.drawNext(left * SLOT_NS);
            }
        }
    }

    /** A roll-back lets the old version read what the new one has stored. The deploy is then made again. */
    private List<Action.Deploy> moves(final List<NodeId> outdated) {
        final List<NodeId> order = new ArrayList<>(outdated);
        Collections.shuffle(order, random);
        final List<Action.Deploy> moves = new ArrayList<>();
        if (random.nextInt(RARE) == 0) {
            final List<NodeId> tried = order.subList(0, 1 + random.nextInt(order.size()));
            tried.forEach(node -> moves.add(new Action.Deploy(node, true)));
            tried.reversed().forEach(node -> moves.add(new Action.Deploy(node, false)));
        }
        order.forEach(node -> moves.add(new Action.Deploy(node, true)));
        return moves;
    }
}
