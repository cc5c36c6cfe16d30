/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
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
     * {@code TryAgain} is never emitted. If delivery is awaited, the next element is sent only after the previous one
     * has been delivered.
     */
    public static <T> Flow<T, SendResult, NotUsed> multicast(final Group<T> group, final SendOptions options) {
        return Flow.<T>create().mapAsync(1, message -> untilAccepted(group, message, options));
    }

    /**
     * Multicasts the elements in order. Completes when all have been accepted. Fails with {@link RefusedException} at
     * the first message that is refused for any reason but lack of capacity.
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

    private static <T> CompletionStage<SendResult> untilAccepted(
            final Group<T> group, final T message, final SendOptions options) {
        return group.multicast(message, options)
                .thenCompose(result -> result instanceof SendResult.TryAgain
                        ? group.whenOpen().thenCompose(open -> untilAccepted(group, message, options))
                        : CompletableFuture.completedFuture(result));
    }
}
