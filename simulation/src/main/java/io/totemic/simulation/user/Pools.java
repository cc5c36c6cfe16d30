/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.IdentityHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;

/** Decides which threads and pools that the user's code starts are simulated, and refuses the others by name. */
final class Pools {

    private final Strands strands;
    private final Findings findings;
    private final IdentityHashMap<Object, Owner> owners = new IdentityHashMap<>();

    /** The process of the pool that was used last, and may be starting a thread. */
    private Owner ofLastPool;

    Pools(final Strands strands, final Findings findings) {
        this.strands = strands;
        this.findings = findings;
    }

    void onCreated(final Object pool) {
        final Owner owner = strands.current().context.owner();
        if (owner != null && !Frames.isInitialising()) {
            owners.put(pool, owner);
        }
    }

    void onUsed(final Object pool) {
        final Strand user = strands.current();
        ofLastPool = owners.get(pool);
        if (ofLastPool == null && user.context.owner() != null && !Frames.isInitialising()) {
            if (pool instanceof ForkJoinTask || pool instanceof ForkJoinPool) {
                throw findings.refuse(user + " uses a parallel stream or a ForkJoinPool, which the kit cannot simulate."
                        + " Use a sequential stream, or a ThreadPoolExecutor");
            }
            throw findings.refuse(user + " uses a thread pool that is static, or that the test has created. Such a"
                    + " pool would not stop with a node. Create the pool in code that runs on the node");
        }
    }

    void onStart(final Thread thread) {
        final Strand starter = strands.current();
        final Owner owner = Frames.isIn("addWorker") ? ofLastPool : starter.context.owner();
        if (owner == null || strands.of(thread) != null || isOfJvm(thread) || Frames.isInitialising()) {
            return;
        }
        if (!beginsAtSeam(thread)) {
            throw findings.refuse(starter + " starts a " + thread.getClass().getName() + ", which the kit cannot"
                    + " simulate. Use a plain Thread, a ThreadPoolExecutor or a ScheduledThreadPoolExecutor");
        }
        strands.adopt(new Context(owner, true), thread);
    }

    private static boolean isOfJvm(final Thread thread) {
        return thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread");
    }

    private static boolean beginsAtSeam(final Thread thread) {
        try {
            final Class<?> runner = thread.getClass().getMethod("run").getDeclaringClass();
            return runner == Thread.class
                    || (runner.getSuperclass() == Thread.class && !Frames.isLanguage(runner.getName()));
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
