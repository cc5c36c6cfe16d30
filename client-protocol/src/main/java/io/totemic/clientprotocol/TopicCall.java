/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.TopicStore;

/** A call to a topic. */
@InternalApi
public sealed interface TopicCall extends Call.ToState {
    String topic();

    @Override
    default StateName state() {
        return new StateName(TopicStore.KIND, topic());
    }

    @Override
    default boolean mayChange() {
        return this instanceof Publish || this instanceof DestroyTopic;
    }

    record Publish(
            String topic, boolean create, Long timeoutMs, String session, String key, Bytes value, Call.Once once)
            implements TopicCall, Call.Numbered {
        public Publish {
            key = Limits.checkedEventKey(key);
            Limits.require(value != null, "value is missing");
        }

        @Override
        public Publish with(final Call.Once number) {
            return new Publish(topic, create, timeoutMs, session, key, value, number);
        }
    }

    /** Begins with the oldest event, unless it has {@code after} or {@code fromNow}. */
    record ReadEvents(String topic, boolean create, Long timeoutMs, Place after, boolean fromNow, String prefix)
            implements TopicCall {
        public ReadEvents {
            prefix = Limits.checkedEventKey(prefix);
            Limits.require(after == null || !fromNow, "give either after or fromNow");
        }

        public From start() {
            if (after != null) {
                return From.after(after);
            }
            return fromNow ? From.now() : From.oldest();
        }
    }

    record LastPlace(String topic, boolean create, Long timeoutMs) implements TopicCall {}

    record WatchTopic(String session, long id, String topic) implements Call.ToWatch {
        @Override
        public StateName state() {
            return new StateName(TopicStore.KIND, topic);
        }
    }

    record DestroyTopic(String topic, Long timeoutMs) implements TopicCall {}
}
