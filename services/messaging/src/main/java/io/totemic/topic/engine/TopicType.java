/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.TotemicNode;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenStates;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicEngine;
import io.totemic.topic.TopicStore;

/** Topics, as the rest of a node knows them. */
public final class TopicType implements TopicEngine {

    @Override
    public <T> ReplicatedTopic<T> open(final TotemicNode node, final String name, final Choices<T> choices) {
        final String group = TopicStore.KIND.checkedGroupOf(name);
        final OpenStates states = NodeServices.of(node).openStates();
        final ProxyTopic replica =
                states.open(group, choices.replication().isDurable(), () -> new ProxyTopic(node, group, choices));
        return new ReplicatedTopic<>(name, replica, choices.codec(), replica.whenStopped());
    }
}
