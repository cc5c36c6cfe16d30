/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.Schedule;
import io.totemic.queue.TypedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.queue.data.Declaration;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** Turns the methods with {@link RepeatedJob} into one consumer, which declares them all. */
record DeclaredSchedules(
        ConfigurableListableBeanFactory beans, Environment environment, Backend backend, TotemicProperties properties) {

    private static final String QUEUE_PROPERTY = "totemic.repeated-jobs-queue";

    /** Empty if this instance has nothing to run, and no earlier release can have left a schedule behind. */
    Optional<Supplier<Subscription>> open() {
        final Map<String, Schedule> schedules = new TreeMap<>();
        final Map<String, WorkQueue.Handler<String>> handlers = new HashMap<>();
        for (final BeanMethod<RepeatedJob> job : BeanMethod.allIn(beans, RepeatedJob.class)) {
            if (!text(job.annotation().cron()).equals(Scheduled.CRON_DISABLED)) {
                final String id = job.annotation().id().isEmpty()
                        ? job.toString()
                        : text(job.annotation().id());
                job.require(
                        schedules.put(id, scheduleOf(id, job)) == null,
                        "another job has the id " + id + ": give it an id of its own");
                handlers.put(id, handlerOf(job));
            }
        }
        final Optional<String> name = queueName();
        if (schedules.isEmpty() && name.filter(backend.hasQueue()).isEmpty()) {
            return Optional.empty();
        }
        final TypedQueue<String> queue = (TypedQueue<String>) backend.coordinator()
                .queue(
                        name.orElseThrow(() ->
                                new IllegalStateException("@RepeatedJob on a client needs spring.application.name or "
                                        + QUEUE_PROPERTY + ", which tells its jobs from those of other applications")),
                        String.class);
        final ConsumerRules rules =
                new ConsumerRules("totemic.repeated-jobs", properties.repeatedJobs(), properties.jobs());
        final int slots = rules.slots(Math.max(1, schedules.size()));
        final Redelivery redelivery = rules.redelivery();
        return rules.isEnabled()
                ? Optional.of(
                        () -> queue.consumeDeclared(schedules, id -> id, slots, redelivery, job -> run(handlers, job)))
                : Optional.empty();
    }

    /** The value names the method, because a dead run that is retried has an id of its own. */
    private static void run(final Map<String, WorkQueue.Handler<String>> handlers, final Job<String> job)
            throws Exception {
        final WorkQueue.Handler<String> handler = handlers.get(job.value());
        if (handler == null) {
            throw new IllegalStateException("this release has no @RepeatedJob " + job.value());
        }
        handler.handle(job);
    }

    /** The nodes of a cluster all run one application, but keepers may serve many. */
    private Optional<String> queueName() {
        final Optional<String> application = Optional.ofNullable(environment.getProperty("spring.application.name"));
        return Optional.ofNullable(properties.repeatedJobsQueue())
                .or(() -> application.map(name -> name + "-repeated-jobs"))
                .or(() -> Optional.of("repeated-jobs").filter(name -> !ClientMode.isOn(environment)));
    }

    private Schedule scheduleOf(final String id, final BeanMethod<RepeatedJob> job) {
        final String cron = text(job.annotation().cron());
        final String every = text(job.annotation().every());
        final String zone = text(job.annotation().zone());
        job.require(cron.isEmpty() != every.isEmpty(), "give either cron or every");
        job.require(zone.isEmpty() || every.isEmpty(), "a zone has no effect on every");
        try {
            final Schedule schedule = cron.isEmpty()
                    ? Schedule.every(DurationStyle.detectAndParse(every))
                    : Schedule.cron(cron, zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone));
            final var unused = new Declaration(id, Bytes.of(new byte[0]), schedule.toString());
            return schedule;
        } catch (final IllegalArgumentException | DateTimeException wrong) {
            throw job.wrong(wrong.getMessage(), wrong);
        }
    }

    private static WorkQueue.Handler<String> handlerOf(final BeanMethod<RepeatedJob> job) {
        final List<Class<?>> parameters = List.of(job.method().getParameterTypes());
        job.require(
                parameters.isEmpty() || parameters.equals(List.of(Job.class)),
                "it must have no parameter, or a Job<String>");
        final BeanMethod.Invoker method = job.invoker();
        return parameters.isEmpty() ? run -> method.call() : method::call;
    }

    private String text(final String withPlaceholders) {
        return environment.resolveRequiredPlaceholders(withPlaceholders).strip();
    }
}
