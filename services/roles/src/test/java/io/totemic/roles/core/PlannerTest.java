/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableState;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.roles.core.RoleMessage.Offer;
import io.totemic.roles.core.RoleMessage.Orders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PlannerTest {

    private static final GroupMember ONE = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember TWO = new GroupMember(NodeId.of(2), 1);
    private static final Set<NodeId> BOTH = Set.of(ONE.node(), TWO.node());
    private static final Place NOW = new Place(1, 10);
    private static final Seat SEAT = new Seat("a", 0);
    private static final Offer REGULAR = new Offer(Set.of("a"), 1, 0, false, 1);
    private static final TableState PRESENT = TableState.EMPTY
            .acquire(Queues.PRESENCE, new Owner(ONE, 1), true, true, NOW)
            .state()
            .acquire(Queues.PRESENCE, new Owner(TWO, 1), true, true, NOW)
            .state();

    private final Planner planner = new Planner(ONE.node(), 0);
    private final Queues queues = new Queues(
            PRESENT.acquire(SEAT.key(), new Owner(TWO, 2), false, true, NOW).state(), NOW);

    @Test
    void shouldPlanWithoutAnOfferThatNeverComesButTakeNothingAway() {
        planner.onOffer(ONE, REGULAR);
        for (int tick = 0; tick < Beat.ticksOf(5_000); tick++) {
            assertThat(planner.next(queues, BOTH)).isEmpty();
            planner.onTick();
        }
        assertThat(planner.next(queues, BOTH).orElseThrow().bySeat())
                .isEqualTo(Map.of(SEAT, new Order(List.of(ONE.node()), Optional.empty())));
    }

    @Test
    void shouldIgnoreOlderOrdersUntilTheNodesHaveIntroducedThemselvesAgain() {
        assertThat(planner.onOrders(TWO.node(), new Orders(new Place(1, 99), true, List.of(), Map.of())))
                .isTrue();
        assertThat(planner.onOrders(TWO.node(), new Orders(NOW, true, List.of(), Map.of())))
                .isFalse();
        planner.onOffer(ONE, REGULAR);
        planner.onOffer(TWO, REGULAR);
        assertThat(planner.next(queues, BOTH)).map(Orders::isWhole).contains(true);
        assertThat(planner.next(queues, BOTH)).isEmpty();
    }

    @Test
    void shouldFreeASpareWhenTheMissingNodeLeavesTheNodelist() {
        final NodeId missing = NodeId.of(3);
        planner.onOrders(missing, new Orders(NOW, true, List.of(missing), Map.of()));
        planner.onOffer(ONE, REGULAR);
        planner.onOffer(TWO, new Offer(Set.of("a"), 1, 0, true, 1));
        assertThat(planner.next(queues, Set.of(ONE.node(), TWO.node(), missing))
                        .orElseThrow()
                        .bySeat())
                .containsEntry(SEAT, new Order(List.of(TWO.node()), Optional.empty()));
        assertThat(planner.next(queues, BOTH).orElseThrow().bySeat())
                .containsEntry(SEAT, new Order(List.of(ONE.node()), Optional.of(TWO.node())));
    }
}
