/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a consumer tells its queue about itself.
 *
 * @param repeats all repeated jobs that its release of the application has; null if it says nothing about that
 * @param isOfClient whether its handlers run outside the nodes, so that they cannot end one
 */
public record ConsumerTerms(RetryPolicy policy, List<Declaration> repeats, boolean isOfClient) {

    public static final int REPEATS_MAX = 256;

    public ConsumerTerms {
        if (repeats != null
                && (repeats.size() > REPEATS_MAX
                        || repeats.stream()
                                        .filter(Objects::nonNull)
                                        .map(Declaration::id)
                                        .distinct()
                                        .count()
                                < repeats.size())) {
            throw new IllegalArgumentException(
                    "a consumer can declare at most " + REPEATS_MAX + " repeated jobs, each with an id of its own");
        }
        repeats = repeats == null ? null : List.copyOf(repeats);
    }

    /** For a consumer on a node that declares nothing. */
    public static ConsumerTerms of(final RetryPolicy policy) {
        return new ConsumerTerms(policy, null, false);
    }

    /** The part that the first edition of the rules knows. */
    public ConsumerTerms basic() {
        return of(policy.basic());
    }

    /** The part that the second edition of the rules knows. */
    public ConsumerTerms withoutRetryTime() {
        return policy.retryFor() == null ? this : new ConsumerTerms(policy.withRetryTime(null), repeats, isOfClient);
    }

    public Optional<Declaration> declarationOf(final String id) {
        return repeats == null
                ? Optional.empty()
                : repeats.stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
