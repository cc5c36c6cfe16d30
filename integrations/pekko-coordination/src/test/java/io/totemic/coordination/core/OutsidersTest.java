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
    private static final Member REACHABLE = new Member(false, false);
    private static final Member UNREACHABLE = new Member(true, false);
    private static final Member ENDED = new Member(true, true);

    private final Outsiders outsiders = new Outsiders("a", LEAVE_AFTER, REMOVE_AFTER, 0);
    private final TreeMap<String, Member> members = new TreeMap<>();
    private final TreeSet<String> onRing = new TreeSet<>(List.of("a", "b", "c"));

    OutsidersTest() {
        onRing.forEach(name -> members.put(name, REACHABLE));
        outsiders.onQuorum(true, 0);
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
        outsiders.onQuorum(false, 100);
        assertThat(due(109)).isEmpty();

        assertThat(due(110)).containsExactly("a");
    }

    @Test
    void shouldBeginToCountAgainWhenTheRingHasChanged() {
        onRing.remove("c");
        assertThat(due(100)).isEmpty();
        outsiders.onQuorum(false, 110);
        outsiders.onQuorum(true, 112);

        assertThat(due(120)).isEmpty();
        assertThat(due(135)).containsExactly("c");
    }

    @Test
    void shouldStayWhileTheFirstRingIsFormed() {
        final Outsiders starting = new Outsiders("a", LEAVE_AFTER, REMOVE_AFTER, 0);
        assertThat(starting.due(members, new TreeSet<>(), 1_000)).isEmpty();

        members.put("b", UNREACHABLE);
        assertThat(starting.due(members, new TreeSet<>(), 1_000)).containsExactly("a");
    }

    private List<String> due(final long now) {
        return outsiders.due(members, onRing, now);
    }

    @Test
    void shouldWaitLongerAfterTheTimeoutsWereRaised() {
        final Outsiders raised = new Outsiders("self", 10, 20, 0);
        raised.onQuorum(true, 0);
        raised.onTimes(50, 100);
        raised.onQuorum(false, 0);

        assertThat(raised.due(new TreeMap<>(), new TreeSet<>(), 49)).isEmpty();
        assertThat(raised.due(new TreeMap<>(), new TreeSet<>(), 50)).containsExactly("self");
    }
}
