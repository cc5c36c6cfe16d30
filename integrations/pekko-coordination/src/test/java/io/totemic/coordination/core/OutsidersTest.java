/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.coordination.core.Outsiders.Member;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class OutsidersTest {

    private static final long LEAVE_AFTER = 10;
    private static final long REMOVE_AFTER = 15;
    private static final Member REACHABLE = new Member(false, false, false);
    private static final Member UNREACHABLE = new Member(true, false, false);
    private static final Member LEAVING = new Member(false, false, true);
    private static final long JOIN_WITHIN = 2_000;
    private static final Member ENDED = new Member(true, true, false);

    private final Outsiders outsiders = new Outsiders("a", LEAVE_AFTER, REMOVE_AFTER, JOIN_WITHIN, 0);
    private final TreeMap<String, Member> members = new TreeMap<>();
    private final TreeSet<String> onRing = new TreeSet<>(List.of("a", "b", "c"));

    OutsidersTest() {
        onRing.forEach(name -> members.put(name, REACHABLE));
        outsiders.onQuorum(true, 2, 0);
        assertThat(due(0)).isEmpty();
    }

    /** One node that reports others must not cost anybody their membership. */
    @Test
    void shouldKeepWhoeverIsOnTheRingWhateverPekkoThinks() {
        members.put("b", UNREACHABLE);
        members.put("c", UNREACHABLE);

        assertThat(due(1_000)).isEmpty();
    }

    @Test
    void shouldRemoveExactlyThoseWhoRemainOutside() {
        onRing.remove("c");
        assertThat(due(100)).isEmpty();
        onRing.remove("b");
        assertThat(due(105)).isEmpty();
        onRing.add("b");
        assertThat(due(114)).isEmpty();

        assertThat(due(115)).containsExactly("c");
    }

    @Test
    void shouldNotWaitForAProcessThatHasEnded() {
        onRing.remove("c");
        members.put("c", ENDED);

        assertThat(due(100)).containsExactly("c");
    }

    @Test
    void shouldRemoveAMemberThatNeverReachesTheRing() {
        members.put("d", REACHABLE);
        assertThat(due(100)).isEmpty();
        assertThat(due(99 + JOIN_WITHIN)).isEmpty();

        assertThat(due(100 + JOIN_WITHIN)).containsExactly("d");
    }

    @Test
    void shouldLeaveIfTheMembersAreEnoughForQuorumButNeverFormItsRing() {
        final Outsiders first = new Outsiders("a", LEAVE_AFTER, REMOVE_AFTER, JOIN_WITHIN, 0);
        final TreeSet<String> alone = new TreeSet<>(List.of("a"));
        first.onQuorum(false, 2, 0);
        assertThat(first.due(members.headMap("b"), alone, 0)).isEmpty();
        assertThat(first.due(members.headMap("b"), alone, 10_000)).isEmpty();
        assertThat(first.due(members, alone, 20_000)).isEmpty();

        assertThat(first.due(members, alone, 20_000 + JOIN_WITHIN)).containsExactly("a");
    }

    @Test
    void shouldWaitForAMemberThatLeavesInOrderAsLongAsItIsReached() {
        onRing.remove("c");
        members.put("c", LEAVING);
        assertThat(due(100)).isEmpty();
        assertThat(due(10_000)).isEmpty();

        members.put("c", new Member(true, false, true));
        assertThat(due(10_001)).isEmpty();
        assertThat(due(10_001 + REMOVE_AFTER)).containsExactly("c");
    }

    @Test
    void shouldFinishItsOwnHandOverWithoutQuorumUnlessItMayBeCutOff() {
        members.put("a", LEAVING);
        outsiders.onQuorum(false, 2, 100);
        assertThat(due(10_000)).isEmpty();

        members.put("b", UNREACHABLE);
        assertThat(due(10_001)).containsExactly("a");
    }

    @Test
    void shouldLetANodeIntoTheRingBeforeItJudgesIt() {
        members.put("d", REACHABLE);
        assertThat(due(100)).isEmpty();
        assertThat(due(1_000)).isEmpty();

        members.put("d", UNREACHABLE);
        assertThat(due(1_001)).isEmpty();
        assertThat(due(1_016)).containsExactly("d");
    }

    /** This node leaves before the others remove it. */
    @Test
    void shouldLeaveWithoutQuorum() {
        onRing.remove("c");
        outsiders.onQuorum(false, 2, 100);
        assertThat(due(109)).isEmpty();

        assertThat(due(110)).containsExactly("a");
    }

    @Test
    void shouldBeginToCountAgainWhenTheRingHasChanged() {
        onRing.remove("c");
        assertThat(due(100)).isEmpty();
        outsiders.onQuorum(false, 2, 110);
        outsiders.onQuorum(true, 2, 112);

        assertThat(due(120)).isEmpty();
        assertThat(due(135)).containsExactly("c");
    }

    @Test
    void shouldStayWhileTheFirstRingIsFormed() {
        final Outsiders starting = new Outsiders("a", LEAVE_AFTER, REMOVE_AFTER, JOIN_WITHIN, 0);
        assertThat(starting.due(members, new TreeSet<>(), 1_000)).isEmpty();

        members.put("b", UNREACHABLE);
        assertThat(starting.due(members, new TreeSet<>(), 1_000)).containsExactly("a");
    }

    private List<String> due(final long now) {
        return outsiders.due(members, onRing, now);
    }

    @Test
    void shouldWaitLongerAfterTheTimeoutsWereRaised() {
        final Outsiders raised = new Outsiders("self", 10, 20, JOIN_WITHIN, 0);
        raised.onQuorum(true, 2, 0);
        raised.onTimes(50, 100);
        raised.onQuorum(false, 2, 0);

        assertThat(raised.due(new TreeMap<>(), new TreeSet<>(), 49)).isEmpty();
        assertThat(raised.due(new TreeMap<>(), new TreeSet<>(), 50)).containsExactly("self");
    }
}
