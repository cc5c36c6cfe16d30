/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.group.MemberEvent;

/** Converts the events of a group from bytes to typed messages. */
@InternalApi
public final class EventReader {

    private EventReader() {}

    public static <T> GroupEvent<T> read(final MemberEvent event, final PayloadCodec<T> codec) {
        if (event instanceof MemberEvent.Delivered delivered) {
            return read(delivered, codec);
        }
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            return new GroupEvent.ConfigurationChanged<>(
                    changed.group(), changed.configuration(), changed.members(), changed.joined(), changed.left());
        }
        return new GroupEvent.FlowControl<>(event.group());
    }

    private static <T> GroupEvent<T> read(final MemberEvent.Delivered delivered, final PayloadCodec<T> codec) {
        final T message;
        try {
            message = codec.decode(delivered.payload());
        } catch (final RuntimeException e) {
            return new GroupEvent.Unreadable<>(
                    delivered.group(),
                    delivered.sender(),
                    delivered.position(),
                    delivered.payload(),
                    e instanceof UnreadableMessageException ? e.getMessage() : e.toString());
        }
        return new GroupEvent.Delivered<>(delivered.group(), delivered.sender(), delivered.position(), message);
    }
}
