/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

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
        requests.compareAll(effects);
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
