/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.annotation.DoNotImplement;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * A singleton, wherever it runs. {@link Recipients} has the guarantees. Safe from any thread.
 *
 * @param <M> type of the messages
 * @param <A> type of the answers
 */
@DoNotImplement
public interface Recipient<M, A> extends AutoCloseable {

    /** Completes when the message has been handled. */
    CompletionStage<Void> tell(M message);

    /** Completes with the answer. */
    CompletionStage<A> ask(M message);

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    void close();

    /** Hands over what this node runs, and takes no more messages. Completes when the earlier ones have ended. */
    CompletionStage<Done> closeAsync();
}
