/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.loop;

import io.totemic.config.IdleStrategy;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.RingTime;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.apache.pekko.actor.ActorSystem;
import org.slf4j.Logger;

/**
 * The one thread of a node: executor of its protocol actors, clock of their alarms, and duty cycle of its link.
 *
 * <p>A task enqueued by the loop itself needs no wake-up; one enqueued by another thread wakes the loop if it is
 * parked. Tasks and alarms also run before a duty is attached and after it is detached.
 *
 * <p>Everything that runs here is part of the node: its actors, their alarms, its link. So whatever is thrown in a turn
 * may have left a step half done. The duty is then detached, its owner is notified, and from then on only tasks and
 * alarms run, so that actors can still stop. Failures of actors that Pekko's supervision handles do not get here.
 *
 * <p>{@link #execute} and the life-cycle methods of an executor are called by any thread; all others, unless they say
 * otherwise, only on the loop.
 */
public final class RingLoop extends AbstractExecutorService implements RingTime, Runnable {

    private static final Logger LOG = NodeLoggers.get(RingLoop.class);
    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();
    private static final int RUNNING = 0;
    private static final int SHUTDOWN = 1;
    private static final int TERMINATED = 2;
    private static final int TASKS_PER_CLOCK_READING = 16;
    private static final long SHORTEST_SLEEP_NS = 1_000_000L;

    /** More than there are actors on the loop: a queue that has to grow when memory is full would lose its tasks. */
    private static final int OWN_TASKS = 1024;

    private static final long AGAIN_AFTER_FAILURE_NS = 1_000_000L;

    private static final int TURNS = 0;
    private static final int TASKS = 1;
    private static final int TASKS_FAILED = 2;
    private static final int PARKS = 3;
    private static final int LATE_TURNS = 4;
    private static final int LONGEST_PAUSE = 5;
    private static final int PAUSED = 6;
    private static final int PAUSED_FOR_GC = 7;

    private final String name;
    private final RingLoopSettings settings;
    private final long originNs = System.nanoTime();
    private final Thread thread;
    private final Thread.UncaughtExceptionHandler pekko;
    private final ArrayDeque<Runnable> ownTasks = new ArrayDeque<>(OWN_TASKS);
    private final Queue<Runnable> foreignTasks = new ManyToOneConcurrentLinkedQueue<>();
    private final LoopAlarms alarms = new LoopAlarms();
    private final List<EndOfTurn> endsOfTurn = new CopyOnWriteArrayList<>();
    private final LoopIdle idle;
    private final PauseMeter pauses = new PauseMeter(RingLoop::collectionTimeMs);
    private final AtomicLongArray counters = new AtomicLongArray(PAUSED_FOR_GC + 1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Runnable threadCheck = this::checkThread;

    private volatile boolean isParked;
    private volatile int state = RUNNING;

    /** What was thrown and has not been reported yet; null if there is nothing to report. */
    private volatile Throwable failure;

    private volatile LoopDuty sleeping;
    private LoopDuty duty;
    private Consumer<Throwable> onFailure = this::failWithoutOwner;
    private long nowNs;
    private long expectedTurnNs;
    private long dataFramesSeen;
    private int heldTurns;

    /**
     * A loop that does not run yet; see {@link #start()}.
     *
     * @param name of the node or its actor system; also used in the name of the thread
     * @param threads creates the one thread
     */
    public RingLoop(final String name, final RingLoopSettings settings, final ThreadFactory threads) {
        this.name = name;
        this.settings = settings;
        this.idle = new LoopIdle(settings);
        this.thread = threads.newThread(this);
        thread.setName("totemic-ring-" + name);
        pekko = thread.getUncaughtExceptionHandler();
    }

    /**
     * The loop of the protocol actors of a system, created if none of them has run yet. Called by any thread.
     *
     * @throws IllegalStateException if the system's ring-loop dispatcher is configured with another executor
     */
    public static RingLoop of(final ActorSystem system) {
        return RingLoopDispatcher.loopOf(system);
    }

    /** The same for a typed system. */
    public static RingLoop of(final org.apache.pekko.actor.typed.ActorSystem<?> system) {
        return of(system.classicSystem());
    }

    /** Starts the thread. Called once, by any thread. */
    public void start() {
        thread.start();
    }

    /**
     * Attaches the duty that the loop runs besides its tasks.
     *
     * @param newOnFailure called on the loop with whatever is thrown in a turn, after the duty was detached, until
     *     another duty is attached. If it throws itself, as it may when memory is full, it is called again
     * @throws IllegalStateException if called off the loop, or while another duty is attached
     */
    public void attach(final LoopDuty newDuty, final Consumer<Throwable> newOnFailure) {
        checkThread();
        if (duty != null) {
            throw new IllegalStateException("ring loop " + name + " already has a duty");
        }
        duty = newDuty;
        onFailure = newOnFailure;
        dataFramesSeen = newDuty.dataFrames();
    }

    /** Detaches the duty; does nothing if there is none. */
    public void detach() {
        checkThread();
        duty = null;
    }

    /**
     * Passes an error to the handler that decides whether the JVM ends because of it; with Pekko's threads this depends
     * on {@code pekko.jvm-exit-on-fatal-error}. May end the JVM and wait for the loop meanwhile, so it must not be
     * called on the loop.
     */
    public void leaveToPekko(final Throwable fatal) {
        pekko.uncaughtException(thread, fatal);
    }

    /** Sets how late or how long a turn must be to count as a pause: a fifth of the token timeout. In ns, above 0. */
    public void lateTurnThresholdNs(final long thresholdNs) {
        checkThread();
        if (thresholdNs <= 0) {
            throw new IllegalArgumentException("late turn threshold is " + thresholdNs + " ns, must be above 0");
        }
        pauses.thresholdNs(thresholdNs);
    }

    /** Sets how the loop waits, from the next turn on. */
    public void idle(final IdleStrategy choice) {
        checkThread();
        idle.choose(choice);
    }

    /** On the loop the time of this turn, which is read again every few tasks; on another thread the current time. */
    @Override
    public long nowNs() {
        return isOnLoop() ? nowNs : System.nanoTime() - originNs;
    }

    @Override
    public Alarm alarm(final Runnable onDue) {
        checkThread();
        return alarms.create(onDue, threadCheck);
    }

    /**
     * An executor that passes tasks from the loop to {@code executor} at the end of the turn, and tasks from other
     * threads at once. This method and the executor that it returns may be called by any thread.
     */
    public Executor atEndOfTurn(final Executor executor) {
        final EndOfTurn end = new EndOfTurn(this, executor);
        endsOfTurn.add(end);
        return end;
    }

    /** Whether the caller runs on this loop. Called by any thread. */
    public boolean isOnLoop() {
        return Thread.currentThread() == thread;
    }

    /** Name given at construction. Called by any thread. */
    public String name() {
        return name;
    }

    /** What the loop has done so far. Called by any thread. */
    public LoopCounters counters() {
        return new LoopCounters(
                counters.getOpaque(TURNS),
                counters.getOpaque(TASKS),
                counters.getOpaque(TASKS_FAILED),
                counters.getOpaque(PARKS),
                counters.getOpaque(LATE_TURNS),
                counters.getOpaque(LONGEST_PAUSE),
                counters.getOpaque(PAUSED),
                counters.getOpaque(PAUSED_FOR_GC));
    }

    /**
     * Enqueues a task after all earlier tasks of the same thread. Called by any thread.
     *
     * @throws RejectedExecutionException after {@link #shutdown()}
     */
    @Override
    public void execute(final Runnable task) {
        if (state != RUNNING) {
            throw new RejectedExecutionException("ring loop " + name + " is shut down");
        }
        if (isOnLoop()) {
            ownTasks.addLast(task);
            return;
        }
        try {
            foreignTasks.add(task);
        } catch (final Throwable lost) {
            // Pekko believes that the mailbox of an actor is scheduled, and would never submit it again.
            failure = lost;
            throw lost;
        }
        wake();
        if (state == TERMINATED) {
            throw new RejectedExecutionException("ring loop " + name + " is shut down");
        }
    }

    /** The thread's main method: runs turns until the loop is shut down and has no tasks left. Not to be called. */
    @Override
    public void run() {
        checkThread();
        expectedTurnNs = readClock();
        while (state == RUNNING || !ownTasks.isEmpty() || !foreignTasks.isEmpty()) {
            turn();
        }
        state = TERMINATED;
        try {
            runTasks(Integer.MAX_VALUE);
            handOver();
        } finally {
            duty = null;
            ended.countDown();
        }
    }

    private void turn() {
        try {
            if (failure != null) {
                reportFailure();
            }
            doWork();
        } catch (final Throwable thrown) {
            add(TASKS_FAILED, 1);
            if (failure != null) {
                // It could not be reported; perhaps there is memory later.
                LockSupport.parkNanos(AGAIN_AFTER_FAILURE_NS);
            }
            failure = thrown;
        }
    }

    /** Stops the duty, then notifies the owner, then logs: each step may need more memory than the one before. */
    private void reportFailure() {
        final Throwable reported = failure;
        duty = null;
        sleeping = null;
        isParked = false;
        onFailure.accept(reported);
        LOG.error("Ring loop {} has failed", name, reported);
        failure = null;
    }

    private void failWithoutOwner(final Throwable thrown) {
        new Thread(() -> leaveToPekko(thrown), thread.getName() + "-failure").start();
    }

    /** One turn. Called only by {@link #run}. */
    void doWork() {
        beginTurn();
        final LoopDuty turned = duty;
        int driven = 0;
        int polled = 0;
        if (turned != null) {
            driven = turned.drive();
            polled = pollData(turned);
            polled += turned.pollTokenAndControl(settings.framesPerTurn());
        }
        readClock();
        final int tasks = runTasks(settings.tasksPerTurn());
        final int fired = fireAlarms(driven + polled);
        handOver();
        endTurn(turned, polled, tasks + fired);
        idle(driven + polled + tasks + fired > 0);
    }

    private void beginTurn() {
        add(TURNS, 1);
        // Cleared, because an interrupted thread would close the driver's sockets at its next read.
        Thread.interrupted();
        final long lateNs = readClock() - expectedTurnNs;
        if (pauses.isPause(lateNs)) {
            onLateTurn(lateNs);
        } else {
            pauses.onTurn(nowNs);
        }
        expectedTurnNs = nowNs;
    }

    private int pollData(final LoopDuty turned) {
        final int limitFrames = settings.framesPerTurn();
        int total = 0;
        while (total < limitFrames) {
            final int taken = turned.pollData(limitFrames - total);
            if (taken == 0) {
                break;
            }
            total += taken;
        }
        return total;
    }

    private int runTasks(final int limitTasks) {
        for (int i = 0; i < limitTasks; i++) {
            final Runnable task = foreignTasks.poll();
            if (task == null) {
                break;
            }
            ownTasks.addLast(task);
        }
        int ran = 0;
        while (ran < limitTasks) {
            final Runnable task = ownTasks.pollFirst();
            if (task == null) {
                break;
            }
            if (++ran % TASKS_PER_CLOCK_READING == 0) {
                readClock();
            }
            task.run();
        }
        if (ran > 0) {
            add(TASKS, ran);
        }
        return ran;
    }

    /**
     * After a pause, alarms wait until everything that arrived meanwhile has been read and handled: the token may be
     * among it.
     */
    private int fireAlarms(final int received) {
        final long turnBeganNs = expectedTurnNs;
        final long tookNs = readClock() - turnBeganNs;
        if (pauses.isPause(tookNs)) {
            onLateTurn(tookNs);
            return 0;
        }
        if (heldTurns > 0) {
            heldTurns = received == 0 && ownTasks.isEmpty() ? 0 : heldTurns - 1;
            if (heldTurns > 0) {
                return 0;
            }
        }
        return alarms.fire(nowNs);
    }

    private void handOver() {
        for (int i = 0; i < endsOfTurn.size(); i++) {
            final int refused = endsOfTurn.get(i).handOver();
            if (refused > 0) {
                add(TASKS_FAILED, refused);
            }
        }
    }

    private void onLateTurn(final long lateNs) {
        // The turn is measured again from here; otherwise the same pause would be found twice.
        expectedTurnNs = nowNs;
        heldTurns = settings.heldTurnsLimit();
        add(LATE_TURNS, 1);
        counters.setOpaque(LONGEST_PAUSE, Math.max(lateNs, counters.getPlain(LONGEST_PAUSE)));
        final Pause pause = pauses.end(lateNs);
        add(PAUSED, lateNs);
        add(PAUSED_FOR_GC, pause.gcNs());
        if (duty != null) {
            duty.onPause(pause);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void endTurn(final LoopDuty turned, final int polled, final int ran) {
        if (turned != null && turned == duty) {
            final long dataFrames = turned.dataFrames();
            if (dataFrames != dataFramesSeen) {
                dataFramesSeen = dataFrames;
                idle.onData(nowNs);
            }
        }
        if (polled + ran > 0) {
            idle.onOther(nowNs);
        }
    }

    // Yielding was chosen after measurements; correctness does not depend on it.
    @SuppressWarnings("ThreadPriorityCheck")
    private void idle(final boolean foundWork) {
        final long waitNs = idle.nextWaitNs(foundWork, nowNs);
        expectedTurnNs = nowNs;
        if (waitNs == LoopIdle.YIELD) {
            Thread.yield();
            idle.onYielded(nowNs, System.nanoTime() - originNs);
        } else if (waitNs != LoopIdle.SPIN) {
            final long toAlarmNs = heldTurns > 0 ? Long.MAX_VALUE : alarms.earliestNs() - nowNs;
            if (toAlarmNs <= 0 || (waitNs == LoopIdle.SLEEP && sleep(Math.min(settings.maxSleepNs(), toAlarmNs)))) {
                return;
            }
            park(Math.min(waitNs == LoopIdle.SLEEP ? idle.nextParkNs() : waitNs, toAlarmNs));
        }
    }

    /** Sleeps in the link until a frame arrives; returns false if that is not possible. */
    private boolean sleep(final long wantedNs) {
        // A frame does not end a park, so it is better to sleep a little too long.
        final long waitNs = Math.max(wantedNs, SHORTEST_SLEEP_NS);
        final LoopDuty slept = duty;
        if (slept == null || heldTurns > 0 || alarms.hasExactBefore(nowNs + SHORTEST_SLEEP_NS)) {
            return false;
        }
        boolean hasSlept = true;
        sleeping = slept;
        // Read after the duty is set: a thread that enqueues a task either sees the duty, or its task is seen here.
        if (foreignTasks.isEmpty() && state == RUNNING) {
            hasSlept = slept.sleep(waitNs);
            if (hasSlept) {
                add(PARKS, 1);
                expectedTurnNs = Math.min(nowNs + waitNs, System.nanoTime() - originNs);
            }
        }
        sleeping = null;
        return hasSlept;
    }

    private void park(final long waitNs) {
        isParked = true;
        // Read after the flag is set: a thread that enqueues a task either sees the flag, or its task is seen here.
        if (foreignTasks.isEmpty() && state == RUNNING) {
            add(PARKS, 1);
            expectedTurnNs = nowNs + waitNs;
            LockSupport.parkNanos(waitNs);
            // If it was woken early, the turn is on time, and its length counts from now.
            expectedTurnNs = Math.min(expectedTurnNs, System.nanoTime() - originNs);
        }
        isParked = false;
    }

    private long readClock() {
        nowNs = Math.max(nowNs, System.nanoTime() - originNs);
        return nowNs;
    }

    private static long collectionTimeMs() {
        long totalMs = 0;
        for (final GarbageCollectorMXBean collector : COLLECTORS) {
            totalMs += Math.max(0, collector.getCollectionTime());
        }
        return totalMs;
    }

    private void wake() {
        if (isParked) {
            LockSupport.unpark(thread);
        }
        final LoopDuty asleep = sleeping;
        if (asleep != null) {
            asleep.wake();
        }
    }

    private void add(final int counter, final long amount) {
        counters.setOpaque(counter, counters.getPlain(counter) + amount);
    }

    private void checkThread() {
        if (!isOnLoop()) {
            throw new IllegalStateException(
                    "called by " + Thread.currentThread().getName() + ", must be on " + thread.getName());
        }
    }

    /** Accepts no more tasks, runs those that were accepted, then ends. Called by any thread. */
    @Override
    public void shutdown() {
        if (state == RUNNING) {
            state = SHUTDOWN;
            wake();
            LockSupport.unpark(thread);
        }
    }

    /** Same as {@link #shutdown()}: accepted tasks are always run, so none is returned. */
    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return Collections.emptyList();
    }

    @Override
    public boolean isShutdown() {
        return state != RUNNING;
    }

    @Override
    public boolean isTerminated() {
        return ended.getCount() == 0;
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }
}
