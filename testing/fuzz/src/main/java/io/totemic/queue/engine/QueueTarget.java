/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.UnreadableMessageException;
import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.map.data.Bytes;
import io.totemic.messaging.ShownValues;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.LogEntry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The commands, results and snapshots of queues, by the first byte. What is decoded must also be applicable. */
public final class QueueTarget implements FuzzTarget {

    private static final QueueMachine MACHINE =
            new QueueMachine(() -> null, new ShownValues(), new LongRuns(), InstantSource.fixed(Instant.EPOCH));
    private static final QueueStateCodec STATES = new QueueStateCodec();
    private static final GroupMember SENDER = new GroupMember(NodeId.of(1), 1);
    private static final Place PLACE = new Place(1, 1);
    private static final QueueState SECOND = MACHINE.retain(
            QueueState.EMPTY,
            new TreeSet<>(List.of(LogEntry.Agreed.SECOND_EDITION, LogEntry.Agreed.THIRD_EDITION)),
            PLACE);
    private static final Bytes VALUE = Bytes.of(new byte[] {1, 2});
    private static final JobClaim CLAIM = new JobClaim("a", PLACE);
    private static final List<QueueCommand> COMMANDS = List.of(
            new QueueCommand.Put(new NewJob("a", VALUE, 0, null, null), 9_000, 0, 5),
            new QueueCommand.Put(new NewJob("b", VALUE, 0, null, "every PT1S"), 9_000, 0, 5),
            new QueueCommand.Put(new NewJob(null, VALUE, 0, 99L, null), 9_000, 1, 5),
            new QueueCommand.Offer(1, 2, 0, false, ConsumerTerms.of(new RetryPolicy(30, 5, 1, 60)), List.of()),
            new QueueCommand.Put(new NewJob("a", VALUE, 0, null, null, true, "trace"), 9_000, 0, 5),
            new QueueCommand.Offer(
                    2,
                    1,
                    0,
                    false,
                    new ConsumerTerms(
                            new RetryPolicy(1, 1, 0, 0, 2, 3, 4),
                            List.of(new Declaration("c", VALUE, "every PT2S")),
                            true),
                    List.of("a")),
            new QueueCommand.Settle(
                    List.of(new QueueCommand.Settlement(CLAIM, new JobEnd(Ending.FAILED, "why", 4, false, false)))),
            new QueueCommand.ReportClock(7, 1),
            new QueueCommand.Plan(List.of(new QueueCommand.Occurrence("b", 1, 9))),
            new QueueCommand.Extend(CLAIM, 3),
            new QueueCommand.Settle(List.of(new QueueCommand.Settlement(CLAIM, JobEnd.of(Ending.RETURNED, "why")))),
            new QueueCommand.Tick(1));

    private static QueueState after(final QueueState first) {
        QueueState state = first;
        for (final QueueCommand command : COMMANDS) {
            state = MACHINE.apply(state, command, SENDER, PLACE).state();
        }
        return state;
    }

    @Override
    public boolean decode(final byte[] input) {
        if (input.length == 0) {
            return false;
        }
        final byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        final QueueState state;
        try {
            if (input[0] == 0) {
                return QueueCodecs.RESULTS.decode(rest) != null;
            }
            state = input[0] == 1
                    ? STATES.decode(rest)
                    : MACHINE.apply(after(SECOND), QueueCodecs.COMMANDS.decode(rest), SENDER, PLACE)
                            .state();
        } catch (final UnreadableMessageException refused) {
            return false;
        }
        final byte[] stored = STATES.encode(MACHINE.retain(after(state), new TreeSet<>(), PLACE));
        Expect.that(
                Arrays.equals(stored, STATES.encode(STATES.decode(stored))),
                "a state that is stored again is the same");
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return Stream.concat(
                        Stream.of(
                                seed(0, QueueCodecs.RESULTS.encode(QueueResult.of(true))),
                                seed(1, STATES.encode(after(QueueState.EMPTY))),
                                seed(1, STATES.encode(after(SECOND)))),
                        COMMANDS.stream().map(command -> seed(2, QueueCodecs.COMMANDS.encode(command))))
                .toList();
    }

    private static byte[] seed(final int kind, final byte[] bytes) {
        return ByteBuffer.allocate(1 + bytes.length).put((byte) kind).put(bytes).array();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(512 * 1024, 500);
    }
}
