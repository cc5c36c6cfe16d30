/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SelectionTest {
    private static final Selection.Traits<Integer> TRAITS = new Selection.Traits<>(
            "%04d"::formatted, "Map-%04d"::formatted, number -> number % 100, number -> number % 2500 == 2400);

    private static Selection.CountedPage<Integer> page(final Map<String, String> query, final String cursor) {
        return Selection.of(query)
                .page(
                        Paging.of(Map.of("limit", "1000", "cursor", cursor)),
                        IntStream.range(0, 5000).boxed(),
                        TRAITS);
    }

    @Test
    void shouldListEachItemOnceWithThoseThatNeedAttentionAndThenTheLargestFirst() {
        final List<Integer> all = new ArrayList<>();
        for (String cursor = ""; cursor != null; ) {
            final Selection.CountedPage<Integer> page = page(Map.of("order", "size", "attentionFirst", "true"), cursor);
            assertThat(page.total()).isEqualTo(5000);
            assertThat(page.needingAttention()).isEqualTo(2);
            all.addAll(page.items());
            cursor = page.next();
        }
        assertThat(all)
                .hasSize(5000)
                .doesNotHaveDuplicates()
                .startsWith(2400, 4900, 99, 199)
                .endsWith(4800);
    }

    @Test
    void shouldSearchInAnyCase() {
        final Selection.CountedPage<Integer> page = page(Map.of("search", "mAP-490"), "");

        assertThat(page.items()).hasSize(10).startsWith(4900, 4901);
        assertThat(page.total()).isEqualTo(10);
    }

    @Test
    void shouldNameTheOrdersThatItKnows() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Selection.of(Map.of("order", "age")))
                .withMessage("order is age, must be name or size");
    }
}
