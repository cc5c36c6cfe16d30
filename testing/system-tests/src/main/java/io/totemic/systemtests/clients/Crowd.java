/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.DaemonThreads;
import io.totemic.async.Deadline;
import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.Ring;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The process with the clients of {@link CrowdScenario} and {@link StampedeScenario}. Each client has a lock, a watch
 * and a consumer. One further client changes the watched entries in turn, and puts the jobs.
 */
public final class Crowd {
    private static final int ROUNDS_APART_MS = 100;
    private static final int ARRIVING_AT_ONCE = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LAST_NEWS_WITHIN = Duration.ofSeconds(30);

    private final List<String> servers;
    private final Map<Integer, Member> members = new ConcurrentHashMap<>();
    private final Map<Long, Integer> runsByJob = new ConcurrentHashMap<>();
    private final Map<Integer, Long> written = new ConcurrentHashMap<>();
    private final Thread driver = new DaemonThreads("driver").newThread(this::drive);
    private volatile boolean isStopping;
    private volatile long jobs;

    private record Member(Locks.Held lock, AtomicLong seen) {}

    private Crowd(final List<String> servers) {
        this.servers = servers;
    }

    public static void main(final String[] arguments) throws Exception {
        final Crowd crowd = new Crowd(List.of(arguments));
        Child.obeyAndEnd(words -> {
            switch (words[0]) {
                case "GATHER" -> crowd.arrive(Integer.parseInt(words[1]), ARRIVING_AT_ONCE);
                case "RUSH" -> crowd.arrive(Integer.parseInt(words[1]), Integer.parseInt(words[1]));
                case "DRIVE" -> crowd.driver.start();
                case "STOP" -> crowd.stop();
                default -> throw Child.unknown(words);
            }
        });
    }

    /** Starts this process beside the keepers of a ring. */
    static NodeProcess start(final Ring ring) {
        final List<String> command = Commands.java(
                "-Xms1g", "-Xmx1g", "-Xmn256m", "-Xss256k", ClientsScenario.ONE_KEY_SHARE, Crowd.class.getName());
        command.addAll(KeeperRing.servers(ring.options()));
        // A quarter of the machine would pause all clients at once, which hosts of their own never do.
        command.addAll(0, Commands.IN_HEAVIER_SCHEDULING_GROUP);
        return new NodeProcess(ring.nodes().size() + 1, command, ring.directory());
    }

    /** Stops the driver, and claims that no client has lost anything. */
    static void check(final NodeProcess crowd, final int clients, final Report report) throws InterruptedException {
        final NodeProcess.Line end = crowd.ask("STOP", "STOPPED");
        report.claim(crowd.count("FAILED") == 0, "failed calls: %s", summaryOf(crowd, "FAILED"));
        report.claim(end.number(0) == clients, "%d of %d clients still hold their locks", end.number(0), clients);
        report.claim(end.number(1) == 0, "%d watchers have missed the last value of their entries", end.number(1));
        report.claim(
                end.number(2) > 0 && end.number(2) == end.number(3),
                "of %d jobs, %d have run exactly once",
                end.number(2),
                end.number(3));
    }

    /** How many locks have been without a lease for a moment, and why. */
    static String suspensions(final NodeProcess crowd) {
        return "suspended locks: " + summaryOf(crowd, "SUSPENDED");
    }

    private static String summaryOf(final NodeProcess crowd, final String kind) {
        final List<String> reasons = crowd.reported(kind).stream()
                .map(line -> String.join(" ", line.fields()))
                .distinct()
                .limit(3)
                .toList();
        return crowd.count(kind) + (reasons.isEmpty() ? "" : " " + reasons);
    }

    private void arrive(final int clients, final int atOnce) throws InterruptedException {
        final ExecutorService threads = Executors.newFixedThreadPool(atOnce, new DaemonThreads("arrival"));
        threads.invokeAll(IntStream.range(0, clients)
                .mapToObj(number -> Executors.callable(() -> reportFailureOf(() -> settle(number))))
                .toList());
        threads.shutdown();
        Child.report("ARRIVED " + members.size());
    }

    private static void reportFailureOf(final Runnable work) {
        try {
            work.run();
        } catch (final RuntimeException failure) {
            Child.report("FAILED " + failure);
        }
    }

    private TotemicClient connect(final String name) {
        return Credentials.builder(servers).name(name).timeout(PATIENCE).connect();
    }

    private void settle(final int number) {
        final TotemicClient client = connect("member " + number);
        final Locks.Held lock = (Locks.Held) join(client.acquire("lock " + number, Mode.EXCLUSIVE, null));
        lock.whenSuspended()
                .thenRun(() -> Child.report("SUSPENDED " + lock.trouble().orElse("")));
        final AtomicLong seen = new AtomicLong();
        entriesOf(client)
                .watch(number, entry -> seen.set(entry.map(Entry::value).orElse(0L)));
        jobsOf(client).consume(1, job -> runsByJob.merge(job.value(), 1, Integer::sum));
        members.put(number, new Member(lock, seen));
    }

    private static SharedMap<Integer, Long> entriesOf(final TotemicClient client) {
        return client.map("entries", Integer.class, Long.class);
    }

    private static WorkQueue<Long> jobsOf(final TotemicClient client) {
        return client.queue("jobs", Long.class);
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    private void drive() {
        reportFailureOf(() -> {
            final TotemicClient client = connect("driver");
            for (long round = 1; !isStopping; round++) {
                final int key = (int) (round % members.size());
                join(entriesOf(client).put(key, round));
                written.put(key, round);
                join(jobsOf(client).put(round));
                jobs = round;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ROUNDS_APART_MS));
            }
        });
    }

    private long staleWatchers() {
        return written.entrySet().stream()
                .filter(last -> members.get(last.getKey()).seen.get() != last.getValue())
                .count();
    }

    private void stop() throws InterruptedException {
        isStopping = true;
        driver.join();
        final Deadline deadline = Deadline.after(LAST_NEWS_WITHIN);
        while ((staleWatchers() > 0 || runsByJob.size() < jobs) && !deadline.isOver()) {
            Thread.sleep(ROUNDS_APART_MS);
        }
        Child.report("STOPPED %d %d %d %d"
                .formatted(
                        members.values().stream()
                                .filter(member -> member.lock.isHeld())
                                .count(),
                        staleWatchers(),
                        jobs,
                        runsByJob.values().stream().filter(runs -> runs == 1).count()));
    }
}
