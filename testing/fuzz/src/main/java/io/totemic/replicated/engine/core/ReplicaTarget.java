/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.core.NewLife;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Messages that replicas multicast to each other, and the transfer of a state. An input is a sequence of messages, each
 * of which follows its length in two bytes. All chunks go to one transfer.
 */
public final class ReplicaTarget implements FuzzTarget {

    private static final GroupMember SOURCE = new GroupMember(NodeId.of(2), 1);
    private static final Round ROUND = new Round(8, SOURCE, 3);

    @Override
    public boolean decode(final byte[] input) {
        OrderedChunks transfer = new OrderedChunks(ROUND, SOURCE, true);
        final ByteBuffer rest = ByteBuffer.wrap(input).order(ByteOrder.LITTLE_ENDIAN);
        boolean isTaken = false;
        long deliveredBytes = 0;
        while (rest.remaining() >= 2) {
            final byte[] bytes = new byte[Math.min(rest.getShort() & 0xFFFF, rest.remaining())];
            rest.get(bytes);
            final ReplicaMessage message = ReplicaMessage.decode(bytes);
            if (message == null) {
                continue;
            }
            isTaken = true;
            final byte[] written = message.encode();
            Expect.that(
                    Arrays.equals(ReplicaMessage.decode(written).encode(), written),
                    "a message that is written again is the same");
            if (message instanceof ReplicaMessage.Chunk chunk && transfer.accepts(SOURCE, chunk)) {
                deliveredBytes += chunk.bytes().length;
                if (transfer.onChunk(chunk)) {
                    final byte[] content = transfer.content().takeRest();
                    Expect.that(content.length == deliveredBytes, "a complete state is what its chunks are");
                    LogTail.Received.decode(content)
                            .ifPresent(tail -> tail.after(tail.end())
                                    .ifPresent(last -> Expect.that(
                                            last.end().equals(tail.end()),
                                            "skipping entries does not change their end")));
                    transfer = new OrderedChunks(ROUND, SOURCE, true);
                    deliveredBytes = 0;
                }
            }
        }
        return isTaken;
    }

    @Override
    public List<byte[]> seeds() {
        final Version version = new Version(4, 8, 100, 0x1234);
        final LogTail tail = new LogTail(1024);
        tail.restartAt(version);
        tail.add(new LogEntry.Executed(version.after(SOURCE, 1), SOURCE, new byte[] {1, 2}));
        final byte[] missed = tail.since(version);
        return List.of(
                row(new ReplicaMessage.Requests(List.of(Entry.read(1), Entry.write(2, new byte[] {1, 2, 3})))),
                row(
                        new ReplicaMessage.Open(
                                8,
                                3,
                                new AgreedRoster(new ClusterId(5), true, 2, new TreeMap<>(Map.of(NodeId.of(1), 2)), 2)),
                        new ReplicaMessage.Tell(
                                ROUND,
                                version,
                                true,
                                NewLife.WHEN_TOLD,
                                new Provenance(Provenance.Origin.VOLATILE, false, false, false, 0, false, false),
                                new Counting(
                                        ReplicaSet.of(new ClusterId(5)).changingTo(NodeSet.of(NodeId.of(1))), 0, true),
                                List.of(version),
                                true,
                                true,
                                new Mark(8, 2),
                                Novelty.UNKNOWN)),
                row(new ReplicaMessage.Chunk(ROUND, true, 0, missed.length, missed)),
                row(
                        new ReplicaMessage.Overdue(List.of(SOURCE), true),
                        new ReplicaMessage.Stalled(),
                        new ReplicaMessage.Aside(1),
                        new ReplicaMessage.Back(),
                        new ReplicaMessage.Outrun(ROUND, 1000),
                        new ReplicaMessage.Erased(ROUND, true),
                        new ReplicaMessage.CaughtUp(ROUND),
                        new ReplicaMessage.Resuming(ROUND, List.of(version)),
                        new ReplicaMessage.Fetched(ROUND, 500),
                        new ReplicaMessage.Troubles(true, false)),
                row(
                        new ReplicaMessage.Depart(),
                        new ReplicaMessage.Begin(ROUND),
                        new ReplicaMessage.Stored(ROUND, 100)),
                row(
                        new ReplicaMessage.Chunk(ROUND, false, 0, 5, new byte[] {1, 2, 3}),
                        new ReplicaMessage.Chunk(ROUND, false, 3, 5, new byte[] {4, 5})));
    }

    private static byte[] row(final ReplicaMessage... messages) {
        final ByteArrayOutputStream row = new ByteArrayOutputStream();
        for (final ReplicaMessage message : messages) {
            final byte[] bytes = message.encode();
            row.write(bytes.length);
            row.write(bytes.length >> 8);
            row.writeBytes(bytes);
        }
        return row.toByteArray();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(16 * 1024, 500);
    }
}
