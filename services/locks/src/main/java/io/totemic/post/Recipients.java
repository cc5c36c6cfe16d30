/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.annotation.DoNotImplement;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The holders of some roles, or the entities of one type, wherever they run. A message is handled at most once. Those
 * that one object sends under one name are handled in their order. During a hand-over they wait, for up to 30 s.
 *
 * <p>A future fails with {@link io.totemic.map.NotDoneException}. Unless its reason is {@code UNKNOWN}, the message has
 * not been handled and never will be. Safe from any thread; futures complete on threads that may block.
 *
 * @param <M> type of the messages
 * @param <A> type of the answers
 */
@DoNotImplement
public interface Recipients<M, A> extends AutoCloseable {

    /** Completes when the message has been handled, and the writes that were called in that step are made. */
    CompletionStage<Void> tell(String name, M message);

    /** The same, but waits for the answer too, and completes with it. */
    CompletionStage<A> ask(String name, M message);

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    void close();

    /** Hands over what this node runs, and takes no more messages. Completes when the earlier ones have ended. */
    CompletionStage<Done> closeAsync();
}
