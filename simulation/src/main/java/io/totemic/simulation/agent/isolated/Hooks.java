/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import static io.totemic.simulation.agent.isolated.Hook.entry;
import static io.totemic.simulation.agent.isolated.Hook.exit;
import static io.totemic.simulation.agent.isolated.Hook.look;
import static io.totemic.simulation.agent.isolated.Hook.returned;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods of the JDK, of Scala and of Pekko that call a seam. */
final class Hooks {

    static final String THREAD = "java/lang/Thread";

    private static final String RANDOM = "java/util/Random";
    private static final String PARKING = "java/util/concurrent/locks/LockSupport";
    private static final String POOL = "java/util/concurrent/ThreadPoolExecutor";
    private static final String FORK_JOIN = "java/util/concurrent/ForkJoinPool";
    private static final String FILE = "sun/nio/ch/FileChannelImpl";
    private static final String TASK = "java/util/concurrent/FutureTask";
    private static final String FUTURE = "java/util/concurrent/CompletableFuture";
    private static final String PROMISE = "scala/concurrent/impl/Promise$DefaultPromise";

    private static final Map<String, List<Hook>> BY_OWNER = Stream.of(
                    entry("java/time/Clock", "currentInstant(", "instant"),
                    // Chance.
                    entry("java/util/concurrent/ThreadLocalRandom", "nextSeed(", "nextLong"),
                    entry("org/apache/pekko/actor/ActorCell$", "newUid(", "actorUid"),
                    entry("java/util/UUID", "randomUUID(", "randomUuid"),
                    entry(RANDOM, "next(", "nextBits", 0, 1),
                    entry("java/security/SecureRandom", "nextBytes([B)", "nextBytes", 0, 1),
                    exit(RANDOM, "<init>(J)", "seeded", 0),
                    exit(RANDOM, "setSeed(", "seeded", 0),
                    exit(RANDOM, "<init>()", "unseeded", 0),
                    // Waits. All of java.util.concurrent waits by parking.
                    entry(PARKING, "park()", "park"),
                    entry(PARKING, "park(L", "park", 0),
                    entry(PARKING, "parkNanos(J", "parkNanos", 0),
                    entry(PARKING, "parkNanos(L", "parkNanos", 0, 1),
                    entry(PARKING, "parkUntil(J", "parkUntil", 0),
                    entry(PARKING, "parkUntil(L", "parkUntil", 0, 1),
                    entry(PARKING, "unpark(", "unpark", 0),
                    entry(THREAD, "interrupt(", "interrupt", 0),
                    entry(THREAD, "join(J)", "join", 0, 1),
                    // Threads and tasks.
                    entry(THREAD, "start(", "starts", 0),
                    entry("java/lang/ThreadBuilders", "newVirtualThread(", "newVirtualThread", 1, 3),
                    entry("java/util/TimerThread", "run(", "runs"),
                    entry(THREAD, "run(", "runs"),
                    entry(THREAD, "exit(", "exits"),
                    exit(POOL, "<init>(", "poolCreated", 0),
                    entry(POOL, "execute(", "poolUsed", 0),
                    entry(POOL, "addWorker(", "poolUsed", 0),
                    entry("java/util/concurrent/ScheduledThreadPoolExecutor", "delayedExecute(", "poolUsed", 0),
                    entry(FORK_JOIN, "execute(Ljava/lang/Runnable;", "execute", 1),
                    entry(FORK_JOIN, "poolSubmit(", "submit", 0, 2),
                    entry(FORK_JOIN, "externalSubmit(", "submit", 0, 1),
                    entry("java/util/concurrent/ForkJoinTask", "fork(", "fork", 0),
                    entry(FUTURE, "orTimeout(", "orTimeout", 0, 1, 3),
                    entry(FUTURE, "completeOnTimeout(", "completeOnTimeout", 0, 1, 2, 4),
                    entry(FUTURE, "delayedExecutor(JLjava/util/concurrent/TimeUnit;)", "delayedExecutor", 0, 2),
                    entry(FUTURE, "delayedExecutor(JLjava/util/concurrent/TimeUnit;L", "delayedExecutor", 0, 2, 3),
                    entry("org/apache/pekko/actor/RepointableActorRef", "initialize(", "actorCreated", 0),
                    // What lies outside of the JVM.
                    entry("jdk/internal/net/http/HttpClientImpl", "send", "sendsRequest"),
                    returned(FILE, "lock(", "opened"),
                    returned(FILE, "tryLock(", "opened"),
                    // Exceptions, and who has seen them.
                    entry("java/lang/Throwable", "fillInStackTrace()", "throwable", 0),
                    exit(FUTURE + "$AltResult", "<init>(", "result", 0, 1),
                    entry(FUTURE, "reportGet(", "look", 0),
                    entry(FUTURE, "reportJoin(", "look", 0),
                    entry(FUTURE, "uniHandle(", "look", 1),
                    entry(FUTURE, "uniWhenComplete(", "look", 1),
                    entry(FUTURE, "uniExceptionally(", "look", 1),
                    look(FUTURE, "uniComposeExceptionallyStage("),
                    look(FUTURE + "$UniComposeExceptionally", "tryFire("),
                    look(FUTURE, "isCompletedExceptionally("),
                    look(FUTURE, "exceptionNow("),
                    look(FUTURE, "state("),
                    entry(TASK, "setException(", "result", 0, 1),
                    entry(TASK, "report(", "look", 0),
                    entry(TASK, "exceptionNow(", "look", 0),
                    entry(PROMISE, "tryComplete0(", "result", 0, 2),
                    entry(PROMISE, "value(", "look", 0),
                    exit(PROMISE, "tryAwait0(", "look", 0),
                    entry("scala/concurrent/impl/Promise$Transformation", "submitWithValue(", "callback", 0, 1))
            .collect(Collectors.groupingBy(Hook::owner));

    private Hooks() {}

    static List<Hook> of(final String owner) {
        return BY_OWNER.getOrDefault(owner, List.of());
    }
}
