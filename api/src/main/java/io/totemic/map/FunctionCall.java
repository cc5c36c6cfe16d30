/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Reach;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** One call of an update or a transaction. A {@link FunctionLine} says when its function runs, and on which entries. */
@InternalApi
public final class FunctionCall<T> {
    private static final ThreadLocal<Boolean> IS_IN_FUNCTION = new ThreadLocal<>();

    /** Functions of one kind wait for each other. A waiting thread must not depend on threads for callbacks. */
    enum Kind {
        FUTURE,
        BLOCKING,
        /** Called by another function, which may be the one that it would wait for. */
        NESTED
    }

    /** Whoever waits for the result. Safe from any thread. */
    public interface Caller<T> {
        boolean hasGivenUp();

        /** Ends the call with what {@code result} returns or throws. */
        void answer(Supplier<T> result);
    }

    /**
     * @param isOutrun whether the run before it had read other values
     * @param wanted null unless the run is incomplete; then it is what the next one needs
     */
    private record Run<T>(Workspace workspace, Function<Place, T> result, boolean isOutrun, Wanted wanted) {}

    private final Work<T> work;
    private final Optional<Executor> waitingThread;
    private final Caller<T> caller;
    private final Kind kind;
    private volatile boolean isAnswered;

    /** Null before the first run. */
    private volatile Run<T> last;

    /**
     * Made by the calling thread.
     *
     * @param waitingThread runs the function of a blocking call; empty for other calls
     */
    public FunctionCall(final Work<T> work, final Optional<Executor> waitingThread, final Caller<T> caller) {
        this.work = work;
        this.waitingThread = waitingThread;
        this.caller = caller;
        kind = IS_IN_FUNCTION.get() != null ? Kind.NESTED : isBlocking() ? Kind.BLOCKING : Kind.FUTURE;
    }

    Kind kind() {
        return kind;
    }

    /** Empty for a transaction. May run a codec. */
    public Optional<EncodedKey> key() {
        return work.key().map(Supplier::get);
    }

    public boolean isBlocking() {
        return waitingThread.isPresent();
    }

    /** Whether the caller gets the version of its change, which then needs a revision of its own. */
    boolean returnsVersion() {
        return work.key().isPresent() && !isBlocking();
    }

    Optional<Executor> waitingThread() {
        return waitingThread;
    }

    boolean isOver() {
        return isAnswered || caller.hasGivenUp();
    }

    /** Runs the function before it is in a line. If the entries stay as they are, its thread need not wake up again. */
    public void rehearse(final MapContent state) {
        last = run(Moment.of(state), false);
    }

    Optional<Workspace> lastRun() {
        return Optional.ofNullable(last).map(Run::workspace);
    }

    /** Whether the function need not run on these entries, because it has seen the same values last. */
    boolean hasDecidedFor(final Moment moment) {
        final Run<T> run = last;
        return run != null && run.workspace.isComplete() && run.workspace.isCurrentIn(moment);
    }

    /** Runs the function, unless it has decided for these entries. */
    Workspace decide(final Moment moment) {
        final boolean isOutrun = last != null && !last.workspace.isCurrentIn(moment);
        if (last == null || isOutrun || !last.workspace.isComplete()) {
            last = run(moment, isOutrun);
        }
        return last.workspace;
    }

    private Run<T> run(final Moment moment, final boolean isOutrun) {
        final Workspace workspace = new Workspace(moment);
        final Function<Place, T> result = apply(workspace);
        workspace.seal();
        // A run that has ended early may yet need what the one before has read later.
        return new Run<>(
                workspace,
                result,
                isOutrun,
                workspace.isComplete() ? null : Wanted.ofAll(List.of(wanted(), workspace.wanted())));
    }

    private Function<Place, T> apply(final Workspace workspace) {
        final Boolean wasInFunction = IS_IN_FUNCTION.get();
        IS_IN_FUNCTION.set(true);
        try {
            return work.function().apply(workspace);
        } catch (final Throwable thrown) {
            workspace.dropChanges();
            return version -> {
                throw new CompletionException(thrown);
            };
        } finally {
            IS_IN_FUNCTION.set(wasInFunction);
        }
    }

    /** Whether the entries change faster than the function can find out which of them it needs. */
    boolean isOutrun() {
        return last.isOutrun && !last.workspace.isComplete();
    }

    /** What the next run is likely to read. */
    Wanted wanted() {
        final Run<T> run = last;
        if (run == null) {
            return Wanted.NONE;
        }
        return run.wanted == null ? run.workspace.wanted() : run.wanted;
    }

    /** What the last run has read or changed. */
    Reach reach() {
        final Run<T> run = last;
        return run == null ? Reach.NONE : run.workspace.toClaim();
    }

    /** The last run holds. {@code version} is null if it has no change. */
    void succeed(final Place version) {
        final Function<Place, T> result = last.result;
        isAnswered = true;
        caller.answer(() -> result.apply(version));
    }

    public void fail(final Reason reason, final String explanation) {
        isAnswered = true;
        caller.answer(() -> {
            throw new NotDoneException(reason, explanation);
        });
    }
}
