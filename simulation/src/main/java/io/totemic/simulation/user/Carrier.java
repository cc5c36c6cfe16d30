/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

/**
 * Runs the event loop on the thread that runs the user's code, so that a step which does not block costs no change of
 * threads. That thread is a worker, because the thread of the test must never be caught in a wait of the user's code.
 * If a step waits, its worker stays behind with it, and the thread of the test takes the loop back.
 */
final class Carrier {

    private record Step(Context context, String name, Runnable body) {}

    private final Strands strands;

    /** Null unless the loop is running. */
    private Loop.Steps steps;

    /** The step of the user's code that the loop has chosen, and that has not begun. */
    private Step chosen;

    /** The worker that has the loop; null while the thread of the test has it. */
    private Strand worker;

    private boolean isOver;
    private Throwable failure;

    Carrier(final Strands strands) {
        this.strands = strands;
    }

    /** Runs all these steps. Called on the thread of the test. */
    void run(final Loop.Steps all) {
        steps = all;
        isOver = false;
        try {
            while (advance()) {
                strands.run(chosen.context, chosen.name, this::carry);
                worker = null;
                if (isOver) {
                    break;
                }
                steps.end();
            }
        } finally {
            steps = null;
        }
        final Throwable thrown = failure;
        failure = null;
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /** Runs a task of the user's code that is a whole step of the loop. */
    void step(final Context context, final String name, final Runnable body) {
        if (steps != null && strands.isBetweenSteps()) {
            chosen = new Step(context, name, body);
        } else {
            strands.run(context, name, body);
        }
    }

    /** Runs the simulator's own steps, until one of the user's code is chosen. False if the loop is over. */
    private boolean advance() {
        while (steps.begin()) {
            if (chosen != null) {
                return true;
            }
            steps.end();
        }
        return false;
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void carry() {
        final Strand self = strands.current();
        worker = self;
        do {
            final Step step = chosen;
            chosen = null;
            strands.perform(self, step.context, step.name, step.body);
        } while (worker == self && !self.isLost && goOn(self));
    }

    private boolean goOn(final Strand self) {
        self.hasLoop = true;
        self.context = Context.SIMULATOR;
        try {
            steps.end();
            isOver = !advance();
        } catch (final RuntimeException | Error thrown) {
            failure = thrown;
            isOver = true;
        }
        self.hasLoop = false;
        return !isOver;
    }
}
