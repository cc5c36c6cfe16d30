/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.PayloadCodec;
import io.totemic.Spelling;
import io.totemic.log.NodeLoggers;
import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.TypedQueue;
import io.totemic.topic.From;
import io.totemic.topic.TopicEvent;
import io.totemic.topic.TypedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/** Turns the methods with {@link JobListener} and {@link TopicSubscriber} into consumers and subscribers. */
record DeclaredListeners(
        ConfigurableListableBeanFactory beans,
        Environment environment,
        Backend backend,
        TotemicProperties properties,
        ObservedJobs observed) {

    /** Opens the queues and topics, also those that this instance does not consume: a node may not keep states. */
    List<Declared> open() {
        final List<Declared> starts = new ArrayList<>();
        final Map<String, BeanMethod<JobListener>> byQueue = new HashMap<>();
        final List<String> names = new ArrayList<>();
        for (final BeanMethod<JobListener> listener : BeanMethod.allIn(beans, JobListener.class)) {
            final String queue = listener.resolve(listener.annotation().value(), environment);
            final BeanMethod<JobListener> other = byQueue.put(backend.resolve(queue), listener);
            names.add(queue);
            listener.require(
                    other == null, other + " listens to queue " + queue + " too, and each would get half of the jobs");
            consumerOf(queue, listener).ifPresent(starts::add);
        }
        properties.queues().keySet().stream()
                .filter(key -> names.stream().noneMatch(queue -> isKeyOf(key, queue)))
                .forEach(key -> NodeLoggers.get("totemic.MAIN")
                        .warn("totemic.queues.{} has no effect, because no @JobListener has that queue", key));
        BeanMethod.allIn(beans, TopicSubscriber.class).forEach(subscriber -> starts.add(subscriberOf(subscriber)));
        return starts;
    }

    /** A variable of the environment has neither dashes nor capitals. */
    private static boolean isKeyOf(final String key, final String queue) {
        return key.equals(queue) || (!uniformOf(key).isEmpty() && uniformOf(key).equals(uniformOf(queue)));
    }

    /** Spring also drops the slashes of a key that has no brackets. */
    private static String uniformOf(final String name) {
        return Spelling.lettersOf(name).replace("/", "");
    }

    private Optional<Declared> consumerOf(final String name, final BeanMethod<JobListener> listener) {
        final ResolvableType parameter = listener.parameter();
        final boolean takesJob = parameter.toClass() == Job.class;
        final Class<?> values = listener.valuesOf(takesJob ? parameter.getGeneric(0) : parameter);
        open(listener, () -> backend.coordinator().queue(name, values));
        final ConsumerRules rules = new ConsumerRules("totemic.queues." + name, propertiesOf(name), properties.jobs());
        if (!rules.isEnabled()) {
            return Optional.empty();
        }
        final BeanMethod.Invoker handler = listener.invoker();
        final int slots = rules.slots(1);
        final Redelivery redelivery = rules.redelivery();
        final String task =
                "handles queue " + backend.resolve(name) + " with " + slots + (slots == 1 ? " slot" : " slots");
        return Optional.of(new Declared(Map.of(listener.title(), task), () -> {
            final TypedQueue<?> queue = backend.ownQueue(name, backend.codecOf(values));
            return Declared.Running.of(
                    () -> queue.consume(slots, redelivery, job -> handler.call(takesJob ? job : job.value())),
                    queue::hindrance,
                    queue::close);
        }));
    }

    /** Binding by name merges the spellings of a file and of the environment, which are two keys of the map. */
    private TotemicProperties.Jobs propertiesOf(final String queue) {
        final String uniform = uniformOf(queue);
        final TotemicProperties.Jobs exact = properties.queues().get(queue);
        return queue.matches("[A-Za-z0-9_/-]+") && !uniform.isEmpty() && (exact == null || !queue.contains("/"))
                ? Binder.get(environment)
                        .bind("totemic.queues." + uniform, TotemicProperties.Jobs.class)
                        .orElse(exact)
                : exact;
    }

    private Declared subscriberOf(final BeanMethod<TopicSubscriber> subscriber) {
        final ResolvableType parameter = subscriber.parameter();
        final boolean takesGaps = parameter.toClass() == TopicEvent.class;
        final boolean takesEvent = takesGaps || parameter.toClass() == TopicEvent.Published.class;
        final Class<?> values = subscriber.valuesOf(takesEvent ? parameter.getGeneric(0) : parameter);
        final String name = subscriber.resolve(subscriber.annotation().value(), environment);
        final String prefix = subscriber.resolve(subscriber.annotation().prefix(), environment);
        final List<Class<?>> wholes = CaseCodec.wholesOf(values);
        if (wholes.isEmpty()) {
            open(subscriber, () -> backend.coordinator().topic(name, values));
        }
        final PayloadCodec<?> codec = wholes.isEmpty()
                ? backend.codecOf(values)
                : new CaseCodec(
                        backend.codecOf(values),
                        wholes.stream().<PayloadCodec<?>>map(backend::codecOf).toList());
        final var listener = new MethodListener(name, values, subscriber.invoker(), takesEvent, takesGaps, observed);
        final From first = subscriber.annotation().fromOldest() ? From.oldest() : From.now();
        return new Declared(Map.of(subscriber.title(), "follows topic " + backend.resolve(name)), () -> {
            final TypedTopic<?> topic = backend.ownTopic(name, codec);
            return Declared.Running.of(
                    () -> topic.subscribe(listener.resumption().orElse(first), prefix, listener),
                    () -> topic.hindrance().or(listener::ending),
                    topic::close);
        });
    }

    /** The handle that the application shares finds a wrong name, and other types than a bean has. */
    private static void open(final BeanMethod<?> user, final Runnable opener) {
        try {
            opener.run();
        } catch (final IllegalArgumentException wrong) {
            throw user.wrong(wrong.getMessage(), wrong);
        }
    }
}
