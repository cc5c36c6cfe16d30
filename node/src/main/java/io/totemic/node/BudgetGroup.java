/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/**
 * The group in which nodes tell each other their budgets and the sizes of their states. A node is a member while it has
 * a replica. Events are handled on the ring loop, so that no blocked application leaves a node with outdated figures.
 */
final class BudgetGroup {
    static final String NAME = StateBudget.GROUP;

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** One membership, from its join to its leave. */
    private final class Membership implements MemberListener {
        private ByteGroup group;
        private boolean hasConfiguration;
        private boolean isSending;
        private boolean isOver;
        private long unreadable;

        @Override
        public void onEvents(final List<MemberEvent> events) {
            synchronized (BudgetGroup.this) {
                if (!isOver) {
                    events.forEach(this::onEvent);
                }
            }
        }

        private void onEvent(final MemberEvent event) {
            if (event instanceof MemberEvent.ConfigurationChanged changed) {
                hasConfiguration = true;
                budget.onMembers(
                        node.self(),
                        NodeSet.copyOf(changed.members().stream()
                                .map(GroupMember::node)
                                .distinct()
                                .toList()));
            } else if (event instanceof MemberEvent.Delivered delivered
                    && !budget.onMessage(delivered.sender().node(), delivered.payload())
                    && Long.bitCount(++unreadable) == 1) {
                REPLICA.warn("{} messages in the group {} were unreadable, and were dropped", unreadable, NAME);
            }
        }

        private void onJoined(final ByteGroup joined) {
            synchronized (BudgetGroup.this) {
                group = joined;
                if (isOver) {
                    group.leave();
                }
                announce();
            }
        }

        private void announce() {
            if (group != null && hasConfiguration && !isSending && !isOver) {
                budget.takeAnnouncement().ifPresent(message -> {
                    isSending = true;
                    group.port().multicastOnCredit(List.of(message), this::onSent);
                });
            }
        }

        private void onSent() {
            synchronized (BudgetGroup.this) {
                isSending = false;
                announce();
            }
        }

        private void leave() {
            isOver = true;
            if (group != null) {
                group.leave();
            }
        }
    }

    private final TotemicNode node;
    private final StateBudget budget;

    /** Null while this node has no replica. */
    private Membership membership;

    BudgetGroup(final TotemicNode node, final StateBudget budget) {
        this.node = node;
        this.budget = budget;
    }

    /** Joins, announces or leaves, as the budget needs it now. */
    synchronized void update() {
        final boolean isNeeded = budget.needsExchange();
        if (isNeeded && membership == null) {
            membership = new Membership();
            final CompletionStage<ByteGroup> joined = node.joinForProcess(NAME, 0, membership, null, 0);
            joined.thenAccept(membership::onJoined);
        } else if (isNeeded) {
            membership.announce();
        } else if (membership != null) {
            membership.leave();
            membership = null;
        }
    }
}
