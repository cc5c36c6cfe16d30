/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.queue.DeadJob;
import io.totemic.queue.Due;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.WallClocks;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Producers and consumers of a work queue, on nodes and clients, beside a keeper, under the faults of a network or of
 * power and disks. One node has a wrong wall clock, and summer time begins meanwhile. {@link JobLedger} and
 * {@link TimerLedger} have the checks.
 */
final class QueueHistory implements History {

    private static final String NAME = "jobs";
    private static final String SYNC = "sync";
    private static final String ENDLESS = "endless";
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration STEP = Duration.ofMillis(80);
    private static final Duration CALM = Duration.ofSeconds(8);
    private static final Duration FAULTS = Duration.ofSeconds(12);
    private static final Duration LAST = Duration.ofSeconds(90);
    private static final Duration ACK_WAIT = Duration.ofSeconds(2);
    private static final int PAUSE_MAX_MS = 6_000;
    private static final int SLOTS = 8;
    private static final int LASTING_IDS = 5;
    private static final Redelivery RULES = Redelivery.DEFAULT
            .withAckWait(ACK_WAIT)
            .withMaxAttempts(JobLedger.MAX_ATTEMPTS)
            .withBackoff(SECOND, SECOND)
            .withPauseAfterLoss(ACK_WAIT);

    /** Berlin's clocks go from 02:00 to 03:00. */
    private static final Instant SUMMER = Instant.parse("2030-03-31T01:00:00Z");

    private static final List<Duration> CLOCK_ERRORS =
            List.of(DAY, DAY.negated(), Duration.ofSeconds(5), Duration.ofSeconds(-5));

    /** The application in one process, whose handlers go on only while that runs. */
    private final class User {
        private final WorkQueue<String> queue;
        private final BooleanSupplier isRunning;

        @SuppressWarnings("UndefinedEquals") // futures are told apart by identity
        private final Map<CompletableFuture<Void>, Duration> handlerEnds = new LinkedHashMap<>();

        private Subscription consumer;
        private int endlessJobs;

        User(final WorkQueue<String> queue, final BooleanSupplier isRunning) {
            this.queue = queue;
            this.isRunning = isRunning;
            subscribe();
        }

        void subscribe() {
            consumer = queue.consumeAsync(SLOTS, RULES, job -> handle(this, job));
        }

        CompletableFuture<Void> work(final Duration time) {
            final CompletableFuture<Void> end = new CompletableFuture<>();
            handlerEnds.put(end, cluster.now().plus(time));
            return end;
        }

        void endHandlers() {
            handlerEnds.entrySet().stream()
                    .filter(end -> end.getValue().compareTo(cluster.now()) <= 0)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(end -> end.complete(null));
            handlerEnds.keySet().removeIf(CompletableFuture::isDone);
        }
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final ClientFaults clientFaults;
    private final WallClocks clocks;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final Set<String> mistakes = new LinkedHashSet<>();
    private final JobLedger jobs = new JobLedger(mistakes::add);
    private final Map<String, TimerLedger> timers = new TreeMap<>();
    private final Map<String, User> users = new TreeMap<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private Variation variation;
    private int wrongClock;
    private Duration syncAsked = Duration.ZERO;
    private Duration syncBegun = Duration.ZERO;
    private boolean isProducing;
    private boolean isFaulty;

    QueueHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
        clientFaults = new ClientFaults(random, 2 * PAUSE_MAX_MS, 2);
        clocks = cluster.wallClocks();
        variation = Variation.plain(cluster.all().size());
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        start();
        final Instant began =
                clocks.set(SUMMER.minus(CALM).minusSeconds(random.nextInt(12))).now();
        repeat("beat", Schedule.every(SECOND), SECOND);
        repeat("night", Schedule.cron("30 2 * * *", ZoneId.of("Europe/Berlin")), DAY);
        // More jobs than slots, so that their order matters.
        IntStream.range(0, 100).forEach(any -> put(first(), JobLedger.Kind.PLAIN));
        cluster.every(STEP, this::step).runFor(SECOND);
        isProducing = true;
        cluster.runFor(CALM);
        jobs.checkCalm(clocks.now(), SECOND);
        injectFaults();
        checkEnd(began);
        checkSlots();
        return List.copyOf(mistakes);
    }

    private void start() {
        final int keeper = cluster.all().size();
        wrongClock = 1 + random.nextInt(keeper);
        skewClock();
        cluster.keepOn(keeper).openOnEach(node -> {
            final int id = node.self().value();
            if (id != keeper) {
                users.put(
                        "node " + id,
                        new User(
                                ReplicatedQueue.open(node, NAME, QueueSettings.of(String.class)),
                                () -> cluster.view(id).isUp()));
            }
            return id;
        });
        cluster.start().awaitOneRing().await(first().counts(), LAST);
        startClient();
        startClient();
    }

    private void startClient() {
        final SimulatedClient client = clientFaults.start(cluster);
        clients.add(client);
        users.put("client " + users.size(), new User(client.totemic().queue(NAME, String.class), client::isRunning));
    }

    private void injectFault(final SimulatedClient client) {
        count("faults: of clients");
        clientFaults.inject(
                client,
                client::pause,
                () -> {
                    clients.remove(client);
                    clientFaults.closeOrKill(client);
                    startClient();
                },
                client::heal);
    }

    private WorkQueue<String> first() {
        return users.get("node 1").queue;
    }

    private void skewClock() {
        clocks.skew(wrongClock, CLOCK_ERRORS.get(random.nextInt(CLOCK_ERRORS.size())));
    }

    private void repeat(final String id, final Schedule schedule, final Duration period) {
        timers.put(id, new TimerLedger(period, mistakes::add));
        cluster.await(first().repeat(id, id, schedule), LAST);
    }

    private void injectFaults() {
        isFaulty = true;
        if (random.nextBoolean()) {
            new DurableFaults(cluster, (node, order) -> {}, this::count, () -> true)
                    .inject(FAULTS, new SideFaults(cluster, variation));
        } else {
            final CarefulFaults faults = new CarefulFaults(cluster, node -> false, PAUSE_MAX_MS)
                    .with(variation)
                    .aimedAtAgreements();
            faults.inject(FAULTS, () -> cluster.runFor(CALM));
            counts.putAll(faults.counts());
        }
        clients.forEach(SimulatedClient::heal);
        isFaulty = false;
        isProducing = false;
    }

    private void step() {
        final List<User> running = users.values().stream()
                .filter(user -> user.isRunning.getAsBoolean())
                .toList();
        running.forEach(User::endHandlers);
        if (!isProducing || running.isEmpty()) {
            return;
        }
        final User user = running.get(random.nextInt(running.size()));
        final int lot = random.nextInt(30);
        if (lot < JobLedger.Kind.values().length) {
            put(user.queue, List.of(JobLedger.Kind.values()).get(lot));
        } else if (lot < 10) {
            final String id = "lasting " + random.nextInt(LASTING_IDS);
            user.queue.put(id, id, Due.after(DAY)).thenAccept(isAdded -> {
                if (isAdded) {
                    jobs.onIdTaken(id);
                }
            });
        } else if (lot == 13 || lot == 14) {
            resubmit(user.queue);
        } else if (lot == 12 && isFaulty) {
            injectFault(clients.get(random.nextInt(clients.size())));
        } else if (lot == 10) {
            skewClock();
        } else if (lot == 11 && isFaulty && !user.queue.isClosed()) {
            user.consumer.close();
            user.subscribe();
        } else {
            put(user.queue, JobLedger.Kind.PLAIN);
        }
    }

    private void put(final WorkQueue<String> queue, final JobLedger.Kind kind) {
        final Duration delay = kind == JobLedger.Kind.DELAYED || kind == JobLedger.Kind.TIMED
                ? Duration.ofSeconds(1 + random.nextInt(4))
                : Duration.ZERO;
        final JobLedger.Entry job = jobs.add(kind, clocks.now().plus(delay));
        queue.put(job.value, kind == JobLedger.Kind.TIMED ? Due.at(job.notBefore) : Due.after(delay))
                .whenComplete((place, failure) -> {
                    final Reason reason = failure == null ? null : ((NotDoneException) failure.getCause()).reason();
                    count(reason == null ? "puts done" : "puts " + reason);
                    job.place = place;
                    job.isConfirmed = reason == null;
                    job.isRefused = reason != null && reason != Reason.UNKNOWN;
                });
    }

    /** Asks for one more run of the same job, whose runs last long enough for some calls to meet one. */
    private void resubmit(final WorkQueue<String> queue) {
        final Duration asked = cluster.now();
        queue.resubmit(SYNC, SYNC).thenAccept(found -> {
            count("resubmitted: " + found);
            syncAsked = Collections.max(List.of(syncAsked, asked));
        });
    }

    private CompletionStage<?> handle(final User user, final Job<String> job) {
        if (job.value().equals(ENDLESS)) {
            job.extend(DAY);
            user.endlessJobs++;
            return new CompletableFuture<Void>();
        }
        count("deliveries");
        // The late success of a handler that has not asked for its loss counts.
        final boolean asksForLoss = random.nextBoolean();
        if (asksForLoss) {
            job.whenLost().thenRun(() -> count("claims lost"));
        }
        if (timers.containsKey(job.id())) {
            timers.get(job.id()).onDelivered(job, clocks.now());
            counts.merge("occurrences skipped", job.skipped(), Long::sum);
            return user.work(Duration.ofMillis(random.nextInt(1_500)));
        }
        if (job.value().equals(SYNC)) {
            syncBegun = cluster.now();
            return user.work(SECOND);
        }
        final JobLedger.Entry entry = jobs.onDelivered(job, clocks.now());
        if (entry.kind == JobLedger.Kind.POISON || (entry.kind == JobLedger.Kind.FAILS_ONCE && job.attempt() == 1)) {
            throw new IllegalStateException("planted");
        }
        if (entry.kind == JobLedger.Kind.EXTENDS) {
            job.extend(DAY);
        }
        if (random.nextInt(50) == 0) {
            entry.mayBeCancelled = true;
            user.queue.cancel(job.id());
        }
        final CompletableFuture<Void> work = user.work(
                        switch (entry.kind) {
                            case HANGS_ONCE ->
                                job.attempt() == 1 ? Duration.ofMillis(3_000 + random.nextInt(2_000)) : SECOND;
                            case EXTENDS -> Duration.ofSeconds(3);
                            default -> Duration.ZERO;
                        })
                .thenRun(() -> entry.isDone = true);
        // Some handlers return without their work when they hear of a loss.
        if (asksForLoss) {
            job.whenLost().thenRun(() -> work.complete(null));
        }
        return work;
    }

    private void checkEnd(final Instant began) {
        cluster.runUntil(
                "no node is leaving",
                () -> cluster.all().asList().stream()
                        .allMatch(node -> cluster.view(node.value()).isUp()
                                && !NodeServices.of(cluster.totemic(node.value()))
                                        .users()
                                        .isLeaving()),
                LAST);
        final Instant healed = cluster.awaitOneRing().wallClocks().now();
        cluster.runFor(CALM.multipliedBy(3));
        timers.keySet().forEach(id -> cluster.await(first().cancel(id), LAST));
        IntStream.range(0, LASTING_IDS).forEach(id -> cluster.await(first().cancel("lasting " + id), LAST));
        awaitDrained();
        final List<DeadJob<String>> dead = cluster.await(first().dead(), LAST);
        counts.put("dead jobs", (long) dead.size());
        jobs.checkEnd(dead);
        if (syncBegun.compareTo(syncAsked) < 0
                && dead.stream().noneMatch(job -> job.value().equals(SYNC))) {
            mistakes.add("Q8 OneMoreRun: no run has begun after the last resubmit");
        }
        timers.forEach((id, timer) -> timer.check(
                id.equals("night") ? SUMMER : began,
                id.equals("night") ? SUMMER : healed,
                dead.stream().anyMatch(job -> job.value().equals(id))));
    }

    private void awaitDrained() {
        final Duration end = cluster.now().plus(LAST);
        while (true) {
            final JobCounts left = cluster.await(first().counts(), LAST);
            if (left.waiting() + left.ready() + left.claimed() == 0) {
                return;
            }
            if (cluster.runFor(SECOND).now().compareTo(end) > 0) {
                mistakes.add("Q5 Drained: the queue still has " + left);
                return;
            }
        }
    }

    /** The queue is drained even if a consumer has lost its slots, because the other consumers then do its work. */
    private void checkSlots() {
        users.values().removeIf(user -> !user.isRunning.getAsBoolean() || user.queue.isClosed());
        IntStream.range(0, users.size() * SLOTS).forEach(any -> cluster.await(first().put(ENDLESS), LAST));
        final Duration end = cluster.now().plus(LAST);
        while (users.values().stream().anyMatch(user -> user.endlessJobs < SLOTS)
                && cluster.now().compareTo(end) < 0) {
            cluster.runFor(SECOND);
        }
        users.forEach((name, user) -> {
            if (user.endlessJobs != SLOTS) {
                mistakes.add("Q9 AllSlots: %s runs %d jobs, but has %d slots".formatted(name, user.endlessJobs, SLOTS));
            }
        });
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
