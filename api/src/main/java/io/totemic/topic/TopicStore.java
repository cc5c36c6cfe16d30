/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Hindrance;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A topic as bytes: the replica of a node, or the calls of a client. Safe from any thread. */
@InternalApi
public interface TopicStore {

    StateKind KIND = StateKind.of("topic");
    /** Completes on a thread that may block, as do the next two. */
    CompletionStage<Place> publish(Bytes key, Bytes value);

    CompletionStage<Place> lastPlace();

    CompletionStage<Void> destroy();

    /** Needs no thread for callbacks, and throws {@link NotDoneException}. */
    Place publishAndWait(Bytes key, Bytes value);

    default CompletionStage<Void> setLimits(final StateLimits limits) {
        return Refusals.ofLimits();
    }

    /**
     * Confirmed events, though perhaps not the latest. Completes on any thread. A failure with {@link Reason#REFUSED}
     * is final; after any other, followers are told when to try again.
     */
    CompletableFuture<Page> read(From from, Bytes prefix);

    /** Runs {@code onChanged} when a read may give more, or the topic has ended. It must only pass that on. */
    Subscription follow(Runnable onChanged);

    /** Lets operators see up to where each of some subscribers has got. {@code places} is called by any thread. */
    default Subscription showSubscribers(final Supplier<List<Place>> places) {
        return () -> {};
    }

    /** The threads for code of the application. */
    Executor callbacks();

    /** Runs a task later, on any thread. It must only pass that on. */
    void after(Duration delay, Runnable task);

    /** Why there will be no more events here. */
    Optional<String> ended();

    /** Empty unless this store is open, and has been refused what its subscribers need. */
    default Optional<Hindrance> hindrance() {
        return Optional.empty();
    }

    boolean isClosed();

    void close();

    /** Throws {@link NotDoneException} if the value is too large for an event. */
    static Bytes checked(final Bytes value) {
        if (value.length() > StoredEvent.VALUE_BYTES_MAX) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "the value has " + value.length() + " bytes, and an event may have " + StoredEvent.VALUE_BYTES_MAX
                            + ": publish a reference to it");
        }
        return value;
    }

    /** A limit that is not named has its default. Throws {@link IllegalArgumentException} if one is out of range. */
    static Retention retentionOf(final StateLimits limits) {
        return new Retention(
                limits.events() <= 0 ? Retention.DEFAULT.events() : limits.events(),
                limits.bytes() <= 0 ? Retention.DEFAULT.bytes() : limits.bytes(),
                Math.max(0, limits.ageSeconds()));
    }

    static StateLimits limitsOf(final Retention retention) {
        return new StateLimits(
                retention.bytes() == Retention.DEFAULT.bytes() ? 0 : retention.bytes(),
                retention.events() == Retention.DEFAULT.events() ? 0 : retention.events(),
                retention.ageTicks());
    }
}
