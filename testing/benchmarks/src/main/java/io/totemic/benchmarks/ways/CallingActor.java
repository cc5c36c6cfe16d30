/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

import io.totemic.async.Deadline;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Makes one call after the other, and gets each answer as a message. */
final class CallingActor {

    record Answered(long calls, Optional<Throwable> failure) {}

    private CallingActor() {}

    static Behavior<Answered> until(
            final Deadline end, final Supplier<CompletionStage<?>> call, final CompletableFuture<Long> count) {
        return Behaviors.setup(context -> {
            context.getSelf().tell(new Answered(0, Optional.empty()));
            return Behaviors.receiveMessage(last -> {
                if (last.failure().isPresent()) {
                    count.completeExceptionally(last.failure().get());
                    return Behaviors.stopped();
                }
                if (last.calls() > 0 && end.isOver()) {
                    count.complete(last.calls());
                    return Behaviors.stopped();
                }
                context.pipeToSelf(
                        call.get(), (result, failure) -> new Answered(last.calls() + 1, Optional.ofNullable(failure)));
                return Behaviors.same();
            });
        });
    }
}
