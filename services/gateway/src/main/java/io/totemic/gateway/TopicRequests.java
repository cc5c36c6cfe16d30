/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.map.NotDoneException;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.StoredEvent;
import io.totemic.topic.engine.ProxyTopic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The calls of clients to topics. The node holds nothing for a subscriber but its watch. Part of the actor. */
final class TopicRequests {
    private final RunningCalls running;

    TopicRequests(final RunningCalls running) {
        this.running = running;
    }

    void begin(final Question question, final ProxyTopic topic, final long arrivedNs) {
        try {
            final CompletableFuture<Answer> outcome =
                    make(question.call(), topic).toCompletableFuture();
            running.add(question, outcome, outcome, topic::isClosed, arrivedNs);
        } catch (final NotDoneException tooLarge) {
            question.refuse(tooLarge.reason(), tooLarge.explanation());
        }
    }

    private static CompletionStage<Answer> make(final Call call, final ProxyTopic topic) {
        if (call instanceof Call.Publish publish) {
            return topic.publish(StoredEvent.keyOf(publish.key()), TopicStore.checked(publish.value()))
                    .thenApply(Answer.AtPlace::new);
        }
        if (call instanceof Call.ReadEvents read) {
            return topic.read(read.start(), StoredEvent.keyOf(read.prefix())).thenApply(Answer.Events::of);
        }
        return call instanceof Call.DestroyTopic
                ? topic.destroy().thenApply(done -> new Answer.Done())
                : topic.lastPlace().thenApply(Answer.AtPlace::new);
    }
}
