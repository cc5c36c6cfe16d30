/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.messaging.ShownValues;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.LogEntry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random commands, in which replicas that load a snapshot must stay equal to one that does not. */
final class QueueStateTest {

    private static final long LIMIT_BYTES = 4_000;
    private static final QueueStateCodec STATES = new QueueStateCodec();
    private static final QueueMachine MACHINE =
            new QueueMachine(() -> null, new ShownValues(), new LongRuns(), InstantSource.fixed(Instant.EPOCH));

    /** Logs are replayed by later builds, so the checksum pins the rules together with the bytes. */
    @Test
    @Tag("full")
    @Tag("virtual")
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
            assertThat(state.jobs().bytes()).isLessThanOrEqualTo(LIMIT_BYTES);
            assertThat(state.jobs().in(Phase.READY).isEmpty()
                            || state.consumers().free().isEmpty())
                    .as("no job waits beside a free slot")
                    .isTrue();
            state.jobs().byId().values().forEach(job -> seen.add(job.phase()));
            List.of(sent, result, STATES.encode(state)).forEach(checksum::update);
        }

        assertThat(seen).isEqualTo(EnumSet.range(Phase.DELAYED, Phase.DEAD));
        assertThat(checksum.getValue()).isEqualTo(2701639506L);
    }

    /** The same for the second edition, from which some rounds go back to the first. */
    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheSecondEditionForStoredLogs() {
        final Random random = new Random(88);
        final CRC32 checksum = new CRC32();
        final Set<Phase> seen = EnumSet.noneOf(Phase.class);
        QueueState state = QueueState.EMPTY;
        for (int index = 1; index <= 8_000; index++) {
            final Place place = new Place(1, index);
            final GroupMember sender = new GroupMember(NodeId.of(1 + random.nextInt(3)), 1);
            final QueueCommand command = enriched(anyCommand(state, random, 100L * index), state, random);
            final byte[] sent = QueueCodecs.COMMANDS.encode(command);
            final var direct = MACHINE.apply(state, command, sender, place);
            final var loaded = MACHINE.apply(
                    STATES.decode(STATES.encode(state)), QueueCodecs.COMMANDS.decode(sent), sender, place);
            final byte[] result = QueueCodecs.RESULTS.encode(loaded.result());
            assertThat(QueueCodecs.RESULTS.decode(result)).isEqualTo(direct.result());
            assertThat(loaded.state().jobs().byId())
                    .isEqualTo(direct.state().jobs().byId());
            assertThat(loaded.state().consumers().byId())
                    .isEqualTo(direct.state().consumers().byId());
            state = direct.state();
            if (random.nextInt(50) == 0) {
                final QueueState back = MACHINE.retain(state, new TreeSet<>(Set.of(sender)), place);
                assertThat(STATES.encode(back)[Integer.BYTES])
                        .as("the format of the head")
                        .isOne();
                assertThat(STATES.decode(STATES.encode(back)).jobs().byId())
                        .isEqualTo(back.jobs().byId());
                state = random.nextInt(5) == 0
                        ? back
                        : MACHINE.retain(state, new TreeSet<>(Set.of(sender, LogEntry.Agreed.SECOND_EDITION)), place);
            }
            assertConsistent(state);
            state.jobs().byId().values().forEach(job -> seen.add(job.phase()));
            List.of(sent, result, STATES.encode(state)).forEach(checksum::update);
        }

        assertThat(seen).containsExactly(Phase.values());
        assertThat(checksum.getValue()).isEqualTo(807379387L);
    }

    /** The same for the third edition, from which some rounds go back to the second. */
    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheThirdEditionAndGoBackAsStoredLogsDo() {
        final Random random = new Random(6);
        final CRC32 checksum = new CRC32();
        final GroupMember sender = new GroupMember(NodeId.of(1), 1);
        final TreeSet<GroupMember> second = new TreeSet<>(Set.of(sender, LogEntry.Agreed.SECOND_EDITION));
        final TreeSet<GroupMember> third = new TreeSet<>(second);
        third.add(LogEntry.Agreed.THIRD_EDITION);
        QueueState state = QueueState.EMPTY;
        int stepsInOutage = 0;
        for (int index = 1; index <= 6_000; index++) {
            final Place place = new Place(1, index);
            final QueueCommand command =
                    failing(enriched(anyCommand(state, random, 100L * index), state, random), random);
            final byte[] sent = QueueCodecs.COMMANDS.encode(command);
            final QueueState loaded = MACHINE.apply(
                            STATES.decode(STATES.encode(state)), QueueCodecs.COMMANDS.decode(sent), sender, place)
                    .state();
            state = MACHINE.apply(state, command, sender, place).state();
            assertThat(STATES.encode(loaded)).isEqualTo(STATES.encode(state));
            if (index % 100 == 1) {
                final QueueState back = MACHINE.retain(state, second, place);
                assertThat(STATES.encode(back)[Integer.BYTES])
                        .as("the format of the head")
                        .isLessThan((byte) 3);
                state = index % 1_000 == 901 ? back : MACHINE.retain(state, third, place);
            }
            assertConsistent(state);
            stepsInOutage += state.isInOutage() ? 1 : 0;
            List.of(sent, STATES.encode(state)).forEach(checksum::update);
        }

        assertThat(stepsInOutage).isPositive();
        assertThat(checksum.getValue()).isEqualTo(1575314618L);
    }

    /** Few jobs succeed, and some consumers have a time for retries. */
    private static QueueCommand failing(final QueueCommand command, final Random random) {
        if (command instanceof QueueCommand.Settle settle && random.nextInt(40) > 0) {
            return new QueueCommand.Settle(List.of(
                    new QueueCommand.Settlement(settle.settlements().get(0).claim(), JobEnd.of(Ending.FAILED, ""))));
        }
        if (command instanceof QueueCommand.Offer offer && random.nextBoolean()) {
            final ConsumerTerms terms = offer.terms();
            final var timed = new ConsumerTerms(terms.policy().withRetryTime(9), terms.repeats(), terms.isOfClient());
            return new QueueCommand.Offer(
                    offer.consumer(), offer.slots(), offer.seenSlots(), offer.isLeaving(), timed, offer.ended());
        }
        return command;
    }

    private static QueueCommand enriched(final QueueCommand command, final QueueState state, final Random random) {
        if (command instanceof QueueCommand.Put put
                && put.job().id() != null
                && put.job().schedule() == null) {
            final NewJob job = put.job();
            return new QueueCommand.Put(
                    new NewJob(job.id(), job.value(), job.delayS(), job.atMs(), null, random.nextBoolean(), "trace"),
                    2 * LIMIT_BYTES,
                    put.spareTicks(),
                    put.sentMs());
        }
        if (command instanceof QueueCommand.Offer offer) {
            final var policy = new RetryPolicy(
                    1, 4, random.nextInt(2), 3, random.nextInt(3), random.nextBoolean() ? 2 : null, null);
            final var declared = new Declaration(
                    "job " + random.nextInt(2), Bytes.of(new byte[1]), "every PT" + (1 + random.nextInt(3)) + "S");
            final var terms =
                    new ConsumerTerms(policy, random.nextBoolean() ? List.of(declared) : null, random.nextInt(4) == 0);
            final List<String> ended = state.jobs().byId().keySet().stream()
                    .filter(id -> random.nextBoolean())
                    .toList();
            return new QueueCommand.Offer(
                    offer.consumer(), offer.slots(), offer.seenSlots(), random.nextInt(5) == 0, terms, ended);
        }
        if (command instanceof QueueCommand.Settle settle && random.nextBoolean()) {
            final StoredJob job =
                    state.jobs().byId().get(settle.settlements().get(0).claim().id());
            return new QueueCommand.Settle(List.of(
                    job.trail().lastToken() == null
                            ? new QueueCommand.Settlement(
                                    settle.settlements().get(0).claim(),
                                    new JobEnd(
                                            Ending.FAILED,
                                            "",
                                            random.nextBoolean() ? 1 : null,
                                            random.nextBoolean(),
                                            false))
                            : new QueueCommand.Settlement(
                                    new JobClaim(job.id(), job.trail().lastToken()), JobEnd.of(Ending.DONE, ""))));
        }
        return command;
    }

    private static void assertConsistent(final QueueState state) {
        final JobTable jobs = state.jobs();
        assertThat(jobs.bytes())
                .isEqualTo(jobs.byId().values().stream()
                        .mapToLong(StoredJob::bytes)
                        .sum());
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
                        ConsumerTerms.of(new RetryPolicy(1, 2, random.nextInt(2), 3)),
                        List.of());
            case 3 -> new QueueCommand.Withdraw(random.nextInt(2));
            case 4 -> new QueueCommand.Extend(claim, random.nextInt(5));
            case 5 -> new QueueCommand.Tick(state.tick() + random.nextInt(2));
            case 6, 7 -> new QueueCommand.ReportClock(nowMs, 2);
            case 8, 9 ->
                new QueueCommand.Plan(List.of(new QueueCommand.Occurrence(job.id(), job.rank(), job.dueMs() + 1_000)));
            default ->
                new QueueCommand.Settle(List.of(new QueueCommand.Settlement(
                        claim, JobEnd.of(List.of(Ending.values()).get(random.nextInt(4)), "error"))));
        };
    }
}
