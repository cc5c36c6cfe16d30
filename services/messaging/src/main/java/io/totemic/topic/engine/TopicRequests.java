/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Followed;
import io.totemic.spi.GuestCall;
import io.totemic.spi.OpenState;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.StoredEvent;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The calls of clients to topics. The node holds nothing for a subscriber but its watch. Part of the actor. */
final class TopicRequests implements ClientRequests {

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session) {
        return make(call, (ProxyTopic) state, Optional.empty());
    }

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session, final GuestCall guest) {
        return make(call, (ProxyTopic) state, Optional.of(guest));
    }

    private static Running make(final Call call, final ProxyTopic topic, final Optional<GuestCall> guest) {
        return call instanceof TopicCall.DestroyTopic
                ? Running.untilVerdict(topic::destroy)
                : Running.of(answer(call, topic, guest));
    }

    @Override
    public Optional<Followed> follow(final OpenState state, final Runnable onChanged) {
        // A topic says only that it has changed, and says so each time.
        final AtomicBoolean isAnnounced = new AtomicBoolean();
        final Subscription subscription = ((ProxyTopic) state).follow(() -> {
            if (!isAnnounced.getAndSet(true)) {
                onChanged.run();
            }
        });
        final Supplier<Optional<SortedSet<Bytes>>> takeChanges = () -> {
            isAnnounced.set(false);
            return Optional.empty();
        };
        return Optional.of(new Followed(state::isClosed, takeChanges, () -> Place.NONE, subscription));
    }

    private static CompletionStage<Answer> answer(
            final Call call, final ProxyTopic topic, final Optional<GuestCall> guest) {
        if (call instanceof TopicCall.Publish publish) {
            return topic.publish(StoredEvent.keyOf(publish.key()), TopicStore.checked(publish.value()), guest)
                    .thenApply(Answer.AtPlace::new);
        }
        if (call instanceof TopicCall.ReadEvents read) {
            return topic.read(read.start(), StoredEvent.keyOf(read.prefix())).thenApply(Answer.Events::of);
        }
        return topic.lastPlace().thenApply(Answer.AtPlace::new);
    }
}
