/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.protocol.QuorumStatus;
import io.totemic.queue.Delivery;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.spi.Visit;
import java.util.Optional;

/** The messages of a {@link QueueActor}. */
sealed interface QueueSignal {

    /** The state, the clock or the handlers may have changed. */
    record Review() implements QueueSignal {}

    /** Who runs the jobs of a consumer. Called by the actor. */
    interface Receiver {
        void onDelivery(Delivery delivery);

        /** All claims that the consumer has brought from another node have been delivered. */
        default void onAdopted() {}

        /** The replicas have answered how this job has ended. */
        default void onSettled(final JobClaim claim) {}
    }

    /** {@code isAdopted} if the consumer comes from another node. */
    record Consume(long consumer, int slots, ConsumerTerms terms, boolean isAdopted, Receiver receiver, Runnable onOver)
            implements QueueSignal {}

    /** A message for the consumers of a guest, which have numbers of their own. */
    record OfGuest(Visit visit, QueueSignal signal) implements QueueSignal {}

    /** The message for the consumers of this guest, or for those of the node if there is none. */
    static QueueSignal of(final Optional<Visit> guest, final QueueSignal signal) {
        return guest.<QueueSignal>map(visit -> new OfGuest(visit, signal)).orElse(signal);
    }

    /** All consumers that the client has brought from another node have been added. */
    record Listed() implements QueueSignal {}

    record Resize(long consumer, int slots) implements QueueSignal {}

    record Unsubscribe(long consumer) implements QueueSignal {}

    record Handled(long consumer, JobClaim claim, JobEnd how) implements QueueSignal {}

    /** The result is empty if the command was not confirmed. */
    record Answered(QueueCommand command, Optional<QueueResult> result) implements QueueSignal {}

    /** Becomes an {@link Answered} after a pause, because a replica that is being erased refuses at once. */
    record NotConfirmed(QueueSignal later) implements QueueSignal {}

    record VerdictReceived(QuorumStatus verdict) implements QueueSignal {}

    record LookDue() implements QueueSignal {}

    record ClockDue() implements QueueSignal {}

    /** The replica has not served for longer than a change of the ring takes. */
    record CutOff() implements QueueSignal {}

    record Leaving() implements QueueSignal {}

    record Close() implements QueueSignal {}

    /** Handlers have had their time to finish. */
    record Overdue() implements QueueSignal {}

    record Stopped() implements QueueSignal {}
}
