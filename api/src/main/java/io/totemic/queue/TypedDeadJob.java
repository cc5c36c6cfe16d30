/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.totemic.PayloadCodec;
import io.totemic.map.EntryCodec;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** A dead job with the codec of its value. The annotations are for an application that returns it as JSON. */
final class TypedDeadJob<T> implements DeadJob<T> {

    private final QueueStore.Dead stored;
    private final PayloadCodec<T> codec;

    TypedDeadJob(final QueueStore.Dead stored, final PayloadCodec<T> codec) {
        this.stored = stored;
        this.codec = codec;
    }

    @Override
    @JsonProperty("id")
    public String id() {
        return stored.id();
    }

    @Override
    public T value() {
        return EntryCodec.decode(codec, stored.value());
    }

    /** One value that cannot be decoded must not fail a whole list. */
    @JsonProperty("value")
    public T valueOrNull() {
        try {
            return value();
        } catch (final RuntimeException unreadable) {
            return null;
        }
    }

    @Override
    @JsonProperty("attempts")
    public int attempts() {
        return stored.attempts();
    }

    @Override
    @JsonProperty("error")
    public String error() {
        return stored.error();
    }

    @Override
    @JsonProperty("cause")
    public DeadJob.Cause cause() {
        return Objects.requireNonNullElse(stored.cause(), DeadJob.Cause.UNKNOWN);
    }

    @Override
    public Optional<Instant> diedAt() {
        return Optional.ofNullable(stored.diedMs()).map(Instant::ofEpochMilli);
    }

    @JsonProperty("diedAt")
    public String diedAtOrNull() {
        return diedAt().map(Instant::toString).orElse(null);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof TypedDeadJob<?> job && stored.equals(job.stored) && codec.equals(job.codec);
    }

    @Override
    public int hashCode() {
        return stored.hashCode();
    }

    @Override
    public String toString() {
        return id() + ", dead after " + attempts() + " attempts: " + error();
    }
}
