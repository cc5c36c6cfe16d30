/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handlers end at once, except those of exports, which never end. Jobs that are "bad" always fail. */
final class OutageTest {
    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);
    private static final RetryPolicy RENEWING = new RetryPolicy(RetryPolicy.UNLIMITED, 5, 1, 60);

    private QueueState state = QueueState.EMPTY;
    private Predicate<StoredJob> fails = job -> false;
    private long index;
    private int jobs;
    private int attempts;

    @BeforeEach
    void chooseTheThirdEdition() {
        final Transition round = new Transition(state, new Place(1, ++index));
        round.retain(Set.of(SELF), true, true);
        state = round.finish();
    }

    private void apply(final QueueCommand command) {
        final Transition step = new Transition(state, new Place(1, ++index));
        step.apply(command, SELF);
        state = step.finish();
    }

    private void consume(final int consumers, final RetryPolicy policy) {
        for (int number = 1; number <= consumers; number++) {
            apply(new QueueCommand.Offer(number, 4, 0, false, ConsumerTerms.of(policy), List.of()));
        }
    }

    private void put(final int count, final String kind) {
        for (int job = 0; job < count; job++) {
            final var wanted = new NewJob(kind + " " + ++jobs, Bytes.of(new byte[1]), 0, null, null);
            apply(new QueueCommand.Put(wanted, Long.MAX_VALUE, 0, 0));
        }
    }

    private Optional<StoredJob> nextToEnd() {
        return state.jobs().in(Phase.CLAIMED).stream()
                .filter(job -> !job.id().startsWith("export"))
                .findFirst();
    }

    private void work() {
        for (Optional<StoredJob> next = nextToEnd(); next.isPresent(); next = nextToEnd()) {
            final StoredJob job = next.get();
            final Ending ending = job.id().startsWith("bad") || fails.test(job) ? Ending.FAILED : Ending.DONE;
            attempts++;
            apply(new QueueCommand.Settle(List.of(new QueueCommand.Settlement(job.claim(), JobEnd.of(ending, "")))));
        }
    }

    private void runFor(final int seconds) {
        work();
        for (int second = 0; second < seconds && state.isTimed(); second++) {
            apply(new QueueCommand.Tick(state.tick() + 1));
            work();
        }
    }

    private long count(final String kind) {
        return state.jobs().byId().values().stream()
                .filter(job -> job.id().startsWith(kind) && !job.phase().isDead())
                .count();
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "3, 500", "3, 12"})
    void shouldKeepABacklogThroughAnHourAndThenWorkItOffAtOnce(final int consumers, final int backlog) {
        put(backlog, "mail");
        fails = job -> true;
        consume(consumers, RENEWING);

        runFor(3_600);
        assertThat(state.tally().died()).isZero();
        assertThat(attempts).isLessThan(consumers * (3_600 / 16 + 30));

        fails = job -> false;
        runFor(17 + 3);
        assertThat(state.tally().done()).isEqualTo(backlog);
    }

    @Test
    void shouldKeepABacklogAlthoughItsConsumersRestartDuringTheOutage() {
        put(20, "mail");
        fails = job -> true;
        for (int restart = 0; restart < 10; restart++) {
            consume(1, RENEWING);
            runFor(300);
            apply(new QueueCommand.Withdraw(1));
        }

        assertThat(state.tally().died()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1", "9"})
    void shouldLetAFewBadJobsDieAfterTheirAttempts(final int bad) {
        consume(1, RENEWING);
        put(bad, "bad");

        runFor(25);

        assertThat(state.tally().died()).isEqualTo(bad);
        assertThat(attempts).isEqualTo(5 * bad);
    }

    @Test
    void shouldFindGoodJobsBehindARunOfBadOnesAndLetThoseDie() {
        consume(1, RENEWING);
        put(100, "bad");
        runFor(100);

        put(1, "mail");
        runFor(17);
        assertThat(count("mail")).isZero();

        for (int minute = 0; minute < 10; minute++) {
            put(1, "mail");
            runFor(60);
        }
        assertThat(count("mail")).isZero();
        assertThat(state.tally().died()).isEqualTo(100);
    }

    @Test
    void shouldRunNoJobAgainThatHasOnlyOneAttempt() {
        consume(1, new RetryPolicy(30, 1, 1, 60));
        put(100, "bad");

        runFor(0);

        assertThat(state.tally().died()).isEqualTo(100);
        assertThat(attempts).isEqualTo(100);
    }

    @Test
    void shouldNotBlameConsumersForTwoJobsThatFailEverywhere() {
        consume(3, RENEWING);
        put(3, "export");
        put(2, "bad");
        runFor(30);

        assertThat(state.tally().died()).isEqualTo(2);
        assertThat(state.consumers().failing()).isEmpty();
    }

    /** Each trial is an export, so only time can give the consumer its next one. */
    @Test
    void shouldFillTheSlotsOfAFailingConsumerWhateverItIsRunning() {
        consume(2, RENEWING);
        put(2, "export");
        put(8, "bad");
        runFor(60);
        assertThat(state.consumers().failing()).hasSize(2);
        put(1, "mail");
        runFor(0);

        put(5, "export");
        put(20, "mail");
        runFor(60);

        assertThat(count("mail")).isZero();
    }

    /** Seed 820270103078 of the application: after each rest, the consumer was given one more retry of a bad job. */
    @Test
    void shouldTryAFailingConsumerWithAJobThatHasNotFailed() {
        consume(1, RENEWING);
        put(4, "export");
        apply(new QueueCommand.Offer(2, 1, 0, false, ConsumerTerms.of(RENEWING), List.of()));
        put(9, "bad");
        runFor(10);

        put(20, "mail");
        runFor(17);

        assertThat(count("mail")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1", "30"})
    void shouldTryAJobForItsTimeAndNoLonger(final int bad) {
        consume(1, RENEWING.withRetryTime(600));
        put(bad, "bad");

        runFor(590);
        assertThat(state.tally().died()).isZero();
        runFor(1_200);
        assertThat(state.tally().died()).isEqualTo(bad);
    }

    @Test
    void shouldCountTheTimeOfAHandlerTowardsTheTimeForRetries() {
        consume(1, RENEWING.withRetryTime(600));
        put(1, "export");
        runFor(700);

        final StoredJob export = state.jobs().in(Phase.CLAIMED).first();
        apply(new QueueCommand.Settle(
                List.of(new QueueCommand.Settlement(export.claim(), JobEnd.of(Ending.FAILED, "")))));

        assertThat(state.tally().died()).isOne();
    }
}
