/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import static io.totemic.replicated.StateLimits.KEPT;

import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.topic.TopicStore;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Retention;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;

/**
 * Changes some bounds of a topic, and keeps the others. The command has all three, so that every release can replay it.
 * Safe from any thread. Source: {@code docs/decisions/0168-topics-keep-their-bounds.md}.
 */
final class RetentionChanges {
    private final ReplicatedService<TopicState, TopicCommand, TopicResult> replica;

    /** Completes when the last change is over. The next one waits for that, so that they keep their order. */
    private CompletionStage<?> last = CompletableFuture.completedFuture(null);

    RetentionChanges(final ReplicatedService<TopicState, TopicCommand, TopicResult> replica) {
        this.replica = replica;
    }

    static Retention applied(final StateLimits named, final Retention stored) {
        return TopicStore.retentionOf(named.over(TopicStore.limitsOf(stored)));
    }

    /** One change, with the bounds that it has set again for others. Its steps follow each other. */
    static final class Change {
        private volatile StateLimits named;

        /** The retention that the sender saw first; null until it has seen one. */
        private volatile Retention first;

        Change(final StateLimits named) {
            this.named = named;
        }

        private void onSeen(final TopicState state) {
            first = first == null ? state.retention() : first;
        }

        Draft<TopicState, TopicCommand> draft() {
            return new Draft<>(0, false, (state, spareTicks) -> {
                onSeen(state);
                return new TopicCommand.Configure(applied(named, state.retention()));
            });
        }

        /**
         * Whether the command has undone a change that its sender had not seen, and must be sent again with it. It
         * names more bounds each time, so that happens at most twice.
         */
        boolean needsRepair(final TopicResult result) {
            final StateLimits before = named;
            if (result instanceof TopicResult.Configured done) {
                named = before.over(
                        new StateLimits(undone(done, Retention::bytes), (int) undone(done, Retention::events), (int)
                                undone(done, Retention::ageTicks)));
            }
            return !named.equals(before);
        }

        /** The first value is no news: a third sender has brought it back, and repairs that itself. */
        private long undone(final TopicResult.Configured done, final ToLongFunction<Retention> bound) {
            final long former = bound.applyAsLong(done.former());
            return former == bound.applyAsLong(done.next()) || former == bound.applyAsLong(first) ? KEPT : former;
        }
    }

    /** A round trip comes first, after which this replica has all that was confirmed before the call. */
    synchronized CompletionStage<Void> change(final StateLimits named) {
        final Change change = new Change(named);
        final CompletionStage<Void> changed = replica.execute(new Draft<>(0, false, (state, spareTicks) -> {
                    change.onSeen(state);
                    return new TopicCommand.FindEnd();
                }))
                .thenAcceptBoth(last, (end, earlier) -> check(named))
                .thenCompose(checked -> store(change));
        last = changed.handle((done, failure) -> null);
        return changed;
    }

    private void check(final StateLimits named) {
        final TopicState state = replica.latest().orElseThrow().view().state();
        final long lost = named.isLossless() ? state.eventsBeyond(applied(named, state.retention())) : 0;
        if (lost > 0) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "these limits would remove " + lost + " of "
                            + state.log().events().size()
                            + " events at once: choose higher ones, or add --accept-data-loss");
        }
    }

    private CompletionStage<Void> store(final Change change) {
        return replica.execute(change.draft())
                .thenCompose(
                        result -> change.needsRepair(result) ? store(change) : CompletableFuture.completedFuture(null));
    }
}
