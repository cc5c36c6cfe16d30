/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.protocol.QuorumStatus;
import io.totemic.queue.Delivery;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.RetryPolicy;
import java.util.Optional;
import java.util.function.Consumer;

/** The messages of a {@link QueueActor}. */
sealed interface QueueSignal {

    /** The state, the clock or the handlers may have changed. */
    record Review() implements QueueSignal {}

    record Consume(long consumer, int slots, RetryPolicy policy, Consumer<Delivery> receiver, Runnable onOver)
            implements QueueSignal {}

    record Resize(long consumer, int slots) implements QueueSignal {}

    record Unsubscribe(long consumer) implements QueueSignal {}

    record Handled(long consumer, JobClaim claim, Ending ending, String error) implements QueueSignal {}

    /** The result is empty if the command was not confirmed. */
    record Answered(QueueCommand command, Optional<QueueResult> result) implements QueueSignal {}

    /** Becomes an {@link Answered} after a pause, because a replica that is being erased refuses at once. */
    record NotConfirmed(QueueCommand command) implements QueueSignal {}

    record VerdictReceived(QuorumStatus verdict) implements QueueSignal {}

    record ClockDue() implements QueueSignal {}

    /** The replica has not served for longer than a change of the ring takes. */
    record CutOff() implements QueueSignal {}

    record Leaving() implements QueueSignal {}

    record Close() implements QueueSignal {}

    /** Handlers have had their time to finish. */
    record Overdue() implements QueueSignal {}

    record Stopped() implements QueueSignal {}
}
