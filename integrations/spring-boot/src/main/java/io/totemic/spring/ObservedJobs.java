/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.totemic.async.JobObserver;
import io.totemic.queue.data.NewJob;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.MDC;

/** Runs puts and handlers in observations of Micrometer, which carry a trace from the producer to the handler. */
final class ObservedJobs implements JobObserver {

    private static final String QUEUE = "totemic.queue";
    private static final String JOB = "totemic.job";
    private static final String ATTEMPT = "totemic.attempt";

    private final ObservationRegistry registry;

    ObservedJobs(final ObservationRegistry registry) {
        this.registry = registry;
    }

    @Override
    public <R> CompletionStage<R> observePut(final String queue, final Function<String, CompletionStage<R>> put) {
        final Map<String, String> headers = new LinkedHashMap<>();
        final SenderContext<Map<String, String>> sender = new SenderContext<>(Map::put, Kind.PRODUCER);
        sender.setCarrier(headers);
        final Observation observation = Observation.createNotStarted("totemic.job.put", () -> sender, registry)
                .contextualName(queue + " put")
                .lowCardinalityKeyValue(QUEUE, queue)
                .start();
        return observation.isNoop() ? put.apply("") : stopAfter(put.apply(textOf(headers)), observation);
    }

    @Override
    public CompletionStage<?> observeRun(
            final String queue,
            final String job,
            final int attempt,
            final String context,
            final Supplier<CompletionStage<?>> handler) {
        final ReceiverContext<Map<String, String>> receiver = new ReceiverContext<>(Map::get, Kind.CONSUMER);
        receiver.setCarrier(headersOf(context));
        final Observation observation = Observation.createNotStarted("totemic.job.run", () -> receiver, registry)
                .contextualName(queue + " run")
                .lowCardinalityKeyValue(QUEUE, queue)
                .highCardinalityKeyValue(JOB, job)
                .highCardinalityKeyValue(ATTEMPT, String.valueOf(attempt))
                .start();
        final Map<String, String> logged = Map.of(QUEUE, queue, JOB, job, ATTEMPT, String.valueOf(attempt));
        logged.forEach(MDC::put);
        try {
            return stopAfter(observation.scoped(handler), observation);
        } finally {
            logged.keySet().forEach(MDC::remove);
        }
    }

    void observeEvent(final String topic, final Runnable listener) {
        Observation.createNotStarted("totemic.topic.event", registry)
                .contextualName(topic + " event")
                .lowCardinalityKeyValue("totemic.topic", topic)
                .observe(listener);
    }

    private static <R> CompletionStage<R> stopAfter(final CompletionStage<R> stage, final Observation observation) {
        return stage.whenComplete((result, failure) -> {
            if (failure != null) {
                observation.error(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
            observation.stop();
        });
    }

    /** As in the query of a URL. A header for which there is no room is left out, as long baggage may be. */
    static String textOf(final Map<String, String> headers) {
        final StringJoiner text = new StringJoiner("&");
        headers.entrySet().stream()
                .map(header -> URLEncoder.encode(header.getKey(), StandardCharsets.UTF_8) + "="
                        + URLEncoder.encode(String.valueOf(header.getValue()), StandardCharsets.UTF_8))
                .sorted(Comparator.comparingInt(String::length))
                .forEach(pair -> {
                    if (text.length() + 1 + pair.length() <= NewJob.CONTEXT_MAX) {
                        text.add(pair);
                    }
                });
        return text.toString();
    }

    /** A client in another language may have given any text. */
    static Map<String, String> headersOf(final String text) {
        try {
            return Stream.of(text.split("&", -1))
                    .map(pair -> pair.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(
                            pair -> URLDecoder.decode(pair[0], StandardCharsets.UTF_8),
                            pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8),
                            (first, second) -> first));
        } catch (final IllegalArgumentException notEncoded) {
            return Map.of();
        }
    }
}
