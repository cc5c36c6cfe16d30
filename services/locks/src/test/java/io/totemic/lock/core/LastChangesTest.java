/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import org.junit.jupiter.api.Test;

final class LastChangesTest {

    @Test
    void shouldNameTheKeysThatWereChangedSince() {
        final LastChanges keys = LastChanges.none(at(1))
                .with(of("a"), at(2))
                .with(of("b"), at(3))
                .with(of("c"), at(4));

        assertThat(keys.since(at(2))).containsExactlyInAnyOrder(of("b"), of("c"));
        assertThat(keys.since(at(4))).isEmpty();
        assertThat(keys.since(at(0))).as("older changes are unknown").isNull();
    }

    @Test
    void shouldRememberOnlyTheLastChanges() {
        LastChanges keys = LastChanges.none(at(0));
        final int changes = 10 * LastChanges.NEWER_MAX;
        for (int i = 1; i <= changes; i++) {
            keys = keys.with(of("key " + i), at(i));
        }

        assertThat(keys.since(at(changes - LastChanges.NEWER_MAX))).hasSize(LastChanges.NEWER_MAX);
        assertThat(keys.since(at(changes - 3 * LastChanges.NEWER_MAX))).isNull();
    }

    @Test
    void shouldKnowNothingOfWhatWasReceived() {
        assertThat(LastChanges.UNKNOWN.since(at(9))).isNull();
        assertThat(LastChanges.UNKNOWN.with(of("a"), at(9)).since(at(8))).isNull();
        assertThat(LastChanges.UNKNOWN
                        .with(of("a"), at(9))
                        .with(of("b"), at(10))
                        .since(at(9)))
                .containsExactly(of("b"));
    }

    private static LastChanges.Touched of(final String key) {
        return new LastChanges.Touched(key, new Owner(new GroupMember(NodeId.of(1), 1), 1), false, null);
    }

    private static Place at(final long index) {
        return new Place(1, index);
    }
}
