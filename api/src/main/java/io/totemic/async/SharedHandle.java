/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * A handle that its node or client returns to all callers. One of them may close it, as linters ask for, without
 * knowing that another has added a listener. That must not pass in silence. Safe from any thread.
 */
@InternalApi
public final class SharedHandle {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private final String noun;
    private final String name;
    private final Activities activities;
    private final Set<Gate> listeners = new HashSet<>();
    private boolean isGivenOutAfterListener;

    public SharedHandle(final String noun, final String name, final Activities activities) {
        this.noun = noun;
        this.name = name;
        this.activities = activities;
    }

    /** The gate for a new consumer or listener. */
    public Gate newGate() {
        final Gate gate = new Gate();
        synchronized (this) {
            listeners.add(gate);
        }
        gate.whenOver().thenRun(() -> forget(gate));
        return gate;
    }

    private synchronized void forget(final Gate gate) {
        listeners.remove(gate);
    }

    public SharedHandle() {
        this("", "", new Activities());
    }

    private long holders;
    private volatile BooleanSupplier isUseless = () -> false;

    /** While this is true, nobody has any use for the handle. */
    public void closeAtOnceIf(final BooleanSupplier condition) {
        isUseless = condition;
    }

    /** One caller is done with the handle. {@code close} runs if that was the last one. */
    public synchronized void release(final Runnable close) {
        if (--holders <= 0 || isUseless.getAsBoolean()) {
            close.run();
        }
    }

    /** A further caller has been given the handle. */
    public synchronized void onGivenOut() {
        holders++;
        isGivenOutAfterListener |= !listeners.isEmpty();
    }

    /** Called before the handle is closed. */
    public void onClosing() {
        final long ended;
        synchronized (this) {
            ended = isGivenOutAfterListener
                    ? listeners.stream().filter(Gate::isOpen).count()
                    : 0;
            listeners.clear();
        }
        if (ended > 0 && !activities.isStopping()) {
            MAIN.warn(
                    "Closing {} {} has ended its consumers and listeners in this process ({}), because all callers of"
                            + " {}(...) share one handle. Leave that handle open if other code still needs them",
                    noun,
                    name,
                    ended,
                    noun);
        }
    }
}
