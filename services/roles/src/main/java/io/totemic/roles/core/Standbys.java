/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Chooses the standbys for the seats of one node. The first standby of a seat, its heir, takes over without a new
 * plan. So the heirs are spread in such a way that the loads are even after that node has failed.
 */
final class Standbys {

    private final Seating seating;
    private final int holder;
    private final int[] inherited;

    /** The spare that takes all seats of this node, so that one failure uses up only one spare. */
    private final int ownSpare;

    Standbys(final Seating seating, final int holder) {
        this.seating = seating;
        this.holder = holder;
        inherited = new int[seating.nodes.size()];
        final int[] spares = seating.allNodes().filter(seating::isInReserve).toArray();
        ownSpare = spares.length == 0
                ? Seating.NOBODY
                : spares[Math.floorMod(seating.idOf(holder).value(), spares.length)];
    }

    /** Up to {@code count} standbys by seat. Those that are {@code prepared} for a seat stay if they can. */
    Map<Integer, List<Integer>> choose(final int count, final IntFunction<List<Integer>> prepared) {
        final int[] seats = seating.seatsOf(holder).toArray();
        final int[] heirs = new int[seats.length];
        for (int i = 0; i < seats.length; i++) {
            final int seat = seats[i];
            heirs[i] = prepared.apply(seat).stream()
                    .filter(node -> canInherit(node, seat))
                    .findFirst()
                    .orElse(Seating.NOBODY);
            count(heirs[i], 1);
        }
        // Seats without an heir go first, because they may even out the loads at no cost.
        for (int i = 0; i < seats.length; i++) {
            heirs[i] = heirs[i] == Seating.NOBODY ? improve(seats[i], heirs[i]) : heirs[i];
        }
        int[] before;
        do {
            before = heirs.clone();
            Arrays.setAll(heirs, i -> improve(seats[i], heirs[i]));
        } while (!Arrays.equals(before, heirs));

        final Map<Integer, List<Integer>> chosen = new HashMap<>();
        for (int i = 0; i < seats.length; i++) {
            if (heirs[i] != Seating.NOBODY) {
                chosen.put(seats[i], lineUp(seats[i], heirs[i], count, prepared.apply(seats[i])));
            }
        }
        return chosen;
    }

    private int improve(final int seat, final int heir) {
        count(heir, -1);
        int best = heir;
        for (int i = 1; i < inherited.length; i++) {
            // Ties go to the next node after the holder, so that the first node does not stand by for everybody.
            final int node = (holder + i) % inherited.length;
            if (canInherit(node, seat) && (best == Seating.NOBODY || costOf(node) < costOf(best))) {
                best = node;
            }
        }
        count(best, 1);
        return best;
    }

    private List<Integer> lineUp(final int seat, final int heir, final int count, final List<Integer> prepared) {
        final List<Integer> line = new ArrayList<>(List.of(heir));
        for (int i = 0; i < prepared.size() + inherited.length && line.size() < count; i++) {
            final int node = i < prepared.size() ? prepared.get(i) : (heir + i) % inherited.length;
            if (seating.canTake(node, seat) && !line.contains(node)) {
                line.add(node);
            }
        }
        return line;
    }

    private boolean canInherit(final int node, final int seat) {
        return seating.suits(node, seat) && inherited[node] < seating.roomOf(node);
    }

    private long costOf(final int node) {
        final long rank = node == ownSpare ? 0 : seating.isInReserve(node) ? 1 : 2;
        return (rank << Integer.SIZE) + seating.loadOf(node) + inherited[node];
    }

    private void count(final int heir, final int change) {
        if (heir != Seating.NOBODY) {
            inherited[heir] += change;
        }
    }
}
