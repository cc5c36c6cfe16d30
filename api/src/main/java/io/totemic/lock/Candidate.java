/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.async.CallbackFailures;
import io.totemic.async.Refresh;
import io.totemic.async.Stay;
import io.totemic.async.ThreadStays;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * The engine of elections and singletons. It waits for the lock, holds it for one {@link Office}, and waits again. One
 * task at a time compares what the application was told with the lock as it is now, so nothing queues up behind a slow
 * listener. Safe from any thread.
 *
 * <pre>
 * state     event                                 next      action
 * WAITING   granted                               LEADING   onElected, start the work
 * LEADING   suspended, lost, resigned or closed   ENDING    end the office, onDeposed
 * LEADING   the work ends by itself               ENDING    the same
 * ENDING    onDeposed and the work have ended     WAITING   release, and request again: after a pause if the work
 *                                                           has ended by itself
 * </pre>
 */
@InternalApi
public final class Candidate {
    /** Each election has a lock table of its own. */
    public static final StateKind ELECTIONS =
            new StateKind("election", "election", LockEngine.TABLES.groupOf("totemic.leader/"));

    public static final String KEY = "leader";
    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    /** The listener of an election that has none. */
    public static final LeaderElection.Listener UNHEARD = new LeaderElection.Listener() {};

    /** Work that fails at once must not make the office spin. */
    private static final Duration PAUSE_AFTER_WORK = Duration.ofSeconds(1);

    /**
     * What a candidate needs of its node or client.
     *
     * @param request asks for the lock, and passes it on once it is granted; does nothing once it is closed
     * @param after runs a short task after a time
     */
    public record Host(
            Consumer<Consumer<LockGrant>> request,
            Executor callbacks,
            Executor handlers,
            BiConsumer<Duration, Runnable> after) {}

    private final String title;
    private final Host host;
    private final LeaderElection.Listener listener;
    private final Refresh refresh;
    private final AtomicReference<Function<Office, CompletionStage<?>>> work = new AtomicReference<>();
    private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();

    private volatile LockGrant held;

    /** Null unless a term has begun under that lock. */
    private volatile Office office;

    private volatile String published;
    private volatile boolean hasWorkQuit;
    private volatile boolean isWithdrawn;

    // Used only by the task.
    private boolean isTold;
    private CompletableFuture<?> running;

    /** The title is such as "election billing". */
    public Candidate(final String title, final Host host, final LeaderElection.Listener listener) {
        this.title = title;
        this.host = host;
        this.listener = listener;
        refresh = new Refresh(host.callbacks, this::compare);
    }

    public void stand() {
        host.request.accept(granted -> {
            held = granted;
            publishIfLeading();
            granted.onChange(this::onChange);
            onChange();
        });
    }

    /** Begins and ends a term at once, because the task may be held up by the listener. */
    private synchronized void onChange() {
        final LockGrant lock = held;
        if (office == null && lock != null && lock.grant() != 0) {
            office = new Office(title, lock);
            final var _ = office.whenOver().thenRun(refresh::request);
        }
        if (office == null || !office.isOver()) {
            refresh.request();
        }
    }

    public Optional<Place> token() {
        return Office.tell(this, office);
    }

    /** True from the grant until {@code onDeposed} and the work have returned. */
    public boolean holdsLock() {
        return held != null;
    }

    /** The current thread ends the term itself, and so does not rely on an earlier answer. */
    public void forgetAnswer() {
        ThreadStays.leave(this);
    }

    public void resign() {
        forgetAnswer();
        Optional.ofNullable(office).ifPresent(Office::end);
    }

    /**
     * Ends the term, and begins no other. Completes when the work has ended. The caller then closes the table, which
     * withdraws a request that still waits.
     */
    public CompletionStage<Void> withdraw() {
        isWithdrawn = true;
        resign();
        refresh.request();
        return withdrawn;
    }

    /** See {@link Election#run}. */
    public void run(final Election.Work ofLeader) {
        Objects.requireNonNull(ofLeader, "work");
        serve(term -> LeaderWork.start(host, term, ofLeader));
    }

    /** Sets what begins the work of each term. It must not block, and its result completes when the work has ended. */
    public void serve(final Function<Office, CompletionStage<?>> start) {
        if (!work.compareAndSet(null, start)) {
            throw new IllegalStateException(title + " has its work already: start further threads within that work");
        }
        refresh.request();
    }

    /** See {@link Election#publish}. */
    public void publish(final String value) {
        published = checked(value);
        publishIfLeading();
    }

    private void publishIfLeading() {
        final LockGrant now = held;
        String sent = null;
        // Another thread may have published meanwhile, and this older value must not be the last to arrive.
        while (now != null && !Objects.equals(sent, published)) {
            sent = published;
            now.publish(sent);
        }
    }

    /** Returns a value that a leader may publish, and throws for any other. */
    public static String checked(final String value) {
        if (Objects.requireNonNull(value, "value").length() > Leader.VALUE_LENGTH_MAX
                || !StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
            throw new IllegalArgumentException("the value of a leader must be whole text of at most "
                    + Leader.VALUE_LENGTH_MAX + " characters: keep more than that in a map");
        }
        return value;
    }

    private void compare() {
        final Office term = office;
        final LockGrant lock = held;
        if (term == null) {
            if (lock != null && (lock.isLost() || isWithdrawn)) {
                standAgain(lock);
            } else if (isWithdrawn) {
                withdrawn.complete(null);
            }
            return;
        }
        if (isWithdrawn) {
            term.end();
        }
        if (!isTold && !term.isOver() && !listener.equals(UNHEARD)) {
            isTold = true;
            term.share();
            call(List.of(term), () -> listener.onElected(term.token()));
        }
        if (running == null && !term.isOver() && work.get() != null) {
            running = start(term);
        }
        if (isTold && term.isOver()) {
            isTold = false;
            call(List.of(), listener::onDeposed);
        }
        if (!isTold && term.isOver() && (running == null || running.isDone())) {
            standAgain(lock);
        }
    }

    private CompletableFuture<?> start(final Office term) {
        final CompletableFuture<?> ended = work.get()
                .apply(term)
                .handle((done, failure) -> {
                    hasWorkQuit = !term.isOver();
                    if (failure != null && hasWorkQuit) {
                        CallbackFailures.error(
                                LOCK, failure, "The work of {} has failed, so this candidate resigns", title);
                    } else if (failure != null && !(failure instanceof InterruptedException)) {
                        // The end of the term has interrupted the work, and refuses its writes.
                        LOCK.info("The work of {} has ended with its term: {}", title, Shown.text(failure.toString()));
                    }
                    term.end();
                    return null;
                })
                .toCompletableFuture();
        final var _ = ended.thenRun(refresh::request);
        return ended;
    }

    private void standAgain(final LockGrant lock) {
        synchronized (this) {
            held = null;
            office = null;
        }
        running = null;
        lock.release();
        if (isWithdrawn) {
            withdrawn.complete(null);
        } else if (hasWorkQuit) {
            hasWorkQuit = false;
            host.after.accept(PAUSE_AFTER_WORK, this::stand);
        } else {
            stand();
        }
    }

    private static void call(final List<Stay> stays, final Runnable method) {
        final var _ = ThreadStays.within(stays, () -> {
            try {
                method.run();
            } catch (final Throwable thrown) {
                CallbackFailures.error(LOCK, thrown, "The listener of a leader election has failed");
            }
            return null;
        });
    }

    /** The name of the lock table of this election. Throws if no election can have this name. */
    public static String tableOf(final String election) {
        return LockEngine.TABLES.nameOf(ELECTIONS.checkedGroupOf(election));
    }
}
