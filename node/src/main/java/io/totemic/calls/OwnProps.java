/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The props of Totemic's actors. They name their mailbox, because the application's default may have a bound. */
@InternalApi
public final class OwnProps {
    public static final Props DEFAULT = MailboxSelector.fromConfig("totemic.mailbox");
    public static final Props BESIDE_PARENT = DEFAULT.withDispatcherSameAsParent();

    /** For files and name servers. The application may occupy all threads of Pekko's dispatcher for blocking work. */
    public static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig("totemic.blocking-dispatcher");

    private static final AtomicLong KEEPERS = new AtomicLong();

    private OwnProps() {}

    public static Props on(final String dispatcher) {
        return DEFAULT.withDispatcherFromConfig(dispatcher);
    }

    /** Starts the threads of a dispatcher for good. Pekko would end them whenever it has neither actors nor tasks. */
    public static void keepThreads(final ActorSystem<?> system, final String dispatcher) {
        system.systemActorOf(
                Behaviors.empty(), "totemic-keeps-" + dispatcher + "-" + KEEPERS.incrementAndGet(), on(dispatcher));
    }
}
