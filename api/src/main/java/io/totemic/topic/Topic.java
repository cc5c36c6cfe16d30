/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.annotation.DoNotImplement;
import io.totemic.map.NotDoneException;
import io.totemic.map.Subscription;
import io.totemic.map.Transaction;
import io.totemic.replicated.Place;
import java.util.concurrent.CompletionStage;

/**
 * A log of events that nodes and clients share. It retains the latest ones, so a subscriber can begin in the past.
 *
 * <ul>
 *   <li>All subscribers see the same order, each event at most once, and only events that the cluster has confirmed.
 *   <li>A subscriber gets every event after its start, or is told of the gap.
 *   <li>An event stays until a bound of the {@link TopicSettings} removes it, oldest first. A topic of the default
 *       size retains less when the nodes are short of memory.
 * </ul>
 *
 * <p>Futures complete on threads that may block, and fail with {@link NotDoneException}. A write that fails in a
 * future is logged too. Safe from any thread.
 *
 * @param <T> type of the values
 */
@DoNotImplement
public interface Topic<T> extends AutoCloseable {
    /**
     * Appends an event, and completes with its place. The events of one thread keep their order. A value of more than
     * 1 MiB is refused.
     *
     * @param key what subscribers filter by; many events may have the same
     * @throws IllegalArgumentException if the key has more than 1024 bytes of UTF-8
     */
    CompletionStage<Place> publish(String key, T value);

    /**
     * Like {@link #publish}, but waits.
     *
     * @throws NotDoneException if the event was not appended, or may not have been
     */
    Place publishAndWait(String key, T value);

    /**
     * Appends an event if the transaction is made. The topic gets it a moment later, exactly once, and after the
     * earlier events from the same map or store.
     */
    void publish(Transaction transaction, String key, T value);

    /** Calls the listener with the events whose keys begin with the prefix. A slow listener slows no publisher. */
    Subscription subscribe(From from, String prefix, TopicListener<? super T> listener);

    /** The same events and gaps as a reactive stream. Each of its subscribers begins at {@code from}. */
    TopicPublisher<T> publisher(From from, String prefix);

    /** Where the topic ends: no event that was confirmed before this call has a later place. It costs a write. */
    CompletionStage<Place> lastPlace();

    /**
     * Sets the bounds that these settings name, on all nodes. What exceeds them is removed at once. The other bounds
     * stay as they are; {@link TopicSettings#withDefaultBounds} names all.
     */
    CompletionStage<Void> setRetention(TopicSettings<?> bounds);

    /** Erases the topic on all nodes, and ends its subscriptions. All nodes must be up and have it open. */
    CompletionStage<Void> destroy();

    /** Whether this was closed or destroyed. */
    boolean isClosed();

    /**
     * Closes the topic in this process, and ends its subscriptions here. Its events remain in the cluster.
     *
     * <p>A handle from a {@code Coordinator} closes only when each caller that has got it has closed it.
     */
    @Override
    void close();
}
