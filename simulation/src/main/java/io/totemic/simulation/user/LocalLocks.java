/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.stream.Collectors;

/** Who holds the monitors and the locks of the JDK that strands wait for. */
final class LocalLocks {

    private static final Method OWNER = ownerMethod();

    private LocalLocks() {}

    private static Method ownerMethod() {
        try {
            final Method method = AbstractOwnableSynchronizer.class.getDeclaredMethod("getExclusiveOwnerThread");
            method.setAccessible(true);
            return method;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Null unless this is a lock that some thread holds. */
    static Thread holderOf(final Object blocker) {
        try {
            return blocker instanceof AbstractOwnableSynchronizer lock ? (Thread) OWNER.invoke(lock) : null;
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Fails the test if this strand, which has just ended its turn, closes a cycle of waits without a deadline. */
    static void checkCycle(final Strand first, final Strands strands, final Findings findings) {
        final List<Strand> chain = new ArrayList<>(List.of(first));
        Strand next = awaitedBy(first, strands);
        while (next != null && !chain.contains(next)) {
            chain.add(next);
            next = awaitedBy(next, strands);
        }
        if (first.equals(next)) {
            findings.add(
                    "threads wait for each other's monitors or locks:"
                            + chain.stream()
                                    .map(strand -> "\n  " + strand + " waits:" + Frames.show(strand.thread))
                                    .collect(Collectors.joining()),
                    null);
        }
    }

    private static Strand awaitedBy(final Strand strand, final Strands strands) {
        final Strands.Wait wait = strand.wait;
        if (wait == null || wait.hasDeadline() || strand.isResuming) {
            return null;
        }
        return wait.blocker() instanceof Strand owner ? owner : strands.of(holderOf(wait.blocker()));
    }
}
