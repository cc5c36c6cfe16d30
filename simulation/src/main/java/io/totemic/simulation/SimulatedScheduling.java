/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.async.ThreadStays;
import io.totemic.simulation.user.Loop;
import io.totemic.simulation.user.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.Mailbox;

/**
 * Virtual time, and the choice of what runs next: tasks of actors in an order drawn from the seed, events in the order
 * of their times. Time does not advance while a task is waiting.
 */
final class SimulatedScheduling implements Loop {

    /** An action that runs at a certain time. */
    static final class Event implements Comparable<Event> {
        private final long atNs;
        private final long order;
        private Runnable action;

        private Event(final long atNs, final long order, final Runnable action) {
            this.atNs = atNs;
            this.order = order;
            this.action = action;
        }

        void cancel() {
            action = null;
        }

        @Override
        public int compareTo(final Event other) {
            return atNs != other.atNs ? Long.compare(atNs, other.atNs) : Long.compare(order, other.order);
        }

        boolean isCancelled() {
            return action == null;
        }
    }

    /** Thrown when a run seems to have no end. */
    static final class Hang extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Hang(final String message) {
            super(message);
        }
    }

    /** Sees each task before and after it runs. */
    interface TaskWatch {
        /**
         * Whether the watch keeps this task for now. It passes the task to {@link #execute} again when the task may
         * run.
         */
        boolean holds(Runnable task);

        /** Called when the task has run. */
        void ran(Runnable task);

        /** Runs a task or an event. */
        default void run(final Runnable step) {
            step.run();
            ran(step);
        }

        /** Runs all these steps. */
        default void run(final Steps steps) {
            while (steps.begin()) {
                steps.end();
            }
        }

        /** Called at the end of each step. */
        default void afterStep() {}

        /** Whether no further step may begin for now. */
        default boolean isHalted() {
            return false;
        }

        /** The process whose code is running; null if there is none, or if the watch does not know. */
        default Owner owner() {
            return null;
        }

        /** The task to run in place of one that a dispatcher has received. {@code home} has that to itself. */
        default Runnable task(final Runnable task, final Owner home, final boolean mayBlock) {
            return task;
        }

        /** The same for the action of a timer. */
        default Runnable timer(final Runnable action, final Owner home, final boolean isOfActor) {
            return action;
        }

        /** What the rest of the current event creates belongs to this process. */
        default void actFor(final Owner owner) {}

        /** What this code creates belongs to this process, and is the user's or not. */
        default <T> T within(final Owner owner, final boolean isUser, final Supplier<T> code) {
            return code.get();
        }
    }

    private static final TaskWatch NO_WATCH = new TaskWatch() {
        @Override
        public boolean holds(final Runnable task) {
            return false;
        }

        @Override
        public void ran(final Runnable task) {}
    };

    /** There are never more waiting events than this, whatever the faults. */
    private static final int WAITING_MAX = 500_000;

    private static final long MIX = 0x9E37_79B9_7F4A_7C15L;

    private volatile Thread thread = Thread.currentThread();
    private final AtomicReference<String> foreignThread = new AtomicReference<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(0);
    private long nowNs;
    private long nextOrder;
    private long steps;
    private long messages;
    private long stepBound = Long.MAX_VALUE;
    private long digest;
    private TaskWatch taskWatch = NO_WATCH;
    private Runnable running;

    /**
     * Begins a run. Runs the tasks that are left of the previous one, and forgets its events.
     *
     * @param newStepBound number of steps after which {@link Hang} is thrown; after that no other run can begin
     */
    void begin(final long seed, final long newStepBound) {
        events.clear();
        taskWatch = NO_WATCH;
        drainTasks();
        nowNs = 0;
        nextOrder = 0;
        steps = 0;
        messages = 0;
        digest = seed;
        foreignThread.set(null);
        stepBound = newStepBound;
        random = new SplittableRandom(seed);
    }

    /** From now until the end of the run, {@code newTaskWatch} sees all tasks. */
    void watchTasks(final TaskWatch newTaskWatch) {
        taskWatch = newTaskWatch;
    }

    /** Limits the run to this number of further steps. */
    void boundSteps(final long moreSteps) {
        stepBound = steps + moreSteps;
    }

    TaskWatch watch() {
        return taskWatch;
    }

    @Override
    public void handTo(final Thread next) {
        thread = next;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    /** The task or event that is running; null between two of them. */
    Runnable running() {
        return running;
    }

    @Override
    public long steps() {
        return steps;
    }

    /** How many messages actors have handled. A mailbox runs for one at a time. */
    long messages() {
        return messages;
    }

    /** An actor that a real node does not have has passed a message on. */
    void onPassedOn() {
        messages--;
    }

    SplittableRandom random() {
        return random;
    }

    /**
     * A number that two runs of one seed share only if each of their steps happened at the same time and in the same
     * place.
     */
    long digest() {
        return digest;
    }

    /**
     * An exponentially distributed number. It is the same on every Java platform, as it would not be with
     * {@code Math.log}.
     */
    long exponential(final long mean) {
        return mean == 0 ? 0 : (long) (-StrictMath.log(1.0 - random.nextDouble()) * mean);
    }

    /** The name of a foreign thread that gave a task to this simulation; null if none did. */
    String foreignThread() {
        return foreignThread.get();
    }

    /** Adds a task that a dispatcher has received; see {@link TaskWatch#task}. */
    void dispatch(final Runnable task, final Owner home, final boolean mayBlock) {
        requireOwnThread();
        execute(taskWatch.task(task, home, mayBlock));
    }

    @Override
    public void execute(final Runnable task) {
        requireOwnThread();
        if (!taskWatch.holds(task)) {
            tasks.add(task);
        }
    }

    private void requireOwnThread() {
        if (Thread.currentThread() != thread) {
            // Recorded in the run as well, since this exception may end in a thread that nobody watches.
            foreignThread.compareAndSet(null, Thread.currentThread().getName());
            throw new IllegalStateException(
                    "thread " + Thread.currentThread().getName() + " submitted a task to the simulation, but is not"
                            + " one of its threads. Start it in the test method, or with startThread");
        }
    }

    @Override
    public Runnable after(final long delayNs, final Runnable action) {
        return schedule(delayNs, action)::cancel;
    }

    /** Schedules an event after {@code delayNs}. */
    Event schedule(final long delayNs, final Runnable action) {
        final Event event = new Event(nowNs + Math.max(0, delayNs), nextOrder++, action);
        events.add(event);
        return event;
    }

    /** Runs everything up to {@code untilNs}, which is then the current time, unless the watch halts the run. */
    void runUntil(final long untilNs) {
        taskWatch.run(new Steps() {
            private int waiting;

            @Override
            public boolean begin() {
                final Runnable action = next(untilNs);
                if (action != null) {
                    waiting = beginStep(action);
                }
                return action != null;
            }

            @Override
            public void end() {
                endStep(waiting);
            }
        });
    }

    /** Takes the next task or event; null if there is none up to this time. */
    private Runnable next(final long untilNs) {
        while (!taskWatch.isHalted()) {
            final Event due = events.peek();
            // Where a test stops the run makes no difference to it.
            if (!tasks.isEmpty() || (due != null && due.atNs <= untilNs)) {
                digest = (digest ^ (tasks.isEmpty() ? due.atNs : nowNs) ^ (long) tasks.size() << 48) * MIX;
            }
            final boolean isEventDue = due != null && due.atNs <= nowNs;
            if (!tasks.isEmpty() && (!isEventDue || random.nextInt(4) != 0)) {
                // Keeps the order of the other tasks, so that draining is fair.
                return tasks.remove(random.nextInt(tasks.size()));
            } else if (due == null || due.atNs > untilNs) {
                nowNs = Math.max(nowNs, untilNs);
                return null;
            }
            events.poll();
            nowNs = Math.max(nowNs, due.atNs);
            if (!due.isCancelled()) {
                return due.action;
            }
        }
        return null;
    }

    /** Runs the tasks in order of arrival. */
    @Override
    public void drainTasks() {
        while (!tasks.isEmpty()) {
            endStep(beginStep(tasks.removeFirst()));
        }
    }

    /** Returns how many tasks were waiting before the step. */
    private int beginStep(final Runnable action) {
        countStep();
        final int waiting = tasks.size();
        running = action;
        messages += action instanceof Mailbox ? 1 : 0;
        // One thread stands for all threads of all nodes.
        ThreadStays.apart(() -> taskWatch.run(action));
        return waiting;
    }

    private void endStep(final int waiting) {
        taskWatch.afterStep();
        running = null;
        if (tasks.size() > waiting + 1) {
            tasks.subList(waiting, tasks.size()).sort(TaskOrder.INSTANCE);
        }
    }

    private void countStep() {
        steps++;
        if (steps > stepBound || events.size() + tasks.size() > WAITING_MAX) {
            throw new Hang(steps + " steps in " + nowNs / 1_000_000L + " simulated ms, " + events.size()
                    + " events and " + tasks.size() + " tasks are waiting");
        }
    }
}
