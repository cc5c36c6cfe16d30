/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;

/** What fails a test besides the assertions of its method. The first finding stops the run. */
@InternalApi
public final class Findings {

    private static final int KEPT = 5;

    /** An assertion is noticed before it has its message, so the text is made later. */
    private record Finding(Supplier<String> text, Throwable cause) {}

    final Excuses excuses;

    private final RunLog log;
    private final List<Finding> found = new CopyOnWriteArrayList<>();
    private final List<Class<? extends Throwable>> tolerated = new ArrayList<>();
    private volatile boolean hasAny;
    private volatile boolean isReplayable = true;

    Findings(final RunLog log) {
        this.log = log;
        excuses = new Excuses(log);
    }

    /** Exceptions of this class are no findings from now on. */
    public void tolerate(final Class<? extends Throwable> type) {
        tolerated.add(type);
    }

    /** Adds a finding; {@code cause} may be null. */
    public void add(final String text, final Throwable cause) {
        add(new Finding(() -> text, cause));
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void add(final Finding finding) {
        if (found.size() < KEPT
                && (finding.cause == null || found.stream().noneMatch(old -> old.cause == finding.cause))) {
            found.add(finding);
        }
        hasAny = true;
    }

    /** Adds a finding that depends on real time. Safe from any thread. */
    void addForGood(final String text) {
        isReplayable = false;
        add(text, null);
    }

    /** Adds a finding about what the calling thread is trying to do, and returns the exception for that thread. */
    IllegalStateException refuse(final String text) {
        final IllegalStateException refusal = new IllegalStateException(text);
        add(text + ":" + Frames.show(Thread.currentThread()), refusal);
        return refusal;
    }

    /** An exception has ended {@code what}, such as {@code thread sales on node 2}. */
    void thrown(final Context context, final String what, final Throwable thrown) {
        final Throwable own = thrownIn(thrown);
        if (context.hasReached(Owner.Phase.LEAVING) || isTolerated(thrown) || isTolerated(own)) {
            log.add(context.owner(), RunLog.Kind.OUTPUT, what + " ends with " + own);
        } else {
            add(what + " failed: " + own, own);
        }
    }

    /** What a behaviour has thrown. Pekko wraps that if the actor was starting, or if a supervisor has stopped it. */
    public static Throwable thrownIn(final Throwable failure) {
        return switch (failure) {
            // Its field is not the cause of the Throwable.
            case ActorAdapter.TypedActorFailedException stopped -> thrownIn(stopped.cause());
            case ActorInitializationException starting
            when starting.getCause() != null -> thrownIn(starting.getCause());
            default -> failure;
        };
    }

    void assertion(final String what, final Throwable created) {
        if (!isTolerated(created)) {
            add(new Finding(() -> "an assertion failed in " + what + ": " + created, created));
        }
    }

    boolean isTolerated(final Throwable thrown) {
        return tolerated.stream()
                .anyMatch(type -> type.isInstance(thrown) || type.isInstance(Excuses.unwrapped(thrown)));
    }

    /** The last line of a finding about this exception. */
    static String howToTolerate(final Throwable thrown) {
        Class<?> type = thrown.getClass();
        while (type.isAnonymousClass()) {
            type = type.getSuperclass();
        }
        return "\nIf that is meant, call cluster.tolerate(" + type.getSimpleName() + ".class)";
    }

    /** Whether there is a finding. */
    public boolean hasAny() {
        return hasAny;
    }

    /** False if another run of the seed may end differently, or would take seconds to fail. */
    public boolean isReplayable() {
        return isReplayable;
    }

    /** The first few findings. */
    public List<String> texts() {
        return found.stream().map(finding -> finding.text.get()).toList();
    }

    /** The exception of the first finding; null if that has none. */
    public Throwable cause() {
        return found.isEmpty() ? null : found.get(0).cause;
    }

    /** Forgets the findings. */
    public void clear() {
        found.clear();
        hasAny = false;
    }
}
