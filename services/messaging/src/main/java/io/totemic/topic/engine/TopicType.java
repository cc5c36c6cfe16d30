/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Content;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import io.totemic.spi.StateType;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicEngine;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Topics, as the rest of a node knows them. */
public final class TopicType implements StateType, TopicEngine {

    static final String EVENTS = "topic-events";

    @Override
    public <T> ReplicatedTopic<T> open(
            final TotemicNode node, final String name, final Choices<T> choices, final boolean isShared) {
        final String group = TopicStore.KIND.checkedGroupOf(name);
        final OpenStates.Use<ProxyTopic> use = NodeServices.of(node)
                .openStates()
                .use(new OpenStates.Wish<>(
                        group,
                        choices.replication().isDurable(),
                        isShared,
                        ProxyTopic.class,
                        open -> open.fits(choices),
                        () -> new ProxyTopic(node, group, choices)));
        use.state().showWith(choices.codec());
        final TopicHandle handle = new TopicHandle(use, NodeServices.of(node).localCalls());
        return new ReplicatedTopic<>(
                name, handle, choices.codec(), handle::whenOver, node.services().activities());
    }

    @Override
    public StateKind kind() {
        return TopicStore.KIND;
    }

    /** Settings without a bound leave the retention to the applications. */
    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        final String group = TopicStore.KIND.checkedGroupOf(name);
        final Choices<?> any = TopicSettings.of(PayloadCodec.BYTES).on(node);
        return NodeServices.of(node).openStates().open(group, true, () -> new ProxyTopic(node, group, any));
    }

    @Override
    public Content inspect(final String group, final Content ofReplica, final OpenStates open) {
        final IntSummaryStatistics lags = open.find(group, ProxyTopic.class)
                .map(ProxyTopic::lags)
                .orElseGet(IntStream::empty)
                .summaryStatistics();
        return lags.getCount() > 0 && ofReplica instanceof Content.Lists content
                ? content.with(new TreeMap<>(Map.of("subscribers", lags.getCount(), "lag", (long) lags.getMax())))
                : ofReplica;
    }

    @Override
    public List<String> lists() {
        return List.of(EVENTS);
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                new Metric("topic_removed_events", true, "Events that a topic no longer retains.", "removed"),
                new Metric(
                        "topic_subscribers",
                        false,
                        "Subscribers that the application on this node has.",
                        "subscribers"),
                new Metric(
                        "topic_subscriber_lag_events",
                        false,
                        "Retained events that the slowest of those subscribers has still to pass.",
                        "lag"));
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new TopicRequests());
    }
}
