/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Change;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs functions one after the other, each on the entry that the one before has made. The thread of one function
 * passes the entry straight to the thread of the next. Safe from any thread.
 */
final class FunctionPass {

    /** A function that has run. {@code change} is null if it leaves the entry as it is. */
    record Step(KeyFunction<?> function, Change change) {}

    private final List<KeyFunction<?>> functions;
    private final Executor callbacks;
    private final Consumer<FunctionPass> onOver;
    private final List<Step> steps = new ArrayList<>();
    private int next;

    /** The function that runs, or whose thread has yet to wake up; null if there is none. */
    private KeyFunction<?> current;

    private boolean isRunning;
    private boolean isLate;
    private boolean isClosed;

    /** {@code onOver} runs on the thread of the last function that has run, also after {@link #close}. */
    FunctionPass(final List<KeyFunction<?>> functions, final Executor callbacks, final Consumer<FunctionPass> onOver) {
        this.functions = functions;
        this.callbacks = callbacks;
        this.onOver = onOver;
    }

    void begin(final Stored entry) {
        passOn(takeNext(), entry);
    }

    private void passOn(final KeyFunction<?> function, final Stored entry) {
        if (function == null) {
            onOver.accept(this);
        } else {
            function.waitingThread().orElse(callbacks).execute(() -> run(function, entry));
        }
    }

    private void run(final KeyFunction<?> first, final Stored given) {
        KeyFunction<?> function = first;
        Stored entry = given;
        while (enter()) {
            final Change change = function.isOver() ? null : function.decide(entry);
            entry = change == null ? entry : madeBy(change);
            function = leave(new Step(function, change));
            if (function == null || function.isBlocking()) {
                passOn(function, entry);
                return;
            }
            // Like a pool between its tasks, this keeps the interrupt of one function from the next.
            Thread.interrupted();
        }
    }

    private static Stored madeBy(final Change change) {
        return change.value() == null ? null : new Stored(change.value(), Place.NONE, Stored.NEVER, null);
    }

    private synchronized boolean enter() {
        isRunning = !isClosed;
        return isRunning;
    }

    private synchronized KeyFunction<?> leave(final Step step) {
        isRunning = false;
        steps.add(step);
        return takeNext();
    }

    private synchronized KeyFunction<?> takeNext() {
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

    synchronized boolean isAt(final KeyFunction<?> function) {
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
