/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.systemtests.harness.Child;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * One membership of one group. Reports the hash of what was delivered between each two views: members that saw both
 * must have received the same in between. Ends when it leaves.
 */
final class ChurnListener extends AbstractBehavior<MemberEvent> {

    /** Length of a message, which begins with its number within the membership of its sender. */
    static final int MESSAGE_BYTES = 100;

    private final int self;
    private final Map<GroupMember, Long> numbers = new HashMap<>();
    private String view = "";
    private long messages;
    private final OrderHash hash = new OrderHash();

    static Behavior<MemberEvent> create(final int self) {
        return Behaviors.setup(context -> new ChurnListener(context, self));
    }

    private ChurnListener(final ActorContext<MemberEvent> context, final int self) {
        super(context);
        this.self = self;
    }

    static byte[] message(final long number) {
        return ByteBuffer.allocate(MESSAGE_BYTES).putLong(number).array();
    }

    @Override
    public Receive<MemberEvent> createReceive() {
        return newReceiveBuilder()
                .onMessage(MemberEvent.Delivered.class, this::onDelivered)
                .onMessage(MemberEvent.ConfigurationChanged.class, this::onChanged)
                .onMessage(MemberEvent.FlowControl.class, open -> this)
                .build();
    }

    private Behavior<MemberEvent> onDelivered(final MemberEvent.Delivered delivered) {
        final long number = ByteBuffer.wrap(delivered.payload()).getLong();
        messages++;
        hash.mix(delivered.sender().hashCode());
        hash.mix(delivered.position().seq());
        hash.mix(delivered.position().index());
        hash.mix(number);
        final Long last = numbers.put(delivered.sender(), number);
        if (last != null && last + 1 != number) {
            Child.report("FAULT " + delivered.group() + " " + delivered.sender() + " " + last + " " + number);
        }
        return this;
    }

    private Behavior<MemberEvent> onChanged(final MemberEvent.ConfigurationChanged changed) {
        final String next = changed.configuration().kind() + "/"
                + changed.configuration().ringId() + "/"
                + words(changed.members()) + "+" + words(changed.joined().keySet()) + "-"
                + words(changed.left().keySet());
        if (!view.isEmpty()) {
            Child.report("BETWEEN " + changed.group() + " " + view + " " + next + " " + messages + " " + hash);
        }
        // A member that comes back counts from the beginning.
        changed.left().keySet().forEach(numbers::remove);
        view = next;
        messages = 0;
        hash.reset();
        final boolean hasLeft = changed.left().keySet().stream()
                .anyMatch(member -> (int) member.node().unsigned() == self
                        && !changed.members().contains(member));
        return hasLeft ? Behaviors.stopped() : this;
    }

    private static String words(final Iterable<GroupMember> members) {
        final StringBuilder text = new StringBuilder();
        members.forEach(member -> text.append(text.isEmpty() ? "" : ",").append(member));
        return text.toString();
    }
}
