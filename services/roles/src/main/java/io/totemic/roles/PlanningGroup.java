/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.SendResult;
import io.totemic.roles.core.Duties;
import io.totemic.roles.core.Planner;
import io.totemic.roles.core.Queues;
import io.totemic.roles.core.RoleCodec;
import io.totemic.roles.core.RoleMessage;
import io.totemic.spi.NodeServices;
import java.util.Optional;
import java.util.SortedSet;

/**
 * This node's part in the group in which offers and orders travel. One message is under way at a time, and the next is
 * made only when it can be sent, so none queue up. Part of the actor.
 */
final class PlanningGroup {

    private final OpenRoles open;
    private final Group<byte[]> group;
    private RoleMessage.Offer offer;
    private final Duties duties;
    private final Planner planner;
    private final Runnable onSent;

    private boolean isSending;
    private boolean isOfferDue = true;
    private boolean isConditionDue = true;

    /** Each condition costs a plan, and thousands of workloads can fail at once. */
    private boolean hasReportedInTick;

    private long unreadable;

    /** {@code onSent} runs on any thread, and must lead to {@link #onSent}. */
    PlanningGroup(final OpenRoles open, final Group<byte[]> group, final Duties duties, final Runnable onSent) {
        this.open = open;
        this.group = group;
        this.duties = duties;
        this.onSent = onSent;
        offer = open.redundancy.offerOf(open.workloads);
        planner = new Planner(
                group.self().node(), open.redundancy.rebalanceDelay().toMillis());
    }

    void on(final GroupEvent<byte[]> event) {
        if (event instanceof GroupEvent.ConfigurationChanged<byte[]> changed) {
            planner.onLeft(changed.left().keySet());
            if (!changed.joined().isEmpty()) {
                introduce();
            }
        } else if (event instanceof GroupEvent.Delivered<byte[]> delivered) {
            RoleCodec.decode(delivered.message())
                    .ifPresentOrElse(
                            message -> onMessage(delivered.sender(), message), () -> onUnreadable(delivered.sender()));
        }
    }

    private void onMessage(final GroupMember sender, final RoleMessage message) {
        if (message instanceof RoleMessage.Offer other) {
            planner.onOffer(sender, other);
            if (other.actives() != offer.actives() || other.standbys() != offer.standbys()) {
                OpenRoles.LOG.warn(
                        "{}: node {} has Redundancy.of({}, {}), and this node {}; the lower one counts",
                        open.group,
                        sender.node(),
                        other.actives(),
                        other.standbys(),
                        open.redundancy);
            }
        } else if (message instanceof RoleMessage.Condition condition) {
            planner.onCondition(sender, condition);
        } else if (message instanceof RoleMessage.Orders orders && planner.onOrders(sender.node(), orders)) {
            duties.onOrders(orders.bySeat(), orders.isWhole());
        }
    }

    private void onUnreadable(final GroupMember sender) {
        if (Long.bitCount(++unreadable) == 1) {
            OpenRoles.LOG.warn("{}: dropped {} unreadable messages, the last from {}", open.group, unreadable, sender);
        }
    }

    /** Tells the others about this node again, which makes the planner send the whole plan. */
    void introduce() {
        isOfferDue = true;
        isConditionDue = true;
    }

    void onWorkloads(final SortedSet<String> listed) {
        offer = open.redundancy.offerOf(listed);
        isOfferDue = true;
    }

    void onTick() {
        hasReportedInTick = false;
        planner.onTick();
    }

    void onSent() {
        isSending = false;
    }

    /** Sends what is due. {@code queues} is empty unless this node takes part in a table that is in force. */
    void speak(final Optional<Queues> queues) {
        if (!isSending) {
            next(queues).ifPresent(message -> {
                isSending = true;
                send(RoleCodec.encode(message));
            });
        }
    }

    /** The condition goes before the offer, or a node that drains could be given roles in between. */
    private Optional<? extends RoleMessage> next(final Optional<Queues> queues) {
        if (isConditionDue || (duties.hasNewCondition() && !hasReportedInTick)) {
            isConditionDue = false;
            hasReportedInTick = true;
            return Optional.of(duties.takeCondition());
        }
        if (isOfferDue) {
            isOfferDue = false;
            return Optional.of(offer);
        }
        return queues.flatMap(now -> planner.next(
                now, NodeServices.of(open.node).primaryRule().votes().keySet()));
    }

    private void send(final byte[] payload) {
        group.offer(payload).thenAccept(result -> {
            if (result instanceof SendResult.TryAgain) {
                group.whenOpen().thenRun(() -> send(payload));
                return;
            }
            if (result instanceof SendResult.TooLarge) {
                OpenRoles.LOG.error("{}: the plan is too large to send; use fewer or shorter workloads", open.group);
            }
            onSent.run();
        });
    }
}
