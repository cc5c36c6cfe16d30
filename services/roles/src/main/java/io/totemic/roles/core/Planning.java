/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import io.totemic.roles.core.RoleMessage.Offer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The steps in which one {@link Plan} is made. */
final class Planning {

    private final Map<Seat, List<NodeId>> queues;
    private final Map<Seat, Order> previous;
    private final Seating seating;
    private final int standbys;

    /** For each seat, the nodes that were told to get ready for it or are in its queue. */
    private final List<List<Integer>> prepared;

    Planning(final List<Participant> nodes, final Map<Seat, List<NodeId>> queues, final Map<Seat, Order> previous) {
        this.queues = queues;
        this.previous = previous;
        // Nodes differ while a deploy changes the redundancy. None may then see more actives than it expects.
        final Offer least = nodes.stream()
                .map(Participant::offer)
                .min(Comparator.comparingInt(Offer::actives).thenComparingInt(Offer::standbys))
                .orElseThrow();
        standbys = least.standbys();
        seating = new Seating(nodes, least.actives());
        prepared = seating.seats.stream().map(this::preparedFor).toList();
    }

    private List<Integer> preparedFor(final Seat seat) {
        final List<Integer> nodes = new ArrayList<>();
        previous.getOrDefault(seat, Order.NONE).line().forEach(node -> nodes.add(seating.indexOf(node)));
        queueOf(seat).forEach(node -> nodes.add(seating.indexOf(node)));
        return nodes;
    }

    Plan plan(final int missing) {
        keepHolders();
        keepMoves();
        seating.vacancies()
                .forEach(seat -> prepared.get(seat).stream()
                        .filter(node -> seating.canTake(node, seat) && !isBetterElsewhere(seat, node))
                        .findFirst()
                        .ifPresent(node -> seating.give(seat, node)));
        seating.chooseReserve(missing);
        fillVacancies();
        final Map<Seat, Order> orders = orders();
        return new Plan(orders, moves(orders));
    }

    private void keepHolders() {
        for (int seat = 0; seat < seating.seats.size(); seat++) {
            final int holder = holderOf(seating.seats.get(seat));
            if (seating.suits(holder, seat)) {
                seating.give(seat, holder);
            }
        }
    }

    /** The holder may have stopped its work already, so a move is not called off without need. */
    private void keepMoves() {
        for (int index = 0; index < seating.seats.size(); index++) {
            final Seat seat = seating.seats.get(index);
            final Order order = previous.getOrDefault(seat, Order.NONE);
            if (order.isMoving(queueOf(seat)) && !order.line().isEmpty()) {
                final int successor = seating.indexOf(order.line().get(0));
                if (seating.canTake(successor, index)) {
                    seating.give(index, successor);
                }
            }
        }
    }

    private void fillVacancies() {
        final BitSet vacant = new BitSet();
        seating.vacancies().forEach(vacant::set);
        // If room is short, each workload gets one active node before any gets a second.
        IntStream.range(0, seating.actives)
                .forEach(taken -> seating.vacancies()
                        .filter(seat -> seating.takenBeside(seat) == taken)
                        .forEach(this::giveToLightest));
        // Nobody has begun to work on these seats, so they move for free.
        final boolean isAnyRunning = vacant.stream().anyMatch(this::isRunning);
        new Balancing(seating, vacant::get, node -> !isAnyRunning || !isBackingOff(node), step -> true).run();
    }

    /** A role that still runs, as on a node that drains, goes to a node in doubt only if no other can take it. */
    private boolean isBetterElsewhere(final int seat, final int node) {
        return isBackingOff(node)
                && isRunning(seat)
                && seating.allNodes().anyMatch(other -> !isBackingOff(other) && seating.canTake(other, seat));
    }

    private boolean isRunning(final int seat) {
        final int holder = holderOf(seating.seats.get(seat));
        return holder != Seating.NOBODY
                && seating.nodes.get(holder).condition().isDraining()
                && !seating.nodes.get(holder).refuses(seating.seats.get(seat).workload());
    }

    private boolean isBackingOff(final int node) {
        return seating.nodes.get(node).condition().isBackingOff();
    }

    private void giveToLightest(final int seat) {
        seating.allNodes()
                .filter(node -> seating.canTake(node, seat) && !isBetterElsewhere(seat, node))
                .reduce((one, other) -> seating.weightOf(other) < seating.weightOf(one) ? other : one)
                .ifPresent(node -> seating.give(seat, node));
    }

    private Map<Seat, Order> orders() {
        final Map<Integer, List<Integer>> waiting = new HashMap<>();
        if (standbys > 0) {
            seating.allNodes()
                    .forEach(node -> waiting.putAll(new Standbys(seating, node).choose(standbys, prepared::get)));
        }
        final Map<Seat, Order> orders = new LinkedHashMap<>();
        for (int seat = 0; seat < seating.seats.size(); seat++) {
            if (seating.holderOf(seat) != Seating.NOBODY) {
                final List<NodeId> line = new ArrayList<>(List.of(seating.idOf(seating.holderOf(seat))));
                waiting.getOrDefault(seat, List.of()).forEach(node -> line.add(seating.idOf(node)));
                orders.put(seating.seats.get(seat), orderOf(seating.seats.get(seat), List.copyOf(line)));
            }
        }
        queues.keySet().forEach(seat -> orders.computeIfAbsent(seat, unwanted -> orderOf(seat, List.of())));
        orders.values().removeIf(Order.NONE::equals);
        return orders;
    }

    /** A holder that has left or refuses the workload lets go by itself. It may hang, so no move waits for it. */
    private Order orderOf(final Seat seat, final List<NodeId> line) {
        final int holder = holderOf(seat);
        final boolean isMove = holder != Seating.NOBODY
                && line.indexOf(seating.idOf(holder)) != 0
                && !seating.nodes.get(holder).refuses(seat.workload());
        return new Order(line, isMove ? Optional.of(seating.idOf(holder)) : Optional.empty());
    }

    private List<Plan.Move> moves(final Map<Seat, Order> orders) {
        final BitSet running = new BitSet();
        for (int seat = 0; seat < seating.seats.size(); seat++) {
            final int holder = seating.holderOf(seat);
            running.set(seat, holder != Seating.NOBODY && holder == holderOf(seating.seats.get(seat)));
        }
        final Balancing balancing = new Balancing(
                seating,
                running::get,
                node -> !isBackingOff(node),
                step -> orders.get(seating.seats.get(step.seat())).line().contains(seating.idOf(step.to())));
        return balancing.run().stream().map(step -> moveOf(step, orders)).toList();
    }

    private Plan.Move moveOf(final Balancing.Step step, final Map<Seat, Order> orders) {
        final Seat seat = seating.seats.get(step.seat());
        final NodeId from = seating.idOf(step.from());
        final List<NodeId> line = new ArrayList<>(orders.get(seat).line());
        // The standbys stay. The holder becomes one if there is a place left.
        Collections.rotate(line, -1);
        line.add(0, seating.idOf(step.to()));
        return new Plan.Move(
                seat, new Order(line.stream().distinct().limit(1L + standbys).toList(), Optional.of(from)));
    }

    private List<NodeId> queueOf(final Seat seat) {
        return queues.getOrDefault(seat, List.of());
    }

    private int holderOf(final Seat seat) {
        final List<NodeId> queue = queueOf(seat);
        return queue.isEmpty() ? Seating.NOBODY : seating.indexOf(queue.get(0));
    }
}
