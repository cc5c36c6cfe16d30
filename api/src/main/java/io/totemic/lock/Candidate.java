/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Refresh;
import io.totemic.log.NodeLoggers;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Waits for the lock of a {@link LeaderElection}, and again whenever it has lost or released it. One task at a time
 * compares what the listener was told with the lock as it is now, so nothing queues up behind a slow listener. The lock
 * is released only after {@code onDeposed} has returned.
 *
 * <p>Safe from any thread.
 */
@InternalApi
public final class Candidate {
    /** Each election has a lock table of its own. */
    public static final StateKind ELECTIONS =
            new StateKind("election", "election", LockEngine.TABLES.groupOf("totemic.leader/"));

    public static final String KEY = "leader";
    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    private final Consumer<Consumer<LockGrant>> request;

    private final LeaderElection.Listener listener;
    private final Refresh refresh;
    private volatile LockGrant held;
    private volatile LockGrant resigned;
    private volatile String published;

    /** The grant under which the listener leads; 0 if it does not. Used only by the task. */
    private int toldGrant;

    /** {@code request} asks for the lock, and passes it on once it is granted. */
    public Candidate(
            final Consumer<Consumer<LockGrant>> request,
            final Executor callbacks,
            final LeaderElection.Listener listener) {
        this.request = request;
        refresh = new Refresh(callbacks, this::compare);
        this.listener = listener;
    }

    public void stand() {
        request.accept(granted -> {
            held = granted;
            publishIfLeading();
            granted.onChange(refresh::request);
            refresh.request();
        });
    }

    public Optional<Place> token() {
        return Optional.ofNullable(held)
                .filter(now -> !now.equals(resigned) && now.isHeld())
                .map(LockGrant::token);
    }

    /** True from the grant until {@code onDeposed} has returned. */
    public boolean holdsLock() {
        return held != null;
    }

    public void resign() {
        final LockGrant now = held;
        if (now != null && now.grant() != 0) {
            resigned = now;
            refresh.request();
        }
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
        final LockGrant now = held;
        if (now == null) {
            return;
        }
        if (toldGrant != 0 && toldGrant != grantOf(now)) {
            toldGrant = 0;
            call(listener::onDeposed);
        }
        if (toldGrant != 0) {
            return;
        }
        toldGrant = grantOf(now);
        if (toldGrant != 0) {
            call(() -> listener.onElected(now.token()));
        } else if (now.equals(resigned) || now.isLost()) {
            held = null;
            now.release();
            stand();
        }
    }

    private int grantOf(final LockGrant lock) {
        return lock.equals(resigned) ? 0 : lock.grant();
    }

    private static void call(final Runnable method) {
        try {
            method.run();
        } catch (final Throwable thrown) {
            LOCK.error("The listener of a leader election has failed", thrown);
        }
    }

    /** The name of the lock table of this election. Throws if no election can have this name. */
    public static String tableOf(final String election) {
        return LockEngine.TABLES.nameOf(ELECTIONS.checkedGroupOf(election));
    }
}
