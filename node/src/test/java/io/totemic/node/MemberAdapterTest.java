/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class MemberAdapterTest {

    private static final GroupMember SENDER = new GroupMember(NodeId.of(1), 1);
    private static final int UNREADABLE_NOW = 2;

    private final TestInbox<GroupEvent<Integer>> listener = TestInbox.create();

    /** Regression: the next message was passed on, so the listener missed one without noticing. */
    @Test
    void shouldEndWhenAnErrorHasCostItAMessage() {
        final BehaviorTestKit<MemberEvent> adapter = BehaviorTestKit.create(MemberAdapter.create(
                listener.getRef(),
                event -> listener.getRef().tell(GroupEvent.of(event, new FullHeapAtTwo())),
                () -> {}));
        adapter.run(message(1));
        assertThatThrownBy(() -> adapter.run(message(UNREADABLE_NOW))).isInstanceOf(OutOfMemoryError.class);
        adapter.run(message(3));

        assertThat(adapter.isAlive()).isFalse();
        assertThat(listener.getAllReceived()).hasSize(1);
    }

    private static MemberEvent message(final int number) {
        return new MemberEvent.Delivered(
                "g", SENDER, new Position(new RingId(NodeId.of(1), 4), number, 0), new byte[] {(byte) number});
    }

    private static final class FullHeapAtTwo implements PayloadCodec<Integer> {
        @Override
        public byte[] encode(final Integer message) {
            return new byte[] {message.byteValue()};
        }

        @Override
        public Integer decode(final byte[] payload) {
            if (payload[0] == UNREADABLE_NOW) {
                throw new OutOfMemoryError("planted");
            }
            return (int) payload[0];
        }
    }
}
