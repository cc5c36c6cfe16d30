/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.replicated.Place;
import io.totemic.simulation.bank.Access.Count;
import io.totemic.simulation.bank.Access.Get;
import io.totemic.simulation.bank.Access.Page;
import io.totemic.simulation.bank.Access.Put;
import io.totemic.simulation.bank.Access.RemovePrefix;
import io.totemic.simulation.bank.Call.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small histories, of which each begins with {@code a} and {@code b} at 1. */
final class LedgerTest {
    private final SortedMap<Long, Place> journal = new TreeMap<>();
    private Ledger ledger = new Ledger();
    private final Run first = done(commit(1, run(new Put("a", 1), new Put("b", 1))));
    private List<Long> jobs = List.of();
    private List<Long> events = List.of();

    /** The first run of a new call, in a process of its own. */
    private Run run(final Access... accesses) {
        return runOf(ledger.onCalled("process " + ledger.now(), "call"), accesses);
    }

    private Run runOf(final Call call, final Access... accesses) {
        final Run run = ledger.onRun(call);
        Stream.of(accesses).forEach(run::add);
        return run;
    }

    private Run commit(final int place, final Run run) {
        journal.put(run.number, new Place(1, place));
        return run;
    }

    private Run done(final Run run) {
        ledger.onAnswered(run.call, Outcome.RETURNED);
        return run;
    }

    /** A page whose entries all have the value 1. */
    private static Page page(final String after, final int limit, final String... keys) {
        final SequencedMap<String, Object> found = new LinkedHashMap<>();
        Stream.of(keys).forEach(key -> found.put(key, 1));
        return new Page("", after, limit, found);
    }

    private static List<Long> numbersOf(final Run... runs) {
        return Stream.of(runs).map(run -> run.number).toList();
    }

    private void deliver(final Run... runs) {
        jobs = numbersOf(runs);
        events = jobs;
    }

    private void check() {
        ledger.check(new Ledger.Evidence(journal, jobs, events));
    }

    private void expect(final String check, final Run culprit, final String why) {
        assertThatThrownBy(this::check)
                .isInstanceOf(Violation.class)
                .hasMessageStartingWith(check + ": " + culprit)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldFindWriteSkewInOneCommitOrTwo(final int secondPlace) {
        commit(2, run(new Get("a", 1), new Get("b", 1), new Put("a", 0)));
        final Run second = commit(secondPlace, run(new Get("a", 1), new Get("b", 1), new Put("b", 0)));

        expect("Serialisability", second, "has seen Get[key=a, value=1] in place of 0");
    }

    @Test
    void shouldFindALostUpdate() {
        commit(2, run(new Get("a", 1), new Put("a", 2)));

        expect("Serialisability", commit(3, run(new Get("a", 1), new Put("a", 3))), "in place of 2");
    }

    @Test
    void shouldFindAPhantomOfACount() {
        commit(2, run(new Count("", 2), new Put("c", 1)));

        expect("Serialisability", commit(3, run(new Count("", 2), new Put("d", 1))), "in place of [a, b, c]");
    }

    @Test
    void shouldFindAPhantomBehindAPageThatIsNotFull() {
        commit(2, run(new Put("c", 1)));

        expect("Serialisability", commit(3, run(page("a", 2, "b"), new Put("d", 1))), "in place of {b=1, c=1}");
    }

    @Test
    void shouldFindAPhantomWithinAFullPage() {
        commit(2, run(new Put("aa", 1)));

        expect("Serialisability", commit(3, run(page("", 2, "a", "b"), new Put("d", 1))), "aa=1");
    }

    @Test
    void shouldAcceptNewKeysBeforeAndBehindAFullPage() {
        commit(2, run(new Put("0", 1), new Put("c", 1)));
        commit(3, run(page("a", 1, "b"), new Put("d", 1)));

        check();
    }

    @Test
    void shouldFindAPageOutOfOrder() {
        expect("Serialisability", done(run(page("", 3, "b", "a"))), "fits no moment");
    }

    @Test
    void shouldFindARunThatDoesNotSeeItsOwnRemoval() {
        expect("Serialisability", commit(2, run(new RemovePrefix("a"), new Count("", 2))), "in place of [b]");
    }

    @Test
    void shouldFindAReaderThatMissesAnAnsweredWrite() {
        done(commit(2, run(new Put("a", 2))));

        expect("Serialisability", done(run(new Get("a", 1))), "fits no moment between its call and its answer");
    }

    @Test
    void shouldFindAReaderThatSeesLessThanAnEarlierOne() {
        commit(2, run(new Put("a", 2)));
        done(run(new Get("a", 2)));

        expect("Serialisability", done(run(new Get("a", 1))), "in place of 2");
    }

    @Test
    void shouldFindAReaderThatSeesHalfOfATransaction() {
        commit(2, run(new Put("a", 2), new Put("b", 0)));

        expect("Serialisability", done(run(new Get("a", 2), new Get("b", 1))), "fits no moment");
    }

    @Test
    void shouldFindReadersThatSeeOneRoundInTwoOrders() {
        commit(2, run(new Put("a", 2)));
        commit(2, run(new Put("b", 2)));
        final Run one = run(new Get("a", 2), new Get("b", 1));
        final Run other = run(new Get("a", 1), new Get("b", 2));
        done(one);

        expect("Serialisability", done(other), "fits no moment");
    }

    @Test
    void shouldAcceptARoundInAnotherOrderThanItsCalls() {
        final Call call = ledger.onCalled("node", "call");
        final Run earlier = commit(2, runOf(ledger.onCalled("node", "call"), new Put("a", 2)));
        final Run between = runOf(ledger.onCalled("node", "call"), new Get("a", 2), new Get("b", 1));
        final Run later = commit(2, runOf(call, new Put("b", 2)));
        Stream.of(later, between, earlier).forEach(this::done);

        check();
        assertThat(ledger.sharedCommits()).isOne();
    }

    @Test
    void shouldFindACommitBeforeOneThatWasAnsweredEarlier() {
        final Run answered = done(commit(3, run(new Put("a", 2))));
        commit(2, run(new Put("b", 2)));

        expect("Serialisability", answered, "was answered before a call that is committed earlier");
    }

    @Test
    void shouldHoldAFunctionThatThrewToItsReads() {
        done(commit(2, run(new Put("a", 2))));
        final Run thrown = run(new Get("a", 1), new Put("b", 2));
        ledger.onAnswered(thrown.call, Outcome.THROWN);

        expect("Serialisability", thrown, "in place of 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAcceptAnUnknownOutcomeEitherWayAndLate(final boolean isCommitted) {
        final Run unknown = run(new Put("a", 2));
        ledger.onAnswered(unknown.call, Outcome.OPEN);
        done(run(new Get("a", 1)));
        if (isCommitted) {
            commit(2, unknown);
        }
        done(run(new Get("a", isCommitted ? 2 : 1)));

        check();
    }

    @ParameterizedTest
    @EnumSource(names = {"THROWN", "NOT_DONE"})
    void shouldFindTheCommitOfACallThatHasFailed(final Outcome outcome) {
        final Run failed = commit(2, run(new Put("a", 2)));
        ledger.onAnswered(failed.call, outcome);

        expect("Outcomes", failed, "its caller has heard otherwise");
    }

    @Test
    void shouldFindASecondCommitOfOneCall() {
        final Call call = commit(2, run(new Put("a", 2))).call;

        expect("AtMostOnce", commit(3, runOf(call, new Put("a", 3))), "second commit");
    }

    @Test
    void shouldFindALostTransaction() {
        expect("Survival", done(run(new Put("a", 2))), "confirmed, but lost");
    }

    @Test
    void shouldFindADiscardedRunThatHasSeenTwoMoments() {
        done(commit(2, run(new Put("a", 2), new Put("b", 0))));
        final Run torn = run(new Get("a", 1), new Get("b", 0));
        done(runOf(torn.call, new Get("a", 2), new Get("b", 0)));

        expect("Moments", torn, "fits no moment");
    }

    @Test
    void shouldLetADiscardedRunSeeAnOldMomentAndItsRound() {
        done(commit(2, run(new Put("a", 2))));
        final Run neighbour = run(new RemovePrefix("b"), new Put("c", 1), new Put("d", 1));
        runOf(ledger.onCalled(neighbour.call.process, "call"), page("", 9, "a", "c", "d"), new Count("", 3));

        check();
    }

    @Test
    void shouldFindADiscardedRunThatHasSeenTheRoundOfAnotherProcess() {
        run(new Put("a", 2));

        expect("Moments", run(new Get("a", 2)), "in place of 1");
    }

    private Run transfer(final int place) {
        return commit(place, run(new Get("a", place - 1), new Put("a", place)).onSent());
    }

    @Test
    void shouldFindALostJob() {
        final Run transfer = transfer(2);
        events = numbersOf(transfer);

        expect("Jobs", transfer, "is committed without one");
    }

    @Test
    void shouldFindADoubledEvent() {
        final Run transfer = transfer(2);
        jobs = numbersOf(transfer);
        events = numbersOf(transfer, transfer);

        expect("Events", transfer, "has two");
    }

    @Test
    void shouldFindTheJobOfARunThatIsNotCommitted() {
        final Run discarded = run(new Put("a", 2)).onSent();
        deliver(discarded);

        expect("Jobs", discarded, "has one, but no commit");
    }

    @Test
    void shouldFindEventsOutOfTheOrderOfTheirRound() {
        final Run earlier = transfer(2);
        final Run later = commit(2, run(new Get("a", 2), new Put("a", 3)).onSent());
        deliver(later, earlier);

        expect("CommitOrder", earlier, "cannot follow " + later);
    }

    @Test
    void shouldFindJobsInAnotherOrderThanEvents() {
        final Run earlier = transfer(2);
        final Run later = transfer(3);
        jobs = numbersOf(later, earlier);
        events = numbersOf(earlier, later);

        assertThatThrownBy(this::check).hasMessage("CommitOrder: jobs and events are in different orders");
    }

    @Test
    void shouldFindABackupThatLacksAnAnsweredCommitOrHalfOfARound() {
        final long beforeAll = ledger.now();
        final Run one = commit(2, run(new Put("a", 2)));
        final Run other = done(commit(2, run(new Put("b", 2))));
        done(one);
        check();

        assertThatThrownBy(() -> ledger.restoredTo(beforeAll, Set.of(first.number, one.number)))
                .hasMessageStartingWith("Backups: one lacks " + other);
        assertThatThrownBy(() -> ledger.restoredTo(ledger.now(), Set.of(first.number)))
                .hasMessageStartingWith("Backups: one lacks " + one);
    }

    /** Goes on from a backup that has the first of two transfers, which it returns. */
    private Run restore() {
        final long began = ledger.now();
        final Run kept = transfer(2);
        final Run lost = transfer(3);
        deliver(kept, lost);
        check();
        journal.remove(lost.number);
        ledger = ledger.restoredTo(began, journal.keySet());
        return kept;
    }

    @Test
    void shouldGoOnFromTheMomentOfABackup() {
        final Run kept = restore();
        deliver(kept, done(transfer(3)));

        check();
    }

    @Test
    void shouldFindABackupWithEntriesOfALaterTransaction() {
        deliver(restore());

        expect("Serialisability", done(run(new Get("a", 3))), "in place of 2");
    }

    @Test
    void shouldFindABackupWithTheJobOfALaterTransaction() {
        restore();

        assertThatThrownBy(this::check).hasMessageContainingAll("Jobs: ", "from before the restore has one, but no");
    }
}
