/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** These bytes are stored and sent, so all later builds must read and write them. */
final class TopicCodecsTest {
    private static final TopicCommand PUBLISH =
            new TopicCommand.Publish(StoredEvent.keyOf("k"), Bytes.of(new byte[] {7, 8}), 4_096, Place.NONE);
    private static final TopicCommand CONFIRMING =
            new TopicCommand.Publish(StoredEvent.keyOf("k"), StoredEvent.keyOf(""), 4_096, new Place(4, 1));
    private static final TopicCommand CONFIGURE = new TopicCommand.Configure(new Retention(1, 512, 3));

    private static <T> void assertPinned(final PayloadCodec<T> codec, final T value, final String hex) {
        final byte[] bytes = HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        assertThat(codec.encode(value)).isEqualTo(bytes);
        assertThat(codec.decode(bytes)).isEqualTo(value);
        IntStream.rangeClosed(0, bytes.length + 1)
                .filter(length -> length != bytes.length)
                .forEach(length -> assertThatThrownBy(() -> codec.decode(Arrays.copyOf(bytes, length)))
                        .isInstanceOf(UnreadableMessageException.class));
    }

    @Test
    void shouldKeepTheBytesOfCommands() {
        assertPinned(TopicCodecs.COMMANDS, PUBLISH, "01 0000000000001000 00000001 6b 00000002 0708");
        assertPinned(TopicCodecs.COMMANDS, CONFIGURE, "02 00000001 0000000000000200 00000003");
        assertPinned(TopicCodecs.COMMANDS, new TopicCommand.Tick(9), "03 0000000000000009");
        assertPinned(TopicCodecs.COMMANDS, new TopicCommand.FindEnd(), "04");
        assertPinned(
                TopicCodecs.COMMANDS,
                CONFIRMING,
                "05 0000000000000004 0000000000000001 0000000000001000 00000001 6b 00000000");
    }

    @Test
    void shouldKeepTheBytesOfResults() {
        assertPinned(
                TopicCodecs.RESULTS, new TopicResult.Accepted(new Place(4, 5)), "01 0000000000000004 0000000000000005");
        assertPinned(TopicCodecs.RESULTS, new TopicResult.Full(2, 1), "02 0000000000000002 0000000000000001");
        assertPinned(TopicCodecs.RESULTS, new TopicResult.Ignored(), "03");
    }

    @Test
    void shouldKeepTheBytesOfStates() {
        TopicState state = TopicState.EMPTY.agreed(new Place(4, 1));
        for (final TopicCommand command : List.of(CONFIGURE, PUBLISH, new TopicCommand.Tick(1), PUBLISH)) {
            state = state.apply(command, Page.justAfter(state.last())).state();
        }
        state = state.agreed(new Place(8, 6))
                .apply(new TopicCommand.Tick(2), new Place(8, 7))
                .state();
        assertPinned(TopicCodecs.STATES, state, """
                01 01 00000001 0000000000000200 00000003 0000000000000002
                0000000000000008 0000000000000006 0000000000000008 0000000000000007
                0000000000000004 0000000000000003 0000000000000001
                00000001 0000000000000008 0000000000000006
                00000001 0000000000000004 0000000000000005 00000001 6b 00000002 0708 0000000000000001
                """);
        assertPinned(
                TopicCodecs.STATES, TopicState.EMPTY, "01 00 7fffffff 0000000001000000 00000000" + "00".repeat(72));
    }

    @Test
    void shouldKeepTheBytesOfAStateWithAMovedEvent() {
        final TopicState state = TopicState.EMPTY
                .agreed(new Place(4, 1))
                .apply(CONFIRMING, new Place(4, 2))
                .state()
                .agreed(new Place(8, 6));

        assertPinned(TopicCodecs.STATES, state, """
                02 0000000000000008 0000000000000006 00 7fffffff 0000000001000000 00000000 0000000000000000
                0000000000000008 0000000000000006 0000000000000008 0000000000000006
                0000000000000004 0000000000000001 0000000000000000
                00000001 0000000000000008 0000000000000005 0000000000000004 0000000000000001
                         0000000000000008 0000000000000006
                00000001 0000000000000008 0000000000000006 00000001 6b 00000000 0000000000000000
                """);
    }
}
