/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.totemic.lock.core.TableEffect.AskAcquire;
import io.totemic.lock.core.TableEffect.AskRelease;
import io.totemic.lock.core.TableEffect.AskSettle;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableEffect.Tell;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class TableRequestsTest {

    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember OTHER = new GroupMember(NodeId.of(2), 1);
    private static final boolean ALONE = false;
    private static final boolean PATIENT = true;

    private final TableRequests requests = new TableRequests();
    private final Effects<TableEffect> effects = new Effects<>();
    private long index;
    private TableState table =
            TableState.EMPTY.retain(new TreeSet<>(List.of(SELF, OTHER)), next()).settle(now(), next());

    @Test
    void shouldTellAGrantOnlyWhenTheTableHasIt() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        assertThat(effects()).containsExactly(new AskAcquire(number, "a", ALONE, PATIENT));
        requests.onAnswered(number, Outcome.QUEUED, effects);
        assertThat(effects()).isEmpty();

        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        assertThat(effects()).containsExactly(new Tell(number, Notice.GRANTED, now()));
    }

    /** The answer and the new state take different ways, and may arrive in any order. */
    @Test
    void shouldReleaseARequestThatArrivesAfterItWasWithdrawn() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        requests.onRelease(number, effects);
        requests.onAnswered(number, Outcome.QUEUED, effects);
        assertThat(effects()).contains(new Tell(number, Notice.RELEASED, null));

        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        assertThat(effects()).containsExactly(new AskRelease(number, "a"));
    }

    @Test
    void shouldAnswerOnceWhenPatienceEnds() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        effects();
        requests.onPatienceOver(number, effects);
        assertThat(effects()).containsExactly(new Tell(number, Notice.SUSPENDED_TABLE, null));

        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        requests.onAnswered(number, Outcome.QUEUED, effects);
        assertThat(effects()).containsExactly(new AskRelease(number, "a"));
        table = table.release("a", new Owner(SELF, number), next()).state();
        show();
        requests.onAnswered(number, Outcome.GONE, effects);
        assertThat(effects()).isEmpty();
    }

    @Test
    void shouldSettleBeforeItTellsAGrantOfALostLock() {
        table = table.acquire("a", new Owner(OTHER, 1), ALONE, true, next()).state();
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next())
                .state()
                .retain(new TreeSet<>(List.of(SELF)), next());
        requests.onAnswered(number, Outcome.QUEUED, effects);
        effects();
        show();
        assertThat(effects()).isEmpty();

        requests.onSettled(effects);
        final Place until = now();
        assertThat(effects()).containsExactly(new AskSettle(until));
        table = table.settle(until, next());
        show();
        assertThat(effects()).containsExactly(new Tell(number, Notice.GRANTED, until));
    }

    /** The second copy waits on a paused node, and is applied with the table that the node receives on its return. */
    @Test
    void shouldNotContinueALostGrantBecauseItsRequestArrivesAgain() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        requests.onAnswered(number, Outcome.QUEUED, effects);
        requests.compareAll(effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        requests.onSuspended(effects);
        effects();

        table = table.retain(new TreeSet<>(List.of(OTHER)), next()).settle(now(), next());
        table = table.acquire("a", new Owner(OTHER, 1), ALONE, true, next()).state();
        table = table.retain(new TreeSet<>(List.of(SELF)), next());
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        requests.onAnswered(number, Outcome.QUEUED, effects);
        show();

        assertThat(effects()).containsExactly(new Tell(number, Notice.LOST, null), new AskRelease(number, "a"));
    }

    @Test
    void shouldAskAgainIfTheRemovalOfARequestOvertakesItsAnswer() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        requests.onSuspended(effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        table = table.retain(new TreeSet<>(List.of(OTHER)), next());
        show();
        effects();

        requests.onAnswered(number, Outcome.QUEUED, effects);
        assertThat(effects()).containsExactly(new TableEffect.CompareLater());
        requests.comparePostponed(effects);
        assertThat(effects()).containsExactly(new AskAcquire(number, "a", ALONE, PATIENT));
    }

    @Test
    void shouldRepeatAReleaseWhoseOutcomeIsUnknown() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        requests.onAnswered(number, Outcome.QUEUED, effects);
        requests.onRelease(number, effects);
        requests.onAgreeing();
        effects();

        requests.onAnswered(number, null, effects);
        show();
        assertThat(effects()).containsExactly(new TableEffect.CompareLater(), new AskRelease(number, "a"));
        table = table.release("a", new Owner(SELF, number), next()).state();
        show();
        requests.onAnswered(number, Outcome.GONE, effects);
        assertThat(effects()).containsExactly(new Tell(number, Notice.RELEASED, null));
    }

    @Test
    void shouldReleaseOnceIfTheAnswerComesBeforeTheState() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        requests.onAnswered(number, Outcome.QUEUED, effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();
        effects();

        requests.onRelease(number, effects);
        requests.onAnswered(number, Outcome.GONE, effects);
        table = table.release("a", new Owner(SELF, number), next()).state();
        show();
        assertThat(effects()).containsExactly(new AskRelease(number, "a"), new Tell(number, Notice.RELEASED, null));
    }

    @Test
    void shouldGrantAFreeLockWhoseTimeoutEndsBeforeTheAnswer() {
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        effects();

        requests.onTimeout(number, effects);
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();

        assertThat(effects()).containsExactly(new Tell(number, Notice.GRANTED, now()));
    }

    @Test
    void shouldRefuseATakenLockWithTheAnswerIfTheTimeoutIsOver() {
        table = table.acquire("a", new Owner(OTHER, 1), ALONE, true, next()).state();
        show();
        final long number = requests.onAcquire("a", ALONE, PATIENT, effects);
        requests.onTimeout(number, effects);
        requests.onAnswered(number, Outcome.QUEUED, effects);
        effects();

        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        show();

        assertThat(effects()).containsExactly(new Tell(number, Notice.BUSY, null), new AskRelease(number, "a"));
    }

    @Test
    void shouldRepeatALimitedNumberOfRefusedRequestsAfterEachPause() {
        show();
        for (int i = 0; i < 1_500; i++) {
            requests.onAnswered(requests.onAcquire("a", ALONE, PATIENT, effects), null, effects);
        }
        effects();

        requests.comparePostponed(effects);
        assertThat(effects())
                .hasSize(1_001)
                .endsWith(new AskAcquire(1_000, "a", ALONE, PATIENT), new TableEffect.CompareLater());
        requests.onAnswered(1, null, effects);
        effects();
        requests.comparePostponed(effects);

        assertThat(effects())
                .hasSize(501)
                .startsWith(new AskAcquire(1_001, "a", ALONE, PATIENT))
                .endsWith(new AskAcquire(1, "a", ALONE, PATIENT));
    }

    @Test
    void shouldHoldARequestBackThatMeetsANewLifeOfTheTable() {
        show();
        final long number = requests.onAcquire("a", ALONE, !PATIENT, effects);
        final Place begun = new Place(2, 1);
        table = table.retain(new TreeSet<>(List.of(SELF)), begun);
        requests.onState(table, begun, SELF, effects);
        effects();

        requests.onAnswered(number, Outcome.STARTING, effects);
        requests.comparePostponed(effects);
        assertThat(effects()).containsExactly(new TableEffect.CompareLater());
        requests.onState(table.settle(begun, new Place(2, 2)), new Place(2, 2), SELF, effects);

        assertThat(requests.onAnswerDue(number, effects))
                .as("the answer is on its way")
                .isTrue();
        assertThat(effects()).containsExactly(new AskAcquire(number, "a", ALONE, !PATIENT));
    }

    @Test
    void shouldGrantADowngradeWithANewToken() {
        final long number = granted("a");
        final Place token = now();

        requests.onDowngrade(number, effects);
        assertThat(effects()).containsExactly(new TableEffect.AskDowngrade(number, "a", token));

        table = table.downgrade("a", new Owner(SELF, number), token, next()).state();
        show();
        requests.onAnswered(number, Outcome.QUEUED, effects);
        assertThat(effects()).containsExactly(new Tell(number, Notice.GRANTED, now()));
    }

    /** A late copy of the request holds the lock again, but another node may have written in between. */
    @Test
    void shouldNotReviveALostLockByADowngrade() {
        final long number = granted("a");
        final Place token = now();
        requests.onDowngrade(number, effects);
        requests.onSuspended(effects);
        effects();

        table = table.retain(new TreeSet<>(List.of(OTHER)), next()).settle(now(), next());
        table = table.acquire("a", new Owner(SELF, number), ALONE, true, next()).state();
        table = table.downgrade("a", new Owner(SELF, number), token, next()).state();
        show();

        assertThat(effects()).containsExactly(new Tell(number, Notice.LOST, null));
    }

    @Test
    void shouldAllocateAboutAsMuchForAGrantAmongManyWaiters() {
        final long amongFew = bytesOfGrantsAmong("few", 100);

        assertThat(bytesOfGrantsAmong("many", 10_000)).isLessThan(2 * amongFew);
    }

    /** The holder releases, and a new request takes the last place, 200 times. */
    private long bytesOfGrantsAmong(final String key, final int waiters) {
        final long first = granted(key);
        for (int i = 0; i < waiters; i++) {
            enqueue(key);
        }
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (long holder = first; holder < first + 200; holder++) {
            requests.onRelease(holder, effects);
            table = table.release(key, new Owner(SELF, holder), next()).state();
            show();
            requests.onAnswered(holder, Outcome.GONE, effects);
            if (!effects().contains(new Tell(holder + 1, Notice.GRANTED, now()))) {
                throw new AssertionError("request " + (holder + 1) + " was not granted");
            }
            enqueue(key);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private long granted(final String key) {
        show();
        return enqueue(key);
    }

    private long enqueue(final String key) {
        final long number = requests.onAcquire(key, ALONE, PATIENT, effects);
        table = table.acquire(key, new Owner(SELF, number), ALONE, true, next()).state();
        show();
        requests.onAnswered(number, Outcome.QUEUED, effects);
        effects();
        return number;
    }

    private void show() {
        requests.onState(table, now(), SELF, effects);
    }

    private List<TableEffect> effects() {
        final List<TableEffect> all = new ArrayList<>();
        effects.drainTo(all::add);
        return all;
    }

    private Place next() {
        return new Place(1, ++index);
    }

    private Place now() {
        return new Place(1, index);
    }
}
