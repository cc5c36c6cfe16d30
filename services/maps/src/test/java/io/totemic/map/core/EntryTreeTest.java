/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tree beside a {@link TreeMap}, while both grow to three levels and shrink to nothing. */
final class EntryTreeTest {

    private static final int KEYS = 4_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldBehaveLikeASortedMapAndLeaveEarlierTreesAlone(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final TreeMap<Bytes, Stored> model = new TreeMap<>();
        final List<Runnable> checks = new ArrayList<>();
        EntryTree tree = EntryTree.EMPTY;
        for (int step = 0; step < 2 * KEYS || !model.isEmpty(); step++) {
            final boolean isGrowing = step < 2 * KEYS;
            final Bytes drawn = key(random);
            final Bytes key = isGrowing ? drawn : Objects.requireNonNullElse(model.ceilingKey(drawn), model.firstKey());
            final Stored value = random.nextInt(5) < (isGrowing ? 4 : 1)
                    ? new Stored(key, new Place(1, step), Stored.NEVER, null)
                    : null;

            final EntryTree.Slot slot = tree.slotOf(key);
            assertThat(slot.value()).isEqualTo(value == null ? model.remove(key) : model.put(key, value));
            tree = tree.with(slot, value);

            if (step % 500 == 0) {
                final EntryTree then = tree;
                final TreeMap<Bytes, Stored> expected = new TreeMap<>(model);
                checks.add(() -> {
                    assertSame(then, expected, random);
                    assertSame(then.tailMap(key), expected.tailMap(key), random);
                    assertSame(then.headMap(key), expected.headMap(key), random);
                });
                tree = random.nextInt(4) == 0 ? EntryTree.of(model) : tree;
            }
        }

        assertThat(tree).isEmpty();
        checks.forEach(Runnable::run);
    }

    private static void assertSame(
            final SortedMap<Bytes, Stored> tree, final SortedMap<Bytes, Stored> model, final SplittableRandom random) {
        assertThat(tree.entrySet().stream().toList()).isEqualTo(List.copyOf(model.entrySet()));
        for (int i = 0; i < 20; i++) {
            final Bytes key = key(random);
            assertThat(tree.get(key)).isEqualTo(model.get(key));
        }
        if (!model.isEmpty()) {
            assertThat(List.of(tree.firstKey(), tree.lastKey())).containsExactly(model.firstKey(), model.lastKey());
        }
    }

    /** Of several lengths, and with bytes above 127. */
    private static Bytes key(final SplittableRandom random) {
        return Bytes.of(BigInteger.valueOf(random.nextInt(KEYS) - 200L).toByteArray());
    }
}
