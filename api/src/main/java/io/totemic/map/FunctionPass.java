/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs functions one after the other, each on the entries that the one before has made. The thread of one function
 * passes them straight to the thread of the next. Safe from any thread.
 */
final class FunctionPass {

    /** A function that has run, with what it has read and changed. */
    record Step(FunctionCall<?> function, Workspace run) {
        boolean hasChanges() {
            return run.hasChanges();
        }
    }

    private final List<FunctionCall<?>> functions;
    private final Executor callbacks;
    private final Consumer<FunctionPass> onOver;
    private final List<Step> steps = new ArrayList<>();
    private int next;

    /** The function that runs, or whose thread has yet to wake up; null if there is none. */
    private FunctionCall<?> current;

    private boolean isRunning;
    private boolean isLate;
    private boolean isClosed;

    /** {@code onOver} runs on the thread of the last function that has run, also after {@link #close}. */
    FunctionPass(final List<FunctionCall<?>> functions, final Executor callbacks, final Consumer<FunctionPass> onOver) {
        this.functions = functions;
        this.callbacks = callbacks;
        this.onOver = onOver;
    }

    void begin(final Moment moment) {
        final Workspace round = new Workspace(moment);
        final FunctionCall<?> first = takeNext();
        if (first != null && functions.size() == 1 && first.hasDecidedFor(moment)) {
            run(first, round);
        } else {
            passOn(first, round);
        }
    }

    private void passOn(final FunctionCall<?> function, final Workspace round) {
        if (function == null) {
            onOver.accept(this);
        } else {
            function.waitingThread().orElse(callbacks).execute(() -> run(function, round));
        }
    }

    private void run(final FunctionCall<?> first, final Workspace round) {
        FunctionCall<?> function = first;
        while (enter()) {
            final Workspace run = function.isOver() ? new Workspace(round) : function.decide(round);
            round.absorb(run);
            function = leave(new Step(function, run));
            if (function == null || function.isBlocking()) {
                passOn(function, round);
                return;
            }
            // Like a pool between its tasks, this keeps the interrupt of one function from the next.
            Thread.interrupted();
        }
    }

    private synchronized boolean enter() {
        isRunning = !isClosed;
        return isRunning;
    }

    private synchronized FunctionCall<?> leave(final Step step) {
        isRunning = false;
        steps.add(step);
        return takeNext();
    }

    private synchronized FunctionCall<?> takeNext() {
        while (next < functions.size() && functions.get(next).isOver()) {
            next++;
        }
        current = isLate || isClosed || next == functions.size() ? null : functions.get(next++);
        return current;
    }

    /** Lets no function follow the current one. Returns whether any has run. */
    synchronized boolean onLate() {
        isLate = true;
        return !steps.isEmpty();
    }

    synchronized boolean isLate() {
        return isLate;
    }

    synchronized boolean isAt(final FunctionCall<?> function) {
        return function.equals(current);
    }

    /** Whether a function runs whose caller still waits. */
    synchronized boolean isBusy() {
        return isRunning && !current.isOver();
    }

    /** Starts no more functions. Returns the steps so far, up to the first whose caller has gone. */
    synchronized List<Step> close() {
        isClosed = true;
        return steps.stream().takeWhile(step -> !step.function.isOver()).toList();
    }
}
