/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps the tasks of a paused process until its pause is over, and drops those of one that has ended. */
final class Pauses {

    private final Loop loop;
    private final Map<Owner, List<Runnable>> held = new LinkedHashMap<>();

    Pauses(final Loop loop) {
        this.loop = loop;
    }

    /** A task that runs {@code task} when its process runs. */
    Runnable outsideOfPauses(final Owner owner, final Runnable task) {
        return new Runnable() {
            @Override
            public void run() {
                if (admits(owner, this)) {
                    task.run();
                }
            }
        };
    }

    /** Whether the task may run now. One that is kept comes back as a new task. */
    boolean admits(final Owner owner, final Runnable task) {
        if (owner == null) {
            return true;
        }
        if (owner.phase() == Owner.Phase.ENDED) {
            return false;
        }
        if (owner.pauseLeftNs() <= 0) {
            return true;
        }
        if (!held.containsKey(owner)) {
            held.put(owner, new ArrayList<>());
            loop.after(owner.pauseLeftNs(), () -> release(owner));
        }
        held.get(owner).add(task);
        return false;
    }

    /** Pauses may have ended early. */
    void release() {
        List.copyOf(held.keySet()).forEach(this::release);
    }

    private void release(final Owner owner) {
        if (held.containsKey(owner)) {
            held.remove(owner).forEach(loop::execute);
        }
    }
}
