/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.lock.Office;
import java.util.concurrent.CompletableFuture;

/** The messages that the actor of a singleton receives from its own parts. */
sealed interface SingletonSignal<M> extends ClusterSingleton.Command<M> {

    /** A term has begun. {@code ended} is to complete when its instance has stopped. */
    record Elected<M>(Office office, CompletableFuture<Void> ended) implements SingletonSignal<M> {}

    /** The term is over, and its instance has had the time to answer. */
    record Deposed<M>(Office office) implements SingletonSignal<M> {}

    /** This node is no candidate any more, and holds nothing. */
    record Withdrawn<M>() implements SingletonSignal<M> {}
}
