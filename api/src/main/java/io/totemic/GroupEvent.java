/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import java.util.List;
import java.util.SortedMap;

/**
 * What a member of a group receives. {@link Delivered}, {@link Unreadable} and {@link ConfigurationChanged} arrive in
 * the same order at all members: members that pass from one configuration to the next together have received the same
 * events in between.
 *
 * @param <T> type of the messages
 */
public sealed interface GroupEvent<T> {

    /** Name of the group. */
    String group();

    /**
     * The class of the events of any group, for message adapters:
     * {@code context.messageAdapter(GroupEvent.classOf(), Told::new)}.
     */
    @SuppressWarnings("unchecked") // class objects carry no type arguments
    static <T> Class<GroupEvent<T>> classOf() {
        return (Class<GroupEvent<T>>) (Class<?>) GroupEvent.class;
    }

    /** Converts {@code event}, decoding its message with {@code codec}. */
    static <T> GroupEvent<T> of(final MemberEvent event, final PayloadCodec<T> codec) {

        if (event instanceof MemberEvent.Delivered delivered) {
            return read(delivered, codec);
        }
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            return new ConfigurationChanged<>(
                    changed.group(), changed.configuration(), changed.members(), changed.joined(), changed.left());
        }
        return new FlowControl<>(event.group());
    }

    private static <T> GroupEvent<T> read(final MemberEvent.Delivered delivered, final PayloadCodec<T> codec) {
        final T message;
        try {
            message = codec.decode(delivered.payload());
        } catch (final RuntimeException e) {
            return new Unreadable<>(
                    delivered.group(),
                    delivered.sender(),
                    delivered.position(),
                    delivered.payload(),
                    e instanceof UnreadableMessageException ? e.getMessage() : e.toString());
        }
        return new Delivered<>(delivered.group(), delivered.sender(), delivered.position(), message);
    }

    /**
     * A message.
     *
     * @param sender the member that sent it, possibly the receiver itself
     * @param position its position in the order
     * @param message the message, decoded separately for each receiver
     */
    record Delivered<T>(String group, GroupMember sender, Position position, T message) implements GroupEvent<T> {}

    /**
     * A message that this member cannot decode. It keeps its position, so that the order is the same at members that
     * can.
     *
     * @param sender the member that sent it
     * @param position its position in the order
     * @param payload its bytes, which must not be modified
     * @param reason why it cannot be decoded
     */
    record Unreadable<T>(String group, GroupMember sender, Position position, byte[] payload, String reason)
            implements GroupEvent<T> {}

    /**
     * The configuration of the group has changed.
     *
     * <p>The first event that a member receives is its own join. After a change of the ring, a regular configuration
     * arrives first without the members that the new ring adds, then, on the same ring, with them: a member that was
     * away and has returned is reported as having left and joined. A transitional configuration removes no member from
     * the group, but only members on its nodes are certain to receive the events that follow it, up to the next regular
     * configuration.
     *
     * @param configuration the ring under the group, and its quorum
     * @param members all members after the change, in ascending order
     * @param joined the members that joined, each with the reason
     * @param left the members that left, each with the reason
     */
    record ConfigurationChanged<T>(
            String group,
            GroupConfiguration configuration,
            List<GroupMember> members,
            SortedMap<GroupMember, ChangeReason> joined,
            SortedMap<GroupMember, ChangeReason> left)
            implements GroupEvent<T> {}

    /**
     * Not part of the order: a multicast of this member was refused with {@code TryAgain}, and would be accepted now.
     */
    record FlowControl<T>(String group) implements GroupEvent<T> {}
}
