/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PagingTest {

    @Test
    void shouldListEachItemOnceWithShortCursors() {
        final String large = "\uD83D\uDE00a".repeat(500);
        final TreeSet<String> items = new TreeSet<>(List.of("", "a", "a\0", "b", large + 1, large + 2, large + 3));
        final List<String> seen = new ArrayList<>();
        String cursor = "";
        while (cursor != null && seen.size() <= items.size()) {
            assertThat(cursor).hasSizeLessThan(1_100);
            final Paging.PageView<String> page = Paging.of(Map.of("limit", "1", "cursor", cursor))
                    .page(from -> items.tailSet(from).stream(), item -> item, item -> item);
            seen.addAll(page.items());
            cursor = page.next();
        }
        assertThat(seen).containsExactlyElementsOf(items);
    }

    @ParameterizedTest
    @CsvSource({"limit,0", "limit,1001", "limit,99999999999", "cursor,!", "cursor,AA", "cursor,________"})
    void shouldRefuseWrongParameters(final String name, final String value) {
        assertThatThrownBy(() -> Paging.of(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(name);
    }
}
