/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.seams;

import java.lang.invoke.SerializedLambda;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Where code asks for the time, draws a random number, waits or starts work. Rewritten classes call the static methods.
 * On the one thread that runs in a simulation, these ask the instance of that simulation; on all other threads they
 * change nothing. A method that returns {@code true} or an object has done the work of the method that has called it.
 */
public abstract class Seams {

    /** The length of a wait without a deadline. */
    public static final long FOR_EVER = Long.MAX_VALUE;

    private static final Map<Random, Boolean> SEEDED = Collections.synchronizedMap(new WeakHashMap<>());
    private static final Set<String> WITH_MONITOR_SEAMS = ConcurrentHashMap.newKeySet();
    private static volatile Seams[] open = {};
    private static volatile boolean hasContenders;

    private volatile Thread running;

    /** For the simulation. */
    protected Seams() {}

    /** From now on this simulation hears of all threads that are woken, interrupted, begin or end. */
    protected final void open() {
        synchronized (Seams.class) {
            final Seams[] more = Arrays.copyOf(open, open.length + 1);
            more[open.length] = this;
            open = more;
        }
    }

    /** Ends {@link #open}. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    protected final void close() {
        running = null;
        synchronized (Seams.class) {
            open = Arrays.stream(open).filter(other -> other != this).toArray(Seams[]::new);
        }
    }

    /** Names the thread that is in virtual time from now on; null for none. */
    public final void simulate(final Thread thread) {
        running = thread;
    }

    /** The simulation in which the calling thread runs; null if it is in real time. */
    public static Seams current() {
        for (final Seams each : open) {
            if (each.running == Thread.currentThread()) {
                return each;
            }
        }
        return null;
    }

    // Time.

    protected abstract long elapsedNs();

    protected abstract Instant timeOfDay();

    public static long nanoTime() {
        final Seams seams = current();
        return seams == null ? System.nanoTime() : seams.elapsedNs();
    }

    public static long currentTimeMillis() {
        final Seams seams = current();
        return seams == null ? System.currentTimeMillis() : seams.timeOfDay().toEpochMilli();
    }

    public static Instant instant() {
        final Seams seams = current();
        return seams == null ? null : seams.timeOfDay();
    }

    /** The class that a serialised method reference had named before it was redirected. */
    public static String implClassOf(final SerializedLambda lambda) {
        if (!lambda.getImplClass().equals(Seams.class.getName().replace('.', '/'))) {
            return lambda.getImplClass();
        }
        return lambda.getImplMethodName().equals("sleep") ? "java/lang/Thread" : "java/lang/System";
    }

    // Chance.

    /** 64 random bits; null if real ones are to be used. */
    protected abstract Long draw();

    public static Long nextLong() {
        final Seams seams = current();
        return seams == null ? null : seams.draw();
    }

    /** The same, for a caller that is known not to be initialising a class. */
    protected abstract long drawInRun();

    /** Pekko's number for a new actor. Tests spawn so many that {@link #draw} would take most of their time. */
    public static Integer actorUid() {
        final Seams seams = current();
        // 0 means that an actor has no number.
        return seams == null ? null : Integer.valueOf((int) seams.drawInRun() | 1);
    }

    public static long anySeed() {
        return ThreadLocalRandom.current().nextLong();
    }

    public static void seeded(final Random random) {
        SEEDED.put(random, true);
    }

    public static void unseeded(final Random random) {
        SEEDED.remove(random);
    }

    /** A generator without a seed may be static, and outlive a run, so its own state is not used. */
    public static Integer nextBits(final Random random, final int bits) {
        final Long drawn = current() == null || SEEDED.containsKey(random) ? null : nextLong();
        return drawn == null ? null : Integer.valueOf((int) (drawn >>> (Long.SIZE - bits)));
    }

    /** Whether the caller of a {@code SecureRandom} gets numbers from the seed. */
    protected abstract boolean drawsSecurely();

    /** Programs derive keys from a SHA1PRNG with a seed, so that keeps its own numbers. */
    public static boolean nextBytes(final SecureRandom random, final byte[] bytes) {
        final Seams seams = current();
        if (seams == null || random.getAlgorithm().equals("SHA1PRNG") || !seams.drawsSecurely()) {
            return false;
        }
        new SplittableRandom(seams.drawInRun()).nextBytes(bytes);
        return true;
    }

    public static UUID randomUuid() {
        final Long high = nextLong();
        final Long low = high == null ? null : nextLong();
        // Sets the bits of version 4 and of the standard variant.
        return low == null ? null : new UUID((high & ~0xF000L) | 0x4000L, (low >>> 2) | Long.MIN_VALUE);
    }

    /** The order of {@code Set.of} and {@code Map.of} differs between JVMs. */
    public static long salt(final long ofJvm) {
        return current() == null ? ofJvm : 0x9E37_79B9L;
    }

    public static boolean isReversed(final boolean inJvm) {
        return current() == null && inJvm;
    }

    // Waits.

    /** Parks in virtual time; false if the thread has to park in real time. */
    protected abstract boolean onPark(Object blocker, long timeoutNs);

    protected abstract void onSleep(long durationNs) throws InterruptedException;

    /** Waits for the end of a thread; false if that thread is not simulated. */
    protected abstract boolean onJoin(Thread thread, long timeoutNs) throws InterruptedException;

    protected abstract void onWait(Object monitor, long timeoutNs) throws InterruptedException;

    /** Called on any thread. Returns whether a simulated thread was waiting. */
    protected abstract boolean onNotify(Object monitor, boolean isForAll);

    /** Called on any thread that has just entered this monitor. */
    protected abstract void onEntered(Object monitor);

    /** Called on any thread. */
    protected abstract void onUnpark(Thread thread);

    /** Interrupts a simulated thread that waits; false for any other. */
    protected abstract boolean onInterrupt(Thread thread);

    public static boolean park() {
        return parkNanos(null, FOR_EVER);
    }

    public static boolean park(final Object blocker) {
        return parkNanos(blocker, FOR_EVER);
    }

    public static boolean parkNanos(final long timeoutNs) {
        return parkNanos(null, timeoutNs);
    }

    public static boolean parkNanos(final Object blocker, final long timeoutNs) {
        final Seams seams = current();
        return seams != null && (timeoutNs <= 0 || seams.onPark(blocker, timeoutNs));
    }

    public static boolean parkUntil(final long epochMs) {
        return parkUntil(null, epochMs);
    }

    public static boolean parkUntil(final Object blocker, final long epochMs) {
        return parkNanos(blocker, TimeUnit.MILLISECONDS.toNanos(epochMs - currentTimeMillis()));
    }

    public static void unpark(final Thread thread) {
        for (final Seams each : open) {
            each.onUnpark(thread);
        }
    }

    public static boolean interrupt(final Thread thread) {
        final Seams seams = current();
        return seams != null && seams.onInterrupt(thread);
    }

    public static void sleep(final long ms) throws InterruptedException {
        sleep(ms, 0);
    }

    public static void sleep(final long ms, final int ns) throws InterruptedException {
        final Seams seams = current();
        if (seams == null || ms < 0 || ns < 0) {
            Thread.sleep(ms, ns);
        } else {
            seams.onSleep(Math.min(TimeUnit.MILLISECONDS.toNanos(ms), FOR_EVER - ns) + ns);
        }
    }

    public static void sleep(final Duration duration) throws InterruptedException {
        final long ns = TimeUnit.NANOSECONDS.convert(duration);
        if (ns >= 0) {
            sleep(ns / 1_000_000, (int) (ns % 1_000_000));
        }
    }

    public static void waitOn(final Object monitor) throws InterruptedException {
        waitOn(monitor, 0, 0);
    }

    public static void waitOn(final Object monitor, final long ms) throws InterruptedException {
        waitOn(monitor, ms, 0);
    }

    @SuppressWarnings("WaitNotInLoop") // the loop is the caller's
    public static void waitOn(final Object monitor, final long ms, final int ns) throws InterruptedException {
        final Seams seams = current();
        if (seams == null || ms < 0 || ns < 0 || !Thread.holdsLock(monitor)) {
            monitor.wait(ms, ns);
        } else {
            final long timeoutNs = Math.min(TimeUnit.MILLISECONDS.toNanos(ms), FOR_EVER - ns) + ns;
            seams.onWait(monitor, timeoutNs == 0 ? FOR_EVER : timeoutNs);
        }
    }

    /** For a simulated thread that cannot hand control back. Returns how long it has waited. */
    @SuppressWarnings("WaitNotInLoop") // the loop is the caller's
    public static long waitInRealTime(final Object monitor, final long timeoutNs) throws InterruptedException {
        final long beganNs = System.nanoTime();
        monitor.wait(timeoutNs / 1_000_000, (int) (timeoutNs % 1_000_000));
        return System.nanoTime() - beganNs;
    }

    public static void notifyOne(final Object monitor) {
        monitor.notify();
        for (final Seams each : open) {
            if (each.onNotify(monitor, false)) {
                // The JVM may have chosen a simulated thread, which goes back to its wait, over a real one.
                monitor.notifyAll();
            }
        }
    }

    public static void notifyAll(final Object monitor) {
        monitor.notifyAll();
        for (final Seams each : open) {
            each.onNotify(monitor, true);
        }
    }

    public static void entered(final Object monitor) {
        if (hasContenders) {
            for (final Seams each : open) {
                each.onEntered(monitor);
            }
        }
    }

    /** From now on, simulations hear of each thread that enters a monitor. Most JVMs never need that. */
    public static void expectContenders() {
        hasContenders = true;
    }

    /** The agent has made this class call {@link #entered}. */
    public static void addMonitorSeams(final String className) {
        WITH_MONITOR_SEAMS.add(className);
    }

    public static boolean hasMonitorSeams(final String className) {
        return WITH_MONITOR_SEAMS.contains(className);
    }

    public static boolean join(final Thread thread, final long ms) throws InterruptedException {
        final Seams seams = current();
        return seams != null && ms >= 0 && seams.onJoin(thread, ms == 0 ? FOR_EVER : TimeUnit.MILLISECONDS.toNanos(ms));
    }

    // Threads and tasks.

    protected abstract void onStart(Thread thread);

    /** Called on any thread, as the first thing that it does. */
    protected abstract void onRun();

    /** Called on any thread, as the last thing that it does. */
    protected abstract void onExit();

    protected abstract void onPoolCreated(Object pool);

    protected abstract void onPoolUsed(Object pool);

    /** Whether the calling thread is initialising a class, whose threads outlive the run. */
    protected abstract boolean isInitialising();

    protected abstract void onActorCreated(Object actor);

    /** Runs a task of the calling process after this time. Returns what cancels the task. */
    protected abstract Runnable later(long delayNs, Runnable task);

    /** A public method of Totemic is about to return. */
    protected abstract void onReturn();

    public static void starts(final Thread thread) {
        final Seams seams = current();
        if (seams != null) {
            seams.onStart(thread);
        }
    }

    /** A simulated thread cannot tell whether it is virtual, except by asking. */
    public static Thread newVirtualThread(final String name, final Runnable task) {
        final Seams seams = current();
        if (seams == null || seams.isInitialising()) {
            return null;
        }
        return Thread.ofPlatform()
                .name(name == null ? "virtual" : name)
                .daemon()
                .unstarted(task);
    }

    public static boolean fork(final ForkJoinTask<?> task) {
        final Seams seams = current();
        if (seams == null || seams.isInitialising()) {
            return false;
        }
        seams.later(0, task::quietlyInvoke);
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public static ForkJoinTask<?> submit(final ForkJoinPool pool, final ForkJoinTask<?> task) {
        if (pool == ForkJoinPool.commonPool()) {
            return fork(task) ? task : null;
        }
        poolUsed(pool);
        return null;
    }

    public static void runs() {
        for (final Seams each : open) {
            each.onRun();
        }
    }

    public static void exits() {
        for (final Seams each : open) {
            each.onExit();
        }
    }

    public static void poolCreated(final Object pool) {
        final Seams seams = current();
        if (seams != null) {
            seams.onPoolCreated(pool);
        }
    }

    public static void poolUsed(final Object pool) {
        final Seams seams = current();
        if (seams != null) {
            seams.onPoolUsed(pool);
        }
    }

    public static void actorCreated(final Object actor) {
        final Seams seams = current();
        if (seams != null) {
            seams.onActorCreated(actor);
        }
    }

    public static void returns() {
        final Seams seams = current();
        if (seams != null) {
            seams.onReturn();
        }
    }

    public static boolean execute(final Runnable task) {
        final Seams seams = current();
        // The JDK resumes virtual threads through such a pool.
        if (seams == null || task == null || task.getClass().getName().startsWith("java.lang.VirtualThread")) {
            return false;
        }
        seams.later(0, task);
        return true;
    }

    public static boolean orTimeout(final CompletableFuture<?> future, final long timeout, final TimeUnit unit) {
        return unlessDone(future, unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
    }

    public static <T> boolean completeOnTimeout(
            final CompletableFuture<T> future, final T value, final long timeout, final TimeUnit unit) {
        return unlessDone(future, unit.toNanos(timeout), () -> future.complete(value));
    }

    private static boolean unlessDone(final CompletableFuture<?> future, final long timeoutNs, final Runnable task) {
        final Seams seams = current();
        if (seams != null && !future.isDone()) {
            final Runnable cancel = seams.later(timeoutNs, task);
            final var _ = future.whenComplete((value, failure) -> cancel.run());
        }
        return seams != null;
    }

    public static Executor delayedExecutor(final long delay, final TimeUnit unit) {
        return delayedExecutor(delay, unit, new CompletableFuture<Void>().defaultExecutor());
    }

    public static Executor delayedExecutor(final long delay, final TimeUnit unit, final Executor executor) {
        if (current() == null) {
            return null;
        }
        return task -> {
            final Seams seams = current();
            if (seams == null) {
                CompletableFuture.delayedExecutor(delay, unit, executor).execute(task);
            } else {
                seams.later(unit.toNanos(delay), () -> executor.execute(task));
            }
        };
    }

    // What lies outside of the JVM.

    protected abstract void onRequest();

    protected abstract void onOpened(AutoCloseable handle);

    protected abstract void onPrepare(String sql);

    protected abstract void onPrepared(Object statement);

    /** {@code sql} is null unless the call has it as an argument. */
    protected abstract void onDatabaseCall(Object target, String sql);

    /** {@code failure} is null if the call has returned. */
    protected abstract void onDatabaseAnswer(Throwable failure);

    public static void sendsRequest() {
        final Seams seams = current();
        if (seams != null) {
            seams.onRequest();
        }
    }

    public static void opened(final Object handle) {
        final Seams seams = current();
        if (seams != null && handle instanceof AutoCloseable closeable && !seams.isInitialising()) {
            seams.onOpened(closeable);
        }
    }

    public static void prepares(final String sql) {
        final Seams seams = current();
        if (seams != null) {
            seams.onPrepare(sql);
        }
    }

    public static void prepared(final Object statement) {
        final Seams seams = current();
        if (seams != null) {
            seams.onPrepared(statement);
        }
    }

    public static void callsDatabase(final Object target, final String sql) {
        final Seams seams = current();
        if (seams != null) {
            seams.onDatabaseCall(target, sql);
        }
    }

    public static void databaseAnswers() {
        final Seams seams = current();
        if (seams != null) {
            seams.onDatabaseAnswer(null);
        }
    }

    public static void databaseThrows(final Throwable failure) {
        final Seams seams = current();
        if (seams != null) {
            seams.onDatabaseAnswer(failure);
        }
    }

    // Exceptions.

    /** An exception is being constructed, and has no message yet. */
    protected abstract void onThrowable(Throwable created);

    /** A future, or the part of one that holds its result, has received this exception or Scala {@code Try}. */
    protected abstract void onResult(Object holder, Object result);

    /** Somebody has looked at what this holder has received. */
    protected abstract void onLook(Object holder);

    /** A callback of a Scala future receives this result. */
    protected abstract void onCallback(Object callback, Object result);

    public static void throwable(final Throwable created) {
        // Class loaders throw all the time, also while they load the classes of the simulation.
        final Seams seams = created instanceof ClassNotFoundException ? null : current();
        if (seams != null) {
            seams.onThrowable(created);
        }
    }

    public static void result(final Object holder, final Object result) {
        final Seams seams = current();
        if (seams != null) {
            seams.onResult(holder, result);
        }
    }

    public static void look(final Object holder) {
        final Seams seams = current();
        if (seams != null) {
            seams.onLook(holder);
        }
    }

    public static void callback(final Object callback, final Object result) {
        final Seams seams = current();
        if (seams != null) {
            seams.onCallback(callback, result);
        }
    }
}
