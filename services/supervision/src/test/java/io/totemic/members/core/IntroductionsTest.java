/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class IntroductionsTest {

    private static final RingId RING = new RingId(NodeId.of(1), 4);
    private static final RingId NEXT_RING = new RingId(NodeId.of(1), 8);
    private static final GroupMember ONE = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember TWO = new GroupMember(NodeId.of(2), 1);

    private final Introductions<String> introductions = new Introductions<>();

    @Test
    void shouldBeCompleteWhenAllMembersHaveIntroducedThemselves() {
        assertThat(introductions.onConfiguration(RING, List.of(ONE, TWO), true)).isTrue();
        assertThat(introductions.complete()).isEmpty();
        introductions.onIntroduction(TWO, "b");
        assertThat(introductions.complete()).isEmpty();
        introductions.onIntroduction(ONE, "a");
        assertThat(introductions.complete()).contains(new TreeMap<>(Map.of(ONE, "a", TWO, "b")));
        introductions.onIntroduction(ONE, "c");
        assertThat(introductions.complete().orElseThrow()).containsEntry(ONE, "c");
    }

    /** Who joins has not heard what the others have said before. */
    @Test
    void shouldBeginAnewWhenSomebodyJoinsOrTheRingChanges() {
        introductions.onConfiguration(RING, List.of(ONE), true);
        introductions.onIntroduction(ONE, "a");

        assertThat(introductions.onConfiguration(RING, List.of(ONE, TWO), true)).isTrue();
        introductions.onIntroduction(TWO, "b");
        assertThat(introductions.complete()).isEmpty();
        introductions.onIntroduction(ONE, "a");
        assertThat(introductions.complete()).isPresent();

        assertThat(introductions.onConfiguration(NEXT_RING, List.of(ONE), false))
                .isTrue();
        assertThat(introductions.complete()).isEmpty();
    }

    @Test
    void shouldStayCompleteWhenAMemberLeaves() {
        introductions.onConfiguration(RING, List.of(ONE, TWO), true);
        introductions.onIntroduction(ONE, "a");
        introductions.onIntroduction(TWO, "b");

        assertThat(introductions.onConfiguration(RING, List.of(TWO), false)).isFalse();
        assertThat(introductions.complete().orElseThrow()).containsOnlyKeys(TWO);
    }
}
