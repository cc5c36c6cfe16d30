/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.simulation.user.Loop;
import io.totemic.simulation.user.Owner;
import io.totemic.simulation.user.ReplicaWatch;
import io.totemic.simulation.user.UserCode;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.Mailbox;

/** Passes each step of a test to {@link UserCode}, in addition to what {@link NodeTasks} does in any driven run. */
record UserTasks(UserCode code, ReplicaWatch replicas, NodeTasks nodes, BooleanSupplier hasFailed)
        implements SimulatedScheduling.TaskWatch {

    @Override
    public boolean holds(final Runnable task) {
        return nodes.holds(task);
    }

    @Override
    public void ran(final Runnable task) {
        nodes.ran(task);
    }

    @Override
    public void run(final Runnable step) {
        if (step instanceof Mailbox mailbox) {
            code.beginStep(mailbox, () -> ran(mailbox));
        } else {
            code.beginStep(step);
        }
    }

    @Override
    public void run(final Loop.Steps steps) {
        code.run(steps);
    }

    @Override
    public void afterStep() {
        code.afterStep();
        replicas.afterStep();
    }

    @Override
    public boolean isHalted() {
        return code.isHalted() || hasFailed.getAsBoolean();
    }

    @Override
    public Owner owner() {
        return code.owner();
    }

    @Override
    public Runnable task(final Runnable task, final Owner home, final boolean mayBlock) {
        return code.task(task, home, mayBlock);
    }

    @Override
    public Runnable timer(final Runnable action, final Owner home, final boolean isOfActor) {
        return code.timer(action, home, isOfActor);
    }

    @Override
    public void actFor(final Owner owner) {
        code.actFor(owner);
    }

    @Override
    public <T> T within(final Owner owner, final boolean isUser, final Supplier<T> inside) {
        return code.within(owner, isUser, inside);
    }
}
