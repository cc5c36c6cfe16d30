/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.SendOptions;
import io.totemic.stream.GroupStreams;
import io.totemic.systemtests.harness.Child;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A member of a group that receives and sends by streams, and can stop receiving. */
final class StreamedMember {

    private static final long LIMIT_S = 10;

    private final TotemicNode node;
    private final ActorSystem<?> system;
    private final CompletionStage<Group<byte[]>> group;
    private final AtomicLong taken = new AtomicLong();
    private final Map<Integer, Long> numbers = new TreeMap<>();
    private volatile CompletableFuture<Done> gate = CompletableFuture.completedFuture(Done.getInstance());
    private volatile boolean isWriting;
    private volatile CompletionStage<Done> written;
    private volatile long sent;

    StreamedMember(final TotemicNode node, final ActorSystem<?> system) {
        this.node = node;
        this.system = system;
        group = GroupStreams.source(node, "streamed", PayloadCodec.BYTES)
                .mapAsync(1, event -> gate.thenApply(open -> event))
                .toMat(Sink.foreach(this::onEvent), Keep.left())
                .run(system);
        group.thenAccept(joined -> Child.report("STREAMED"));
    }

    private void onEvent(final GroupEvent<byte[]> event) {
        if (event instanceof GroupEvent.Delivered<byte[]> delivered) {
            final int sender = (int) delivered.sender().node().unsigned();
            final long number = ByteBuffer.wrap(delivered.message()).getLong();
            final Long last = numbers.put(sender, number);
            if ((last == null ? 0 : last) + 1 != number) {
                Child.report("FAULT " + sender + " " + last + " " + number);
            }
            taken.incrementAndGet();
        }
    }

    /** Sends as fast as the stream takes it. */
    void write(final int bytes) {
        isWriting = true;
        written = group.thenCompose(joined -> Source.unfold(1L, number -> {
                    if (!isWriting) {
                        return Optional.empty();
                    }
                    sent = number;
                    return Optional.of(Pair.create(number + 1, number));
                })
                .map(number -> ByteBuffer.allocate(bytes).putLong(number).array())
                .runWith(GroupStreams.sink(joined, SendOptions.AGREED), system));
    }

    void stopWriting() {
        isWriting = false;
        written.thenAccept(done -> Child.report("WRITTEN " + sent));
    }

    void stall() {
        gate = new CompletableFuture<>();
    }

    void resume() {
        gate.complete(Done.getInstance());
    }

    /** Reports what was received, and what waits. */
    void report() throws Exception {
        final CpgCounters counters = node.groupCounters().toCompletableFuture().get(LIMIT_S, TimeUnit.SECONDS);
        final Runtime runtime = Runtime.getRuntime();
        Child.report("TAKEN " + taken.get() + " " + counters.backlogBytes() + " " + counters.isRingThrottled() + " "
                + ((runtime.totalMemory() - runtime.freeMemory()) >> 20));
    }
}
