/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.queue.QueueStore;
import io.totemic.queue.Redelivery;
import io.totemic.queue.data.RetryPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The properties of one consumer, with those of {@code totemic.jobs} for what they leave out. */
final class ConsumerRules {

    private final String prefix;
    private final List<TotemicProperties.Jobs> sources;

    /** {@code own} may be null. */
    ConsumerRules(final String prefix, final TotemicProperties.Jobs own, final TotemicProperties.Jobs common) {
        this.prefix = prefix;
        sources = Stream.of(own, common).filter(Objects::nonNull).toList();
    }

    private <T> Optional<T> get(final Function<TotemicProperties.Jobs, T> property) {
        return sources.stream().map(property).filter(Objects::nonNull).findFirst();
    }

    boolean isEnabled() {
        return get(TotemicProperties.Jobs::enabled).orElse(true);
    }

    int slots(final int byDefault) {
        final int slots = get(TotemicProperties.Jobs::slots).orElse(byDefault);
        if (slots < 1 || slots > QueueStore.SLOTS_MAX) {
            throw new IllegalStateException(prefix + ".slots is " + slots + ", must be 1.." + QueueStore.SLOTS_MAX);
        }
        return slots;
    }

    Redelivery redelivery() {
        final Duration first = get(TotemicProperties.Jobs::firstBackoff)
                .orElse(Duration.ofSeconds(RetryPolicy.DEFAULT.firstBackoff()));
        final boolean namesLimit = get(TotemicProperties.Jobs::maxAttempts).isPresent()
                || get(TotemicProperties.Jobs::retryFor).isPresent();
        final int usualMaxS = namesLimit ? RetryPolicy.SHORT_BACKOFF : RetryPolicy.DEFAULT.maxBackoff();
        final Duration max = get(TotemicProperties.Jobs::maxBackoff)
                .orElse(Collections.max(List.of(first, Duration.ofSeconds(usualMaxS))));
        try {
            Redelivery rules = Redelivery.DEFAULT.withBackoff(first, max);
            rules = withLimitOfRetries(rules);
            rules = get(TotemicProperties.Jobs::timeLimit)
                    .map(rules::withRenewal)
                    .orElse(rules);
            rules = get(TotemicProperties.Jobs::pauseAfterLoss)
                    .map(rules::withPauseAfterLoss)
                    .orElse(rules);
            return get(TotemicProperties.Jobs::keepDead)
                    .map(rules::withDeadJobsKeptFor)
                    .orElse(rules);
        } catch (final IllegalArgumentException wrong) {
            throw new IllegalStateException(prefix + ": " + wrong.getMessage(), wrong);
        }
    }

    /** The two limits replace each other, so the properties of one queue can replace those of all. */
    private Redelivery withLimitOfRetries(final Redelivery rules) {
        for (final TotemicProperties.Jobs source : sources) {
            if (source.maxAttempts() != null && source.retryFor() != null) {
                throw new IllegalArgumentException("set either max-attempts or retry-for");
            }
            if (source.maxAttempts() != null) {
                return rules.withMaxAttempts(source.maxAttempts());
            }
            if (source.retryFor() != null) {
                return rules.withRetriesFor(source.retryFor());
            }
        }
        return rules;
    }
}
