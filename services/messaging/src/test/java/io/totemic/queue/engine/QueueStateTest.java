/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.map.data.Bytes;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Random commands, in which replicas that load a snapshot must stay equal to one that does not. */
final class QueueStateTest {

    private static final long LIMIT_BYTES = 4_000;
    private static final QueueStateCodec STATES = new QueueStateCodec();
    private static final QueueMachine MACHINE = new QueueMachine(null, PayloadCodec.BYTES);

    /** Logs are replayed by later builds, so the checksum pins the rules together with the bytes. */
    @Test
    void shouldKeepItsInvariantsAndItsStoredForm() {
        final Random random = new Random(61);
        final CRC32 checksum = new CRC32();
        final Set<Phase> seen = EnumSet.noneOf(Phase.class);
        QueueState state = QueueState.EMPTY;
        for (int index = 1; index <= 5_000; index++) {
            final Place place = new Place(1, index);
            final GroupMember sender = new GroupMember(NodeId.of(1 + random.nextInt(3)), 1);
            final QueueCommand command = anyCommand(state, random, 100L * index);
            final byte[] sent = QueueCodecs.COMMANDS.encode(command);

            final var direct = MACHINE.apply(state, command, sender, place);
            final var loaded = MACHINE.apply(
                    STATES.decode(STATES.encode(state)), QueueCodecs.COMMANDS.decode(sent), sender, place);

            final byte[] result = QueueCodecs.RESULTS.encode(loaded.result());
            assertThat(QueueCodecs.RESULTS.decode(result)).isEqualTo(direct.result());
            assertThat(STATES.encode(loaded.state())).isEqualTo(STATES.encode(direct.state()));
            state = random.nextInt(50) == 0
                    ? MACHINE.retain(direct.state(), new TreeSet<>(Set.of(sender)), new Place(1, index))
                    : direct.state();
            assertConsistent(state);
            state.jobs().byId().values().forEach(job -> seen.add(job.phase()));
            List.of(sent, result, STATES.encode(state)).forEach(checksum::update);
        }

        assertThat(seen).containsExactly(Phase.values());
        assertThat(checksum.getValue()).isEqualTo(2701639506L);
    }

    private static void assertConsistent(final QueueState state) {
        final JobTable jobs = state.jobs();
        assertThat(jobs.bytes())
                .isEqualTo(jobs.byId().values().stream()
                        .mapToLong(StoredJob::bytes)
                        .sum())
                .isLessThanOrEqualTo(LIMIT_BYTES);
        assertThat(Stream.of(Phase.values())
                        .mapToInt(phase -> jobs.in(phase).size())
                        .sum())
                .isEqualTo(jobs.byId().size());
        assertThat(state.consumers().byId().values().stream()
                        .flatMap(consumer -> consumer.claims().keySet().stream())
                        .sorted()
                        .toList())
                .isEqualTo(jobs.in(Phase.CLAIMED).stream()
                        .map(StoredJob::id)
                        .sorted()
                        .toList());
        assertThat(jobs.in(Phase.READY).isEmpty() || state.consumers().free().isEmpty())
                .as("no job waits beside a free slot")
                .isTrue();
    }

    private static QueueCommand anyCommand(final QueueState state, final Random random, final long nowMs) {
        final List<StoredJob> jobs = List.copyOf(state.jobs().byId().values());
        if (jobs.isEmpty() || random.nextInt(5) == 0) {
            final int kind = random.nextInt(4);
            return new QueueCommand.Put(
                    new NewJob(
                            kind == 0 ? null : "job " + random.nextInt(20),
                            Bytes.of(new byte[random.nextInt(50)]),
                            kind == 1 ? 2 : 0,
                            kind == 2 ? nowMs + 500 : null,
                            kind == 3 ? "every PT" + (1 + random.nextInt(2)) + "S" : null),
                    LIMIT_BYTES,
                    random.nextInt(2),
                    nowMs);
        }
        final StoredJob job = jobs.get(random.nextInt(jobs.size()));
        final JobClaim claim = job.holder() == null ? new JobClaim(job.id(), Place.NONE) : job.claim();
        return switch (random.nextInt(14)) {
            case 0 -> new QueueCommand.Cancel(job.id());
            case 1 -> new QueueCommand.Retry(job.id());
            case 2 ->
                new QueueCommand.Offer(
                        random.nextInt(2),
                        random.nextInt(4),
                        random.nextInt(3),
                        random.nextBoolean(),
                        new RetryPolicy(1, 2, random.nextInt(2), 3));
            case 3 -> new QueueCommand.Withdraw(random.nextInt(2));
            case 4 -> new QueueCommand.Extend(claim, random.nextInt(5));
            case 5 -> new QueueCommand.Tick(state.tick() + random.nextInt(2));
            case 6, 7 -> new QueueCommand.ReportClock(nowMs, 2);
            case 8, 9 ->
                new QueueCommand.Plan(List.of(new QueueCommand.Occurrence(job.id(), job.rank(), job.dueMs() + 1_000)));
            default ->
                new QueueCommand.Settle(List.of(new QueueCommand.Settlement(
                        claim, List.of(Ending.values()).get(random.nextInt(4)), "error")));
        };
    }
}
