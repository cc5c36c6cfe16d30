/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the moves that make room for vacant seats, and that even out the loads. If nodes list different workloads, one
 * move may not be enough: A can relieve B only after C has relieved A. So this searches for chains of moves.
 *
 * <p>Each chain fills a seat or lowers the sum of the squared weights, which is why balancing comes to rest.
 */
final class Balancing {

    /** Bounds the cost of one plan. The next plan goes on from there. */
    private static final int STEPS_MAX = 128;

    record Step(int seat, int from, int to) {}

    private final Seating seating;
    private final IntPredicate isMovable;
    private final IntPredicate mayReceive;
    private final Predicate<Step> isPrepared;
    private final List<Step> steps = new ArrayList<>();

    /** {@code isMovable} is asked about seats, and {@code mayReceive} about nodes. Prepared steps are preferred. */
    Balancing(
            final Seating seating,
            final IntPredicate isMovable,
            final IntPredicate mayReceive,
            final Predicate<Step> isPrepared) {
        this.seating = seating;
        this.isMovable = isMovable;
        this.mayReceive = mayReceive;
        this.isPrepared = isPrepared;
    }

    /** Changes the seating, and returns the moves in an order in which each finds room. */
    List<Step> run() {
        final BitSet hopeless = new BitSet();
        seating.vacancies().forEach(seat -> makeRoomFor(seat, hopeless));
        hopeless.clear();
        while (steps.size() < STEPS_MAX && hopeless.cardinality() < seating.nodes.size()) {
            final int heaviest = seating.allNodes()
                    .filter(node -> !hopeless.get(node))
                    .boxed()
                    .max(Comparator.comparingInt(seating::weightOf))
                    .orElseThrow();
            hopeless.set(heaviest, !relieve(heaviest, seating.weightOf(heaviest) - 1));
        }
        return steps;
    }

    private void makeRoomFor(final int seat, final BitSet hopeless) {
        for (int node = 0; node < seating.nodes.size() && steps.size() < STEPS_MAX; node++) {
            if (!hopeless.get(node) && seating.suits(node, seat) && seating.roomOf(node) == 0) {
                if (relieve(node, Integer.MAX_VALUE)) {
                    seating.give(seat, node);
                    return;
                }
                hopeless.set(node);
            }
        }
    }

    /** Shifts one seat's load from this node to the lightest one that it can reach, if that is below the limit. */
    private boolean relieve(final int source, final int weightLimit) {
        final List<Integer> targets = seating.allNodes()
                .filter(node -> node != source && seating.roomOf(node) > 0 && seating.weightOf(node) < weightLimit)
                .boxed()
                .sorted(Comparator.comparingInt(seating::weightOf))
                .toList();
        if (targets.isEmpty()) {
            return false;
        }
        final int[] givers = giversFrom(source);
        final Optional<Integer> target =
                targets.stream().filter(node -> givers[node] != Seating.NOBODY).findFirst();
        for (int to = target.orElse(source); to != source; to = givers[to]) {
            move(givers[to], to);
        }
        return target.isPresent();
    }

    /** For each node, the one before it on a shortest chain from the source. */
    private int[] giversFrom(final int source) {
        final int[] givers = new int[seating.nodes.size()];
        Arrays.fill(givers, Seating.NOBODY);
        givers[source] = source;
        final Deque<Integer> reached = new ArrayDeque<>(List.of(source));
        while (!reached.isEmpty()) {
            final int from = reached.remove();
            for (int to = 0; to < givers.length; to++) {
                if (givers[to] == Seating.NOBODY
                        && mayReceive.test(to)
                        && seating.roomOf(to) >= 0
                        && choices(from, to).findFirst().isPresent()) {
                    givers[to] = from;
                    reached.add(to);
                }
            }
        }
        return givers;
    }

    private void move(final int from, final int to) {
        final Step step = choices(from, to)
                .filter(isPrepared)
                .findFirst()
                .or(() -> choices(from, to).findFirst())
                .orElseThrow();
        seating.give(step.seat, to);
        steps.add(step);
    }

    private Stream<Step> choices(final int from, final int to) {
        return seating.seatsOf(from)
                .filter(seat -> isMovable.test(seat) && seating.suits(to, seat))
                .mapToObj(seat -> new Step(seat, from, to));
    }
}
