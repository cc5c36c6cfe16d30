/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.core.LockState;
import java.util.Optional;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages that the actor of a single lock receives from its own parts and from its node. */
sealed interface LockSignal extends SingletonLock.Internal {

    record ClientEnded(ActorRef<?> client) implements LockSignal {}

    record Leaving() implements LockSignal {}

    record Receipt(ActorIdentity receipt) implements LockSignal {}

    record StopAfter(Optional<ActorRef<?>> user) implements LockSignal {}

    record ForReplica(LockReplica.Signal<LockState, Boolean> signal) implements LockSignal {}

    record Compare() implements LockSignal {}
}
