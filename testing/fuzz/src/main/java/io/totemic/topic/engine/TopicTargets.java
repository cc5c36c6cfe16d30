/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.fuzz.CodecTarget;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.util.List;

/** What the replicas of a topic send to each other. Commands and states are also applied, and read. */
public final class TopicTargets {
    private static final Bytes KEY = StoredEvent.keyOf("k");
    private static final TopicCommand PUBLISH = new TopicCommand.Publish(KEY, KEY, 4_096, Place.NONE);
    private static final TopicCommand CONFIRMING = new TopicCommand.Publish(KEY, KEY, 4_096, new Place(8, 9));
    private static final TopicCommand CONFIGURE = new TopicCommand.Configure(new Retention(2, 512, 1));
    private static final TopicState STATE = after(
            after(after(TopicState.EMPTY.agreed(new Place(4, 1)), CONFIGURE), PUBLISH)
                    .agreed(new Place(8, 9)),
            PUBLISH);

    private TopicTargets() {}

    /** All kinds of commands. */
    public static FuzzTarget commands() {
        return new CodecTarget<>(
                TopicCodecs.COMMANDS,
                List.of(
                        PUBLISH,
                        CONFIGURE,
                        new TopicCommand.Tick(1),
                        new TopicCommand.FindEnd(),
                        CONFIRMING,
                        new TopicCommand.Trim(256),
                        new TopicCommand.Publish(KEY, KEY, 4_096, new Place(8, 9), 256)),
                command -> use(inNewLife(after(STATE, command))));
    }

    /** The results that are sent with a state. */
    public static FuzzTarget results() {
        return new CodecTarget<>(
                TopicCodecs.RESULTS,
                List.of(new TopicResult.Accepted(STATE.last()), new TopicResult.Full(2, 1), new TopicResult.Ignored()),
                result -> {});
    }

    /** Whole topics. No place follows the greatest index. */
    public static FuzzTarget states() {
        return new CodecTarget<>(
                TopicCodecs.STATES,
                List.of(TopicState.EMPTY, STATE, inNewLife(after(STATE, CONFIRMING))),
                state -> use(state.last().index() == -1 ? state : after(state, PUBLISH)));
    }

    private static TopicState after(final TopicState state, final TopicCommand command) {
        return state.apply(command, Page.justAfter(state.last())).state();
    }

    private static TopicState inNewLife(final TopicState state) {
        return state.agreed(new Place(12, 100));
    }

    private static void use(final TopicState state) {
        Expect.that(
                TopicCodecs.STATES.decode(TopicCodecs.STATES.encode(state)).equals(state),
                "a topic that is received is the one that was sent");
        Page page = state.page(Place.NONE, KEY);
        while (page.hasMore()) {
            page = state.page(page.next(), KEY);
            Expect.that(page.next().compareTo(page.after()) > 0, "a subscriber gets on");
        }
    }
}
