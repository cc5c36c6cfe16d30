/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.Submission;
import io.totemic.replicated.Place;
import java.util.List;

/** What has become of a {@link QueueCommand}. */
public sealed interface QueueResult {

    /** {@code found} is what the job has replaced, or is to follow. */
    record Added(Place place, Submission found) implements QueueResult {}

    /** Nothing was added, because such a job has the id. The first edition does not say that. */
    record Taken(Submission found) implements QueueResult {}

    /** Nothing was added, because the queue would have had this size. */
    record Full(long bytes) implements QueueResult {}

    /** Whether the command has had an effect, or each of its settlements. */
    record Accepted(List<Boolean> each) implements QueueResult {}

    static QueueResult of(final boolean isAccepted) {
        return new Accepted(List.of(isAccepted));
    }

    default boolean isAccepted() {
        return equals(of(true));
    }
}
