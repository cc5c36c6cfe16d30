/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Groups as sources, flows and sinks.
 *
 * <p>A source receives at most 1 MiB ahead of what its stream has processed. What exceeds that is buffered in the node.
 * Above 4 MiB of such a backlog, the other members on that node are refused with {@code TryAgain}. Above 16 MiB, the
 * whole ring is throttled: nobody sends new messages until half of the backlog is processed, except for the slow
 * member, which may send as much as it processes. A member that processes nothing for a minute is evicted from its
 * group. All this is counted in {@link TotemicNode#groupCounters()}.
 */
public final class GroupStreams {

    private GroupStreams() {}

    /**
     * The events that a member of {@code group} receives from its own join on. The materialised value completes when
     * the member has joined.
     *
     * <p>The member leaves when the stream is cancelled. The stream completes after the member has left through
     * {@link Group#leave()}. It fails with {@link MemberEvictedException} if the member was evicted because the stream
     * processed nothing, and with {@code IllegalStateException} if the node terminates.
     */
    public static <T> Source<GroupEvent<T>, CompletionStage<Group<T>>> source(
            final TotemicNode node, final String group, final PayloadCodec<T> codec) {
        return Source.fromGraph(new GroupSource<>(node, group, codec));
    }

    /** Like the other method, for messages of {@code type}, which {@link TotemicNode#codecOf} encodes. */
    public static <T> Source<GroupEvent<T>, CompletionStage<Group<T>>> source(
            final TotemicNode node, final String group, final Class<T> type) {
        return source(node, group, node.codecOf(type));
    }

    /**
     * Multicasts the elements in order and emits the result of each. Waits while there is no capacity, so
     * {@code TryAgain} is never emitted. If quorum is demanded, also waits for up to a minute while the ring changes.
     * If delivery is awaited, the next element is sent only after the previous one has been delivered.
     */
    public static <T> Flow<T, SendResult, NotUsed> multicast(final Group<T> group, final SendOptions options) {
        return Flow.fromMaterializer((materializer, attributes) -> {
                    final Sender<T> sender = new Sender<>(group, options, materializer.system());
                    return Flow.<T>create().mapAsync(1, message -> sender.untilAccepted(message, 0));
                })
                .mapMaterializedValue(_ -> NotUsed.getInstance());
    }

    /**
     * Multicasts the elements in order. Completes when all have been accepted. Fails with {@link RefusedException} at
     * the first message that is refused, and for which {@link #multicast} does not wait.
     */
    public static <T> Sink<T, CompletionStage<Done>> sink(final Group<T> group, final SendOptions options) {
        return multicast(group, options)
                .map(result -> {
                    if (!result.isAccepted()) {
                        throw new RefusedException(group.name(), result);
                    }
                    return result;
                })
                .toMat(Sink.ignore(), Keep.right());
    }

    private record Sender<T>(Group<T> group, SendOptions options, ActorSystem system) {
        private static final Duration PAUSE = Duration.ofMillis(50);

        /** A minute of pauses. */
        private static final int PAUSES_MAX = 1_200;

        CompletionStage<SendResult> untilAccepted(final T message, final int pauses) {
            return group.offer(message, options).thenCompose(result -> {
                if (result instanceof SendResult.TryAgain) {
                    return group.whenOpen().thenCompose(open -> untilAccepted(message, pauses));
                }
                return isPending(result) && pauses < PAUSES_MAX
                        ? Patterns.after(PAUSE, system, () -> untilAccepted(message, pauses + 1))
                        : CompletableFuture.completedFuture(result);
            });
        }

        private static boolean isPending(final SendResult result) {
            return result instanceof SendResult.NotQuorate refused
                    && refused.verdict().state() == QuorumVerdict.State.PENDING;
        }
    }
}
