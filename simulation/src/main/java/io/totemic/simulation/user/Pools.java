/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.security.CodeSource;
import java.util.IdentityHashMap;
import java.util.concurrent.ForkJoinPool;

/** Decides which threads and pools that the user's code starts are simulated, and refuses the others by name. */
final class Pools {

    /** {@code isShared} lets all processes use it. */
    private record Pool(Context context, boolean isShared) {}

    private final Strands strands;
    private final Findings findings;
    private final IdentityHashMap<Object, Pool> pools = new IdentityHashMap<>();

    /** The pool that was used last, and may be starting a thread; null if that is not simulated. */
    private Pool last;

    Pools(final Strands strands, final Findings findings) {
        this.strands = strands;
        this.findings = findings;
    }

    /** The pool of a library that the test has started, such as a pool of connections, stands outside the cluster. */
    void onCreated(final Object pool) {
        final Context creator = strands.current().context;
        if (isSimulated(creator)) {
            final boolean isShared = creator.owner() != null || isOfLibrary(Frames.firstCallerOutsideJdk());
            pools.put(pool, new Pool(new Context(creator.owner(), true), isShared));
        }
    }

    private static boolean isSimulated(final Context context) {
        return (context.owner() != null || context.isUser()) && !Frames.isInitialising();
    }

    private static boolean isOfLibrary(final Class<?> caller) {
        final CodeSource source = caller.getProtectionDomain().getCodeSource();
        return source != null
                && source.getLocation() != null
                && source.getLocation().getPath().endsWith(".jar");
    }

    void onUsed(final Object pool) {
        final Strand user = strands.current();
        last = pools.get(pool);
        if (last == null ? !isSimulated(user.context) : last.isShared || user.context.owner() == null) {
            return;
        }
        if (pool instanceof ForkJoinPool) {
            throw findings.refuse(user + " uses a ForkJoinPool of its own, which the kit cannot simulate. Use the"
                    + " common pool, Executors.newFixedThreadPool or virtual threads");
        } else if (user.context.owner() == null) {
            if (isOfLibrary(Frames.firstCallerOutsideJdk())) {
                // The test's own tools, such as its runner, keep their pools in real time.
                return;
            }
            throw findings.refuse(user + " uses a thread pool that is older than the run, and so in real time. Create"
                    + " the pool in the test method, or use startThread");
        }
        throw findings.refuse(user + " uses a thread pool that is static, or that the test has created. Such a pool"
                + " would not stop with a node. Create the pool in code that runs on the node");
    }

    void onStart(final Thread thread) {
        final Strand starter = strands.current();
        final boolean isOfPool = Frames.isIn("addWorker");
        if (isOfPool ? last == null : !isSimulated(starter.context) || isOfJvm(thread) || Frames.isCalledByJdk()) {
            return;
        }
        if (!beginsAtSeam(thread)) {
            throw findings.refuse(starter + " starts a " + thread.getClass().getName() + ", which the kit cannot"
                    + " simulate. Use startThread, a plain Thread or a pool of Executors");
        }
        strands.adopt(isOfPool ? last.context : new Context(starter.context.owner(), true), thread);
    }

    private static boolean isOfJvm(final Thread thread) {
        return thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread");
    }

    private static boolean beginsAtSeam(final Thread thread) {
        try {
            final Class<?> runner = thread.getClass().getMethod("run").getDeclaringClass();
            return runner == Thread.class
                    || runner.getName().equals("java.util.TimerThread")
                    || (runner.getSuperclass() == Thread.class && !Frames.isLanguage(runner.getName()));
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
