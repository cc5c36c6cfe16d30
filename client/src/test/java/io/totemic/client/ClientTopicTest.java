/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.Reason;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientTopicTest {
    /** Seed 9 of the history {@code topic} has shown this, after a batch that the client had to repeat. */
    @Test
    void shouldBeginBeforeItsOwnEventEvenIfThatIsConfirmedAfterTheFirstRead() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        final Place own = new Place(1, 4);
        final Place later = new Place(1, 5);
        node.answers = call -> {
            if (call instanceof TopicCall.ReadEvents) {
                return new Answer.Events(later, null, List.of(), later, false);
            }
            if (call instanceof TopicCall.Publish) {
                return node.received(TopicCall.Publish.class).size() < 3
                        ? new Answer.NotDone(Reason.NOT_READY, "the ring is changing")
                        : new Answer.AtPlace(own);
            }
            return new Answer.Done();
        };
        final Topic<String> topic = TotemicClient.over(node).topic("alerts", String.class);
        final List<Place> starts = new ArrayList<>();

        topic.subscribe(From.now(), "", new TopicListener<>() {
            @Override
            public void onEvent(final Place place, final String key, final String value) {}

            @Override
            public void onStarted(final Place after) {
                starts.add(after);
            }
        });
        topic.publish("key", "own");
        node.runFor(Duration.ofSeconds(2));

        assertThat(starts).singleElement().satisfies(after -> assertThat(after).isLessThan(own));
    }
}
