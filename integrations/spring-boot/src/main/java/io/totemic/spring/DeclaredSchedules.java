/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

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
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** Turns the methods with {@link RepeatedJob} into one consumer, which declares them all. */
record DeclaredSchedules(
        ConfigurableListableBeanFactory beans, Environment environment, Backend backend, TotemicProperties properties) {

    private static final String QUEUE_PROPERTY = "totemic.repeated-jobs-queue";

    /** Empty if this instance has nothing to run, and no earlier release can have left a schedule behind. */
    Optional<Declared> open() {
        final Map<String, Schedule> schedules = new TreeMap<>();
        final Map<String, WorkQueue.Handler<String>> handlers = new HashMap<>();
        final Map<String, String> tasks = new HashMap<>();
        for (final BeanMethod<RepeatedJob> job : BeanMethod.allIn(beans, RepeatedJob.class)) {
            if (!text(job, job.annotation().cron()).equals(Scheduled.CRON_DISABLED)) {
                final String id = job.annotation().id().isEmpty()
                        ? job.toString()
                        : text(job, job.annotation().id());
                job.require(
                        schedules.put(id, scheduleOf(id, job)) == null,
                        "another job has the id " + id + ": give it an id of its own");
                handlers.put(id, handlerOf(job));
                tasks.merge(
                        job.title(),
                        "runs by the schedule " + schedules.get(id),
                        (one, other) -> one + ", and " + other);
            }
        }
        final Optional<String> name = queueName();
        if (schedules.isEmpty() && name.filter(backend::hasQueue).isEmpty()) {
            return Optional.empty();
        }
        final String queueName = name.orElseThrow(() ->
                new IllegalStateException("@RepeatedJob on a client needs spring.application.name, totemic.prefix or "
                        + QUEUE_PROPERTY + ", which tells its jobs from those of other applications"));
        // A node that does not keep states needs the queue even if it runs none of its jobs.
        final var _ = backend.coordinator().queue(queueName, String.class);
        final ConsumerRules rules =
                new ConsumerRules("totemic.repeated-jobs", properties.repeatedJobs(), properties.jobs());
        final int slots = rules.slots(Math.max(1, schedules.size()));
        final Redelivery redelivery = rules.redelivery();
        if (!rules.isEnabled()) {
            return Optional.empty();
        }
        return Optional.of(new Declared(tasks, () -> {
            final TypedQueue<String> queue = backend.ownQueue(queueName, backend.codecOf(String.class));
            return Declared.Running.of(
                    () -> queue.consumeDeclared(schedules, id -> id, slots, redelivery, job -> run(handlers, job)),
                    queue::hindrance,
                    queue::close);
        }));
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
                .or(() -> Optional.of("repeated-jobs")
                        .filter(name -> !ClientMode.isOn(environment)
                                || !backend.resolve(name).equals(name)));
    }

    private Schedule scheduleOf(final String id, final BeanMethod<RepeatedJob> job) {
        final String cron = text(job, job.annotation().cron());
        final String every = text(job, job.annotation().every());
        final String zone = text(job, job.annotation().zone());
        job.require(cron.isEmpty() != every.isEmpty(), "give either cron or every");
        job.require(zone.isEmpty() || every.isEmpty(), "a zone has no effect on every");
        try {
            final Schedule schedule = cron.isEmpty()
                    ? Schedule.every(DurationStyle.detectAndParse(every))
                    : Schedule.cron(cron, ZoneId.of(zone.isEmpty() ? "UTC" : zone));
            final var _ = new Declaration(id, Bytes.of(new byte[0]), schedule.toString());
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

    private String text(final BeanMethod<RepeatedJob> job, final String given) {
        return job.resolve(given, environment).strip();
    }
}
