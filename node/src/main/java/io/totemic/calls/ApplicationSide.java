/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/** The actor system of an application, as its node sees it: a real one, or one in a simulation. */
@InternalApi
public interface ApplicationSide {

    /** The actor system whose serializers encode and decode messages. */
    ActorSystem<?> system();

    /**
     * Spawns an actor that belongs to the node in the application's actor system. It does not outlive the node's actor
     * system.
     */
    <M> ActorRef<M> spawn(Behavior<M> behavior, String name);

    /** The same, on another dispatcher if the actor system has several. */
    default <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
        return spawn(behavior, name);
    }
}
