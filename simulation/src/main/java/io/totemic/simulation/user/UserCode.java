/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.dispatch.Mailbox;

/**
 * Runs each step of one run on behalf of its process: not in a pause, not after a crash, and on a thread of its own if
 * it is the user's code, which may block. Needs the agent.
 */
@InternalApi
public final class UserCode implements AutoCloseable {

    /** Runs the cluster while the test method waits. */
    public interface TestWait {
        /** Returns when the condition holds, or after {@code timeoutNs}, which is negative if the wait has no end. */
        void until(BooleanSupplier condition, long timeoutNs);
    }

    /** Conditions are checked after each step of the user's code, and otherwise at this interval. */
    private static final long CHECK_NS = 1_000_000;

    final Strands strands;
    final Waits waits;
    final Monitors monitors;
    final Databases databases;
    final Aim aim;
    final Exceptions exceptions;
    final Actors actors = new Actors();

    private final Loop loop;
    private final Handles handles;
    private final RunLog log;
    private final Findings findings;
    private final Conditions conditions;
    private final Pauses pauses;
    private final Carrier carrier;
    private final VirtualWorld world;
    private StepLog steps;

    /** How many calls of the test's thread into the simulation have not returned. It is in real time at 0. */
    private int entries;

    private Supplier<String> lastOfUser;
    private long checkedAtNs;
    private boolean isClosed;

    /** Begins a run on the calling thread. */
    public UserCode(final Loop loop, final long seed) {
        this.loop = loop;
        log = new RunLog(loop::nowNs);
        findings = new Findings(log);
        conditions = new Conditions(findings);
        pauses = new Pauses(loop);
        strands = new Strands(loop, pauses, findings, this::onTurn, strand -> onStep(strand.context, strand.name));
        waits = new Waits(loop, strands, findings);
        monitors = new Monitors(strands, findings);
        databases = new Databases(strands, log);
        carrier = new Carrier(strands);
        handles = new Handles(strands, log);
        aim = new Aim(strands, log);
        exceptions = new Exceptions(findings);
        world = new VirtualWorld(this, loop, seed);
        world.begin();
    }

    private void onTurn(final Strand strand) {
        loop.handTo(strand.thread);
        world.simulate(strand.kind != Strand.Kind.DRIVER || entries > 0 ? strand.thread : null);
    }

    /** Connects the run to the wall clocks of its test, and to the way in which the test lets time pass. */
    public void connect(final Function<Owner, Instant> timeOfDay, final TestWait testWait) {
        world.tellTimeBy(timeOfDay);
        waits.letTestWaitBy(testWait);
    }

    public RunLog log() {
        return log;
    }

    public Findings findings() {
        return findings;
    }

    public Conditions conditions() {
        return conditions;
    }

    public Handles handles() {
        return handles;
    }

    /** Records the steps from now on. */
    public StepLog recordSteps() {
        steps = new StepLog();
        return steps;
    }

    // Contexts.

    /** The process whose code is running; null for the test and the simulator. */
    public Owner owner() {
        return strands.current().context.owner();
    }

    /** Whether the test method is running, and no step of the simulation. */
    public boolean isInTestMethod() {
        final Strand self = strands.current();
        return self.kind == Strand.Kind.DRIVER && self.pins == 0;
    }

    /** Whether a thread of the simulation is running, and not the thread of the test. */
    public boolean isOnOtherThread() {
        return strands.current().kind != Strand.Kind.DRIVER;
    }

    /** Puts the thread of the test into virtual time, until {@link #exit}. */
    public void enter() {
        if (entries++ == 0 && !isClosed) {
            world.simulate(Thread.currentThread());
        }
    }

    /** Ends {@link #enter}. */
    public void exit() {
        if (--entries == 0) {
            world.simulate(null);
        }
    }

    /** Runs code on behalf of a process, or of nobody, at once and on this thread. The code must not block. */
    public <T> T within(final Owner owner, final boolean isUser, final Supplier<T> code) {
        // The next life of a node can begin in the step in which its last one has ended.
        releaseHandles();
        return within(new Context(owner, isUser), code);
    }

    private <T> T within(final Context context, final Supplier<T> code) {
        final Strand self = strands.current();
        final Context before = self.context;
        enter();
        self.context = context;
        self.pins++;
        try {
            return code.get();
        } finally {
            self.pins--;
            self.context = before;
            exit();
        }
    }

    private void within(final Context context, final Runnable code) {
        within(context, () -> {
            code.run();
            return null;
        });
    }

    /** The rest of the current event is a part of this process. */
    public void actFor(final Owner owner) {
        strands.current().context = new Context(owner, false);
    }

    // Tasks.

    /**
     * Returns a task that belongs to the current process.
     *
     * @param home the process that has the executor to itself; null if it is shared
     * @param mayBlock whether the executor is meant for code of users
     */
    public Runnable task(final Runnable task, final Owner home, final boolean mayBlock) {
        final Context current = strands.current().context;
        if (task instanceof Mailbox mailbox) {
            actors.onScheduled(mailbox, current, home, mayBlock);
            return task;
        }
        final Context context = new Context(home == null ? current.owner() : home, current.isUser() || mayBlock);
        return new Task(context, task);
    }

    private final class Task implements Runnable {
        private final Context context;
        private final Runnable body;

        private Task(final Context context, final Runnable body) {
            this.context = context;
            this.body = body;
        }

        @Override
        public void run() {
            if (pauses.admits(context.owner(), this)) {
                runFor(context, "a task", body);
            }
        }
    }

    /**
     * The same for the action of a timer, which only hands a task to an executor. The timer of an actor may leave one
     * message in its mailbox during a pause.
     */
    public Runnable timer(final Runnable action, final Owner home, final boolean isOfActor) {
        final Context current = strands.current().context;
        final Context context = home == null ? current : new Context(home, current.isUser());
        if (isOfActor && context.owner() != null && context.owner().pauseLeftNs() <= 0) {
            return () -> {
                if (!context.hasReached(Owner.Phase.ENDED)) {
                    within(context, action);
                }
            };
        }
        return pauses.outsideOfPauses(context.owner(), () -> within(context, action));
    }

    /** Runs these steps of the loop, on whichever thread needs the fewest changes. */
    public void run(final Loop.Steps all) {
        enter();
        try {
            strands.retryContendersOfTest();
            carrier.run(all);
        } finally {
            exit();
        }
    }

    /** Runs a step that is no part of the loop. */
    public void step(final Runnable action) {
        beginStep(action);
        afterStep();
    }

    /** Runs an event of the loop, or a task that is no actor. */
    public void beginStep(final Runnable action) {
        if (action instanceof Task) {
            action.run();
        } else {
            within(Context.SIMULATOR, action);
        }
    }

    /** Lets an actor take a turn. {@code afterTurn} runs at its end, which is in a later step if the actor blocks. */
    public void beginStep(final Mailbox mailbox, final Runnable afterTurn) {
        final Actors.Actor actor = actors.of(mailbox);
        if (pauses.admits(actor.context().owner(), mailbox)) {
            runFor(actor.context(), actor.name(), () -> {
                mailbox.run();
                afterTurn.run();
                actors.afterTurn(mailbox);
            });
        }
    }

    private void runFor(final Context context, final String name, final Runnable body) {
        onStep(context, name);
        if (context.isUser()) {
            carrier.step(context, name, body);
        } else {
            within(context, body);
        }
    }

    private void onStep(final Context context, final String name) {
        if (steps != null) {
            steps.add(loop.nowNs(), context, name);
        }
        if (context.isUser()) {
            lastOfUser = () -> name + " on " + context.name();
            aim.onStep(context, name);
        }
    }

    /** A step has ended, or waits. */
    public void afterStep() {
        // A step inside another one, as in the start of a node, sees the cluster half changed.
        if (!strands.isBetweenSteps()) {
            return;
        }
        releaseHandles();
        if (!conditions.isEmpty() && (lastOfUser != null || loop.nowNs() - checkedAtNs >= CHECK_NS)) {
            checkConditions();
        }
        lastOfUser = null;
    }

    private void checkConditions() {
        final Supplier<String> after = lastOfUser;
        checkedAtNs = loop.nowNs();
        within(Context.SIMULATOR, () -> {
            try {
                conditions.check(after == null ? null : after.get());
            } catch (final RuntimeException | AssertionError thrown) {
                findings.add("a condition of always or sometimes has thrown " + thrown, thrown);
            }
        });
    }

    /** An exception has ended an actor or a task of this process. */
    public void thrown(final Owner owner, final String what, final Throwable cause) {
        final Context context = new Context(owner, true);
        findings.thrown(context, what + " on " + context.name(), cause);
    }

    // Threads.

    /** Starts a thread of a process. */
    public void startThread(final Owner owner, final String name, final Runnable body) {
        waits.onThreadStarted();
        strands.start(new Context(owner, true), name, body);
    }

    /** Where the next fault is to fall. */
    public Aim aim() {
        return aim;
    }

    /** Whether the loop must not begin another step. */
    public boolean isHalted() {
        return findings.hasAny() || aim.hasHit();
    }

    /** Code of a process may just have paused or crashed that process. */
    public void checkpoint() {
        releaseHandles();
        strands.checkpoint();
    }

    private void releaseHandles() {
        if (handles.hasOrphans()) {
            within(Context.SIMULATOR, handles::releaseOrphans);
        }
    }

    /** Pauses may have ended early. */
    public void onHealed() {
        pauses.release();
    }

    /** The process has ended without stopping its actors. */
    public void onCrash(final Owner owner) {
        // Some watchers are no actors, and react at once.
        within(new Context(owner, false), () -> actors.onCrash(owner));
    }

    /** The stacks of the threads that wait without a deadline, for the message of a test that has waited in vain. */
    public String describeWaits() {
        return strands.waiting().stream()
                .filter(strand -> !strand.wait.hasDeadline() && strand.kind != Strand.Kind.ADOPTED)
                .limit(5)
                .map(strand -> "\n  " + strand + " waits:" + Frames.show(strand.thread))
                .collect(Collectors.joining());
    }

    /** The stack of the calling thread, in the same form. */
    public static String describeCall() {
        return Frames.show(Thread.currentThread());
    }

    /**
     * Fails the test if one of its threads waits outside of Totemic for something that never comes.
     *
     * @param runOn runs a healthy cluster until the condition holds, or for long enough
     */
    public void checkWaits(final Function<BooleanSupplier, Boolean> runOn) {
        for (final Strand strand : strands.waiting()) {
            final Strands.Wait wait = strand.wait;
            // A thread that has taken from a queue before is idle, not stuck.
            if (wait != null
                    && strand.kind == Strand.Kind.STARTED
                    && !wait.hasDeadline()
                    && !(wait.isForSignal() && strand.hasBeenSignalled)
                    && waitsInUserCode(strand)
                    && !runOn.apply(() -> !wait.equals(strand.wait))) {
                findings.add(
                        strand + " waits for something that nothing in the simulation brings about:"
                                + Frames.show(strand.thread),
                        null);
                return;
            }
        }
    }

    private static boolean waitsInUserCode(final Strand strand) {
        final List<StackTraceElement> stack = Frames.stackOf(strand.thread);
        return stack.stream()
                .map(StackTraceElement::getClassName)
                .filter(name -> !Frames.isLanguage(name))
                .findFirst()
                .filter(Frames::isUser)
                .isPresent();
    }

    /** The last checks, when the test method has returned. */
    public void finish() {
        lastOfUser = null;
        checkConditions();

        exceptions.reportUnseen();
    }

    /** Ends the threads of the run. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            strands.end();
            world.end();
            handles.releaseAll();
        }
    }
}
