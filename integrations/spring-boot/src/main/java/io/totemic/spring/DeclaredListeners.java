/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.Spelling;
import io.totemic.client.Coordinator;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Subscription;
import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/** Turns the methods with {@link JobListener} and {@link TopicSubscriber} into what starts their subscriptions. */
record DeclaredListeners(
        ConfigurableListableBeanFactory beans,
        Environment environment,
        Coordinator coordinator,
        TotemicProperties properties,
        ObservedJobs observed) {

    /** Opens the queues and topics, also those that this instance does not consume, since each node needs them. */
    List<Supplier<Subscription>> open() {
        final List<Supplier<Subscription>> starts = new ArrayList<>();
        final Map<String, BeanMethod<JobListener>> byQueue = new HashMap<>();
        for (final BeanMethod<JobListener> listener : BeanMethod.allIn(beans, JobListener.class)) {
            final String queue = environment.resolveRequiredPlaceholders(
                    listener.annotation().value());
            final BeanMethod<JobListener> other = byQueue.put(queue, listener);
            listener.require(
                    other == null, other + " listens to queue " + queue + " too, and each would get half of the jobs");
            consumerOf(queue, listener).ifPresent(starts::add);
        }
        properties.queues().keySet().stream()
                .filter(key -> byQueue.keySet().stream().noneMatch(queue -> isKeyOf(key, queue)))
                .forEach(key -> NodeLoggers.get("totemic.MAIN")
                        .warn("totemic.queues.{} has no effect, because no @JobListener has that queue", key));
        BeanMethod.allIn(beans, TopicSubscriber.class).forEach(subscriber -> starts.add(subscriberOf(subscriber)));
        return starts;
    }

    /** A variable of the environment has neither dashes nor capitals. */
    private static boolean isKeyOf(final String key, final String queue) {
        return key.equals(queue)
                || (!Spelling.lettersOf(key).isEmpty()
                        && Spelling.lettersOf(key).equals(Spelling.lettersOf(queue)));
    }

    private Optional<Supplier<Subscription>> consumerOf(final String name, final BeanMethod<JobListener> listener) {
        final ResolvableType parameter = listener.parameter();
        final boolean takesJob = parameter.toClass() == Job.class;
        final Class<?> values = listener.valuesOf(takesJob ? parameter.getGeneric(0) : parameter);
        final WorkQueue<?> queue = opened(listener, () -> coordinator.queue(name, values));
        final ConsumerRules rules = new ConsumerRules("totemic.queues." + name, propertiesOf(name), properties.jobs());
        if (!rules.isEnabled()) {
            return Optional.empty();
        }
        final BeanMethod.Invoker handler = listener.invoker();
        final int slots = rules.slots(1);
        final Redelivery redelivery = rules.redelivery();
        return Optional.of(() -> queue.consume(slots, redelivery, job -> handler.call(takesJob ? job : job.value())));
    }

    /** Binding by name merges the spellings of a file and of the environment, which are two keys of the map. */
    private TotemicProperties.Jobs propertiesOf(final String queue) {
        final String uniform = Spelling.lettersOf(queue);
        final TotemicProperties.Jobs exact = properties.queues().get(queue);
        return queue.matches("[A-Za-z0-9_-]+") && !uniform.isEmpty()
                ? Binder.get(environment)
                        .bind("totemic.queues." + uniform, TotemicProperties.Jobs.class)
                        .orElse(exact)
                : exact;
    }

    private Supplier<Subscription> subscriberOf(final BeanMethod<TopicSubscriber> subscriber) {
        final ResolvableType parameter = subscriber.parameter();
        final boolean takesGaps = parameter.toClass() == TopicEvent.class;
        final boolean takesEvent = takesGaps || parameter.toClass() == TopicEvent.Published.class;
        final Class<?> values = subscriber.valuesOf(takesEvent ? parameter.getGeneric(0) : parameter);
        final String name =
                environment.resolveRequiredPlaceholders(subscriber.annotation().value());
        final String prefix =
                environment.resolveRequiredPlaceholders(subscriber.annotation().prefix());
        final Topic<?> topic = opened(subscriber, () -> coordinator.topic(name, values));
        final var listener = new MethodListener(name, subscriber.invoker(), takesEvent, takesGaps, observed);
        final From first = subscriber.annotation().fromOldest() ? From.oldest() : From.now();
        return () -> topic.subscribe(listener.position().map(From::after).orElse(first), prefix, listener);
    }

    private static <T> T opened(final BeanMethod<?> user, final Supplier<T> opener) {
        try {
            return opener.get();
        } catch (final IllegalArgumentException wrong) {
            throw user.wrong(wrong.getMessage(), wrong);
        }
    }
}
