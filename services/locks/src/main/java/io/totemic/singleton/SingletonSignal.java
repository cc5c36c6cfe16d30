/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.lock.engine.SingletonLock;

/** The messages that the actor of a singleton receives from its own parts and from its node. */
sealed interface SingletonSignal<M> extends ClusterSingleton.Command<M> {

    record LockChanged<M>(SingletonLock.State state) implements SingletonSignal<M> {}

    record LockReceived<M>(SingletonLock.Event event) implements SingletonSignal<M> {}

    record InstanceEnded<M>() implements SingletonSignal<M> {}

    record InLineAgain<M>() implements SingletonSignal<M> {}

    record NodeLeaving<M>() implements SingletonSignal<M> {}

    record DepartureOver<M>() implements SingletonSignal<M> {}
}
