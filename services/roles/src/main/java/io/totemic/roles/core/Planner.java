/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.roles.core.RoleMessage.Condition;
import io.totemic.roles.core.RoleMessage.Offer;
import io.totemic.roles.core.RoleMessage.Orders;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when a {@link Plan} is made, and paces its moves. Every node listens, but only the most senior participant
 * plans. Its successor needs nothing from it, because a plan starts from the queues.
 */
public final class Planner {

    /** How long a plan waits for the offer of a node that is present. */
    private static final long OFFER_TICKS = Beat.ticksOf(5_000);

    private final NodeId self;
    private final long delayTicks;
    private final SortedMap<GroupMember, Offer> offers = new TreeMap<>();
    private final Map<GroupMember, Condition> conditions = new HashMap<>();
    private final SortedSet<NodeId> regulars = new TreeSet<>();
    private final Deque<Plan.Move> moves = new ArrayDeque<>();
    private final Deque<Seat> moving = new ArrayDeque<>();

    /** For each node that has yet to prove able, the one running role that was moved to it. */
    private final Map<NodeId, Seat> trials = new HashMap<>();

    /** What this node has ordered last, or has heard from another planner. */
    private Map<Seat, Order> orders = new LinkedHashMap<>();

    private List<NodeId> present = List.of();
    private Set<NodeId> nodelist = Set.of();
    private Place planned = Place.NONE;
    private Place heard = Place.NONE;
    private long calmTicks;
    private boolean isPlanDue;
    private boolean isReviewDue;
    private boolean isWholeDue = true;

    /** Moves for balance wait {@code delayMs} after the participants have changed. */
    public Planner(final NodeId self, final long delayMs) {
        this.self = self;
        delayTicks = Beat.ticksOf(delayMs);
    }

    public void onLeft(final Set<GroupMember> members) {
        if (offers.keySet().removeAll(members)) {
            calmTicks = 0;
        }
        conditions.keySet().removeAll(members);
    }

    public void onOffer(final GroupMember sender, final Offer offer) {
        offers.put(sender, offer);
        // Under external fencing both parts of a partition have had a table, and their places cannot be compared.
        heard = Place.NONE;
        calmTicks = 0;
        isWholeDue = true;
    }

    public void onCondition(final GroupMember sender, final Condition condition) {
        conditions.put(sender, condition);
        if (!condition.isUnproven() || condition.isBackingOff()) {
            trials.remove(sender.node());
        }
        isPlanDue = true;
    }

    /** Returns whether the orders count. Those of a planner that was cut off can arrive after newer ones. */
    public boolean onOrders(final NodeId sender, final Orders received) {
        if (received.basis().compareTo(heard) < 0) {
            isWholeDue |= sender.equals(self);
            return false;
        }
        heard = received.basis();
        if (!sender.equals(self)) {
            if (received.isWhole()) {
                orders.clear();
            }
            orders.putAll(received.bySeat());
            regulars.addAll(received.regulars());
            isWholeDue = true;
        }
        return true;
    }

    public void onTick() {
        calmTicks++;
        isReviewDue = true;
    }

    /** What to send now, given a table that is in force and the nodes that are configured. */
    public Optional<Orders> next(final Queues queues, final Set<NodeId> configured) {
        if (!present.equals(queues.present()) || !nodelist.equals(configured)) {
            present = queues.present();
            nodelist = Set.copyOf(configured);
            calmTicks = 0;
            isPlanDue = true;
        }
        if (present.indexOf(self) != 0 || queues.place().compareTo(heard) < 0) {
            isWholeDue = true;
            return Optional.empty();
        }
        // Locks also pass on without a plan. Looking once in a tick keeps a burst of changes cheap.
        isPlanDue |= isWholeDue || (isReviewDue && !planned.equals(queues.place()));
        isReviewDue = false;
        final Map<Seat, Order> changes = new LinkedHashMap<>();
        if (isPlanDue) {
            trials.entrySet()
                    .removeIf(trial -> orders.getOrDefault(trial.getValue(), Order.NONE)
                                    .line()
                                    .indexOf(trial.getKey())
                            != 0);
            final List<Participant> nodes = participants();
            if (nodes.isEmpty() || (nodes.size() < Set.copyOf(present).size() && calmTicks < OFFER_TICKS)) {
                return Optional.empty();
            }
            plan(nodes, queues, changes);
        }
        beginMove(queues, changes);
        final boolean isWhole = isWholeDue;
        isWholeDue = false;
        return isWhole || !changes.isEmpty()
                ? Optional.of(new Orders(
                        queues.place(),
                        isWhole,
                        List.copyOf(regulars),
                        isWhole ? new LinkedHashMap<>(orders) : changes))
                : Optional.empty();
    }

    /** A node that has opened its roles again can be in the group twice. The later member counts. */
    private List<Participant> participants() {
        final SortedMap<NodeId, Participant> nodes = new TreeMap<>();
        offers.forEach((member, offer) ->
                nodes.put(member.node(), new Participant(member.node(), offer, conditionOf(member))));
        nodes.keySet().retainAll(present);
        return List.copyOf(nodes.values());
    }

    /** A node that is on trial gets no further role, like one that backs off. */
    private Condition conditionOf(final GroupMember member) {
        final Condition told = conditions.getOrDefault(member, Condition.WELL);
        return trials.containsKey(member.node()) ? new Condition(told.isDraining(), true, told.refused(), true) : told;
    }

    private void plan(final List<Participant> nodes, final Queues queues, final Map<Seat, Order> changes) {
        final Plan plan = Plan.of(nodes, countMissing(nodes), queues.all(), orders);
        orders.keySet().stream()
                .filter(seat -> !plan.orders().containsKey(seat))
                .forEach(seat -> changes.put(seat, Order.NONE));
        moving.clear();
        plan.orders().forEach((seat, order) -> {
            if (!order.equals(orders.get(seat))) {
                changes.put(seat, order);
            }
            order.from().ifPresent(holder -> moving.add(seat));
        });
        orders = plan.orders();
        moves.clear();
        moves.addAll(plan.moves());
        planned = queues.place();
        isPlanDue = false;
    }

    private int countMissing(final List<Participant> nodes) {
        nodes.forEach(node -> regulars.add(node.node()));
        nodes.stream().filter(node -> node.offer().isSpare()).forEach(spare -> regulars.remove(spare.node()));
        regulars.retainAll(nodelist);
        return regulars.size()
                - (int) nodes.stream()
                        .filter(node -> regulars.contains(node.node())
                                && !node.condition().isDraining())
                        .count();
    }

    /** A move needs no deadline here: a node whose listener takes too long refuses the workload, which ends it. */
    private void beginMove(final Queues queues, final Map<Seat, Order> changes) {
        while (!moving.isEmpty() && !orders.get(moving.peek()).isMoving(queues.of(moving.peek()))) {
            moving.remove();
        }
        if (calmTicks >= delayTicks && moving.isEmpty() && !moves.isEmpty()) {
            final Plan.Move move = moves.remove();
            orders.put(move.seat(), move.order());
            changes.put(move.seat(), move.order());
            moving.add(move.seat());
            final NodeId successor = move.order().line().get(0);
            if (participants().stream()
                    .anyMatch(node ->
                            node.node().equals(successor) && node.condition().isUnproven())) {
                trials.put(successor, move.seat());
                moves.clear();
                isPlanDue = true;
            }
        }
    }
}
