/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Is told what happens between Totemic and the code of an application, on the thread on which it happens. Only the test
 * kit has one; these methods do nothing.
 */
@InternalApi
public class Onlooker {

    /** One write that returns a future. */
    public interface Write {
        /** The application has asked for the result, or has added a step that would get a failure. */
        default void onRead() {}

        default void onFailed(final Throwable failure) {}
    }

    /** One side of a lock. */
    public record Side(String table, String key, boolean isShared) {}

    /** A lock that a thread has entered, and may lose. */
    public record Entered(Side side, BooleanSupplier isHeld) {}

    /** Hears nothing. */
    public static final Onlooker NONE = new Onlooker();

    private static final Write UNSEEN = new Write() {};

    private static volatile Supplier<Onlooker> finder;

    protected Onlooker() {}

    /** The onlooker of the calling thread. */
    public static Onlooker current() {
        final Supplier<Onlooker> known = finder;
        return known == null ? NONE : known.get();
    }

    /** Sets what answers {@link #current} in this JVM. */
    public static void findBy(final Supplier<Onlooker> newFinder) {
        finder = newFinder;
    }

    /** Code of the application has thrown, and nothing but the log is told. See {@link CallbackFailures}. */
    public void onCallbackFailed(final String logged, final Throwable thrown) {}

    /** A write to a state such as {@code map stock} has been called. */
    public Write onWrite(final String state) {
        return UNSEEN;
    }

    /** A write is refused, because the lock, term or job under which it was called is over. */
    public void onLapsedWrite(final String explanation) {}

    /** A write is refused, because it cannot be encoded. */
    public void onUnsendableWrite(final String explanation) {}

    /** A node or client begins to close, while callbacks may still be calling it. */
    public void onClosing() {}

    /** The handler of a job is called. */
    public void onAttempt(final String queue, final String job, final int attempt) {}

    /** The handler has ended, or the job cannot be decoded. {@code failure} is null if the handler has returned. */
    public void onAttemptOver(final String queue, final String job, final int attempt, final Throwable failure) {}

    /** A subscriber, which is known by its identity, gets a {@code TopicEvent}. */
    public void onEvent(final String topic, final Object subscriber, final Object event) {}

    /** The listener of that subscriber has returned, and its writes are made. */
    public void onEventHandled(final String topic, final Object subscriber, final Object event) {}

    /** A term of a leader, singleton or role begins. */
    public void onTerm(final String title, final Object token, final CompletionStage<Void> over) {}

    /** The calling thread begins to wait for a lock, without a deadline. */
    public void onLockWait(final Side wanted, final boolean isInterruptible, final List<Entered> entered) {}

    /** That wait has ended. */
    public void onLockWaitOver() {}
}
