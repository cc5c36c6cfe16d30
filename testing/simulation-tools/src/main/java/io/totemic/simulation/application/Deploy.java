/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.queue.DeadJob;
import io.totemic.queue.JobCounts;
import io.totemic.queue.JobSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Jobs go on while a new release replaces the old one, instance by instance. One instance is broken, one of the old
 * release restarts, some jobs are bad, and one may end each process that runs it. No good job may die meanwhile.
 */
final class Deploy implements Episode {

    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration RESTART = Duration.ofSeconds(6);
    private static final Duration SETTLED = Duration.ofSeconds(2);
    private static final Duration DRAINED = Duration.ofSeconds(45);

    /** Five attempts, each with a back-off and the timeout of a session, or with the return of a node. */
    private static final Duration ENDED = Duration.ofMinutes(3);

    private static final int CAMPAIGN = 120;
    private static final int BAD_IN = 40;

    private final Release.Reports reports = new Release.Reports();
    private final Map<Instance, Release> releases = new LinkedHashMap<>();
    private final Map<NodeId, Duration> restarts = new TreeMap<>();
    private final Set<String> confirmed = new TreeSet<>();

    private Cast cast;
    private Stage stage;
    private int jobs;
    private boolean startsNew;
    private boolean startsBroken;
    private boolean isProducing;

    /** Null unless an instance is being replaced. */
    private Release leaving;

    @Override
    public boolean isPossible(final Stage given) {
        return given.hosts().nodes().size() >= Setup.NODES_MIN;
    }

    @Override
    public void play(final Cast given) {
        cast = given;
        stage = given.stage();
        startsBroken = stage.isDrawn(2);
        stage.await("Service", TimeLimits.CALLS, () -> stepUnless(areAllServed(), "the queues do not begin"));
        run(SETTLED);
        if (stage.isDrawn(3)) {
            put(Release.Kind.LONG);
        }
        IntStream.range(0, CAMPAIGN).forEach(any -> put(Release.Kind.PLAIN));
        isProducing = true;
        rollOut();
        isProducing = false;
        awaitEnd();
        checkDeploy();
        if (stage.isDrawn(2)) {
            stage.findings().tell("a job ends each process that runs it");
            put(Release.Kind.FATAL);
            IntStream.range(0, CAMPAIGN).forEach(any -> put(Release.Kind.PLAIN));
            awaitEnd();
        }
        releases.values().forEach(release -> {
            final var _ = release.drain();
        });
    }

    private boolean areAllServed() {
        return !releases.isEmpty() && !reports.beats.isEmpty();
    }

    private void rollOut() {
        final List<Instance> old = new ArrayList<>(releases.keySet());
        boolean hasRestartedOld = false;
        while (!old.isEmpty()) {
            final Instance next = stage.anyOf(old);
            old.remove(next);
            final boolean staysOld = startsNew && !hasRestartedOld && stage.isDrawn(2);
            final Instance successor = replace(releases.get(next), !staysOld);
            if (staysOld) {
                hasRestartedOld = true;
                old.add(successor);
            }
            startsNew = true;
            run(SETTLED);
            checkSchedules(!old.isEmpty());
        }
    }

    private Instance replace(final Release release, final boolean asNew) {
        stage.findings().tell(release.instance + " restarts with the " + (asNew ? "new" : "old") + " release");
        leaving = release;
        final CompletableFuture<Void> drained = release.drain();
        stage.await("Service", DRAINED, () -> stepUnless(drained.isDone(), release.instance + " is not drained"));
        if (!(release.instance instanceof NodeInstance instance)) {
            release.start(asNew, release.isBroken());
            leaving = null;
            return release.instance;
        }
        final NodeId node = instance.totemic().self();
        startsNew = asNew;
        startsBroken = release.isBroken();
        stage.cluster().leave(node.value()).start(node.value());
        stage.await(
                "Service",
                TimeLimits.CALLS,
                () -> stepUnless(successorOf(instance).isPresent(), instance + " does not start"));
        cast.operator().awaitReady();
        leaving = null;
        return successorOf(instance).orElseThrow();
    }

    private Optional<Instance> successorOf(final Instance former) {
        return releases.keySet().stream()
                .filter(each -> each instanceof NodeInstance
                        && !each.equals(former)
                        && each.node().equals(former.node()))
                .findFirst();
    }

    private Optional<String> stepUnless(final boolean isDone, final String missing) {
        if (!isDone) {
            step();
        }
        return isDone ? Optional.empty() : Optional.of(missing);
    }

    private void run(final Duration time) {
        for (final Duration end = stage.now().plus(time); stage.now().compareTo(end) < 0; stage.runFor(STEP)) {
            step();
        }
    }

    private void step() {
        releases.keySet().removeIf(instance -> !instance.isAlive());
        final List<Instance> fresh = new ArrayList<>(cast.application().instances());
        fresh.removeIf(releases::containsKey);
        final Instance broken = startsBroken && !fresh.isEmpty() ? stage.anyOf(fresh) : null;
        for (final Instance instance : fresh) {
            releases.put(instance, new Release(stage, instance, reports));
            releases.get(instance).start(startsNew, instance.equals(broken));
            startsBroken = false;
        }
        List.copyOf(releases.values()).stream()
                .filter(release -> !release.step())
                .forEach(this::kill);
        restarts.entrySet().removeIf(restart -> {
            final boolean isDue = restart.getValue().compareTo(stage.now()) <= 0;
            if (isDue) {
                stage.hosts().start(NodeSet.of(restart.getKey()));
            }
            return isDue;
        });
        stage.findings().check(reports.mistakes.isEmpty(), () -> reports.mistakes.get(0));
        if (isProducing) {
            final boolean canBeRead = releases.values().stream().anyMatch(each -> each.isNew() && !each.isBroken());
            final Release.Kind good = canBeRead && stage.isDrawn(2) ? Release.Kind.NEW : Release.Kind.PLAIN;
            put(stage.isDrawn(BAD_IN) ? Release.Kind.BAD : good);
        }
    }

    private void kill(final Release release) {
        stage.findings().count("processes that a job has ended");
        if (release.instance instanceof ClientInstance client) {
            stage.hosts().onClientFault();
            cast.application().replace(client);
            return;
        }
        final NodeId node = release.instance.node().orElseThrow();
        stage.findings()
                .check(
                        restarts.isEmpty(),
                        () -> "Containment: one job has ended node " + node + " while " + restarts.keySet()
                                + " is down");
        stage.hosts().crash(NodeSet.of(node));
        restarts.put(node, stage.now().plus(RESTART));
    }

    private Release anyStaying() {
        return stage.anyOf(releases.values().stream()
                .filter(release -> release.instance.isAlive() && !release.equals(leaving))
                .toList());
    }

    private void put(final Release.Kind kind) {
        final String value = kind + " " + ++jobs;
        final Release producer = anyStaying();
        producer.instance.await(producer.jobs.put(value, value), isAdded -> confirmed.add(value), reason -> {});
    }

    /** Waits until only dead jobs are left, and checks which. */
    private void awaitEnd() {
        final Duration end = stage.now().plus(ENDED);
        Optional<JobCounts> left = Optional.empty();
        while (!restarts.isEmpty()
                || left.filter(counts -> counts.waiting() + counts.ready() + counts.claimed() == 0)
                        .isEmpty()) {
            final Optional<JobCounts> last = left;
            stage.findings().check(stage.now().compareTo(end) < 0, () -> "Service: the queue still has " + last);
            run(SETTLED);
            final CompletableFuture<JobCounts> asked =
                    anyStaying().jobs.counts().toCompletableFuture();
            run(SETTLED.dividedBy(2));
            left = Optional.ofNullable(asked.exceptionally(unanswered -> null).getNow(null));
        }
        cast.operator().awaitReady();
        final Set<String> dead = stage.resultOf(anyStaying().jobs.dead()).stream()
                .map(DeadJob::id)
                .collect(Collectors.toSet());
        for (final String job : confirmed) {
            final boolean isGood =
                    Release.Kind.of(job) != Release.Kind.BAD && Release.Kind.of(job) != Release.Kind.FATAL;
            stage.findings()
                    .check(
                            isGood ? !dead.contains(job) && reports.successes.containsKey(job) : dead.contains(job),
                            () -> "Containment: job " + job
                                    + (isGood ? " is dead or lost beside a healthy consumer" : " is not dead"));
        }
    }

    private void checkDeploy() {
        reports.successes.forEach((job, runs) ->
                stage.findings().check(runs <= 1, () -> "Containment: job " + job + " has run twice in a deploy"));
        stage.findings()
                .check(
                        reports.callsOfBroken < jobs / 2,
                        () -> "Containment: the broken consumer was called " + reports.callsOfBroken + " times for "
                                + jobs + " jobs");
        // A change may put off the next run by the rest of the old period and by the whole new one.
        final Duration gapMax = Release.OLD_PERIOD.multipliedBy(2);
        reports.beats.forEach((due, skipped) -> {
            final Instant next = Objects.requireNonNullElse(reports.beats.higherKey(due), due);
            stage.findings()
                    .check(
                            !next.isAfter(due.plus(Release.OLD_PERIOD.multipliedBy(skipped))
                                    .plus(gapMax)),
                            () -> "Declarations: runs are missing between " + due + " and " + next);
        });
    }

    private void checkSchedules(final boolean hasOldInstances) {
        final Map<String, String> found = stage.resultOf(anyStaying().timers.schedules()).stream()
                .filter(job -> job.nextRun().isPresent())
                .collect(Collectors.toMap(JobSchedule::id, JobSchedule::schedule));
        stage.findings()
                .check(
                        Release.NEW_BEAT.toString().equals(found.get(Release.BEAT))
                                && found.containsKey(Release.RETIRED) == hasOldInstances,
                        () -> "Declarations: the schedules are " + new TreeMap<>(found) + " while "
                                + (hasOldInstances ? "both releases run" : "only the new release runs"));
    }
}
