/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random transactions on few keys, beside a plain sorted map. */
final class WorkspaceTest {
    private static final GroupMember WRITER = new GroupMember(NodeId.of(1), 1);

    private MapState state = MapState.EMPTY;
    private long index;

    private static Bytes keyOf(final SplittableRandom random, final int lengthMax) {
        final byte[] key = new byte[1 + random.nextInt(lengthMax)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(3) - 1);
        }
        return Bytes.of(key);
    }

    /** Each seed is another function. It returns all that it has read. */
    private static List<Object> run(final long seed, final Workspace workspace) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Object> reads = new ArrayList<>();
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            final EncodedKey key = EncodedKey.exactly(keyOf(random, 3));
            final Bytes prefix = keyOf(random, 2);
            final Span span = new Span(prefix, random.nextBoolean() ? key.bytes() : null, null);
            final int limit = 1 + random.nextInt(3);
            final Bytes value = Bytes.of(new byte[] {(byte) (reads.hashCode() + left)});
            switch (random.nextInt(12)) {
                case 0, 1 -> reads.add(Optional.ofNullable(workspace.find(key)).map(Stored::value));
                case 2, 3 -> reads.add(valuesOf(workspace.first(span, limit)));
                case 4, 5 -> reads.add(workspace.count(prefix));
                case 6 -> workspace.removePrefix(prefix);
                case 7 -> workspace.change(key, EntryCodec.removal(key));
                default -> workspace.change(key, Change.of(key.bytes(), Condition.ANY, Change.Action.PUT, value));
            }
        }
        return reads;
    }

    /** The same draws, with the plainest code. */
    private static List<Object> run(final long seed, final TreeMap<Bytes, Bytes> model) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Object> reads = new ArrayList<>();
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            final Bytes key = keyOf(random, 3);
            final Bytes prefix = keyOf(random, 2);
            final Map<Bytes, Bytes> rest = random.nextBoolean() ? model.tailMap(key, false) : model;
            final int limit = 1 + random.nextInt(3);
            final Bytes value = Bytes.of(new byte[] {(byte) (reads.hashCode() + left)});
            switch (random.nextInt(12)) {
                case 0, 1 -> reads.add(Optional.ofNullable(model.get(key)));
                case 2, 3 ->
                    reads.add(rest.entrySet().stream()
                            .filter(entry -> entry.getKey().startsWith(prefix))
                            .limit(limit)
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
                case 4, 5 ->
                    reads.add((int) model.keySet().stream()
                            .filter(each -> each.startsWith(prefix))
                            .count());
                case 6 -> model.keySet().removeIf(each -> each.startsWith(prefix));
                case 7 -> model.remove(key);
                default -> model.put(key, value);
            }
        }
        return reads;
    }

    private static TreeMap<Bytes, Bytes> valuesOf(final Map<Bytes, Stored> entries) {
        final TreeMap<Bytes, Bytes> values = new TreeMap<>();
        entries.forEach((key, stored) -> values.put(key, stored.value()));
        return values;
    }

    private boolean commit(final Workspace workspace) {
        final EncodedWrites writes = workspace.toWrites();
        final var command = new MapCommand.Write(
                writes.changes(), Long.MAX_VALUE, Hints.NONE, null, Testimony.NONE, writes.extras(), 1);
        final MapState.Outcome outcome = state.write(command, WRITER, new Place(1, ++index));
        state = outcome.state();
        return outcome.result() instanceof MapResult.Written;
    }

    private Excerpt fetch(final Wanted wanted) {
        final Map<Bytes, Optional<Stored>> entries = new HashMap<>();
        wanted.keys()
                .keySet()
                .forEach(key ->
                        entries.put(key, Optional.ofNullable(state.entries().get(key))));
        final Map<Span, Excerpt.Part> parts = new LinkedHashMap<>();
        wanted.pages().stream()
                .sorted(Comparator.comparingInt(Wanted.Page::limit))
                .forEach(page -> {
                    final SortedMap<Bytes, Stored> all = page.span().in(state.entries());
                    parts.put(
                            page.span(),
                            new Excerpt.Part(all.size(), new TreeMap<>(Moment.firstOf(all, page.limit()))));
                });
        return new Excerpt(entries, parts);
    }

    /** Runs the functions of these seeds as one round. */
    private static Workspace round(final long[] seeds, final Moment moment, final List<Object> reads) {
        final Workspace round = new Workspace(moment);
        for (final long seed : seeds) {
            final Workspace own = new Workspace(round);
            reads.add(run(seed, own));
            round.absorb(own);
        }
        return round;
    }

    private Workspace roundOfClient(final long[] seeds, final List<Object> reads) {
        Wanted wanted = Wanted.NONE;
        while (true) {
            try {
                reads.clear();
                return round(seeds, fetch(wanted), reads);
            } catch (final Moment.Unfetched unfetched) {
                assertThat(fetch(wanted).covers(unfetched.wanted)).isFalse();
                wanted = Wanted.ofAll(List.of(wanted, unfetched.wanted));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCommitOnlyWhatARunAtTheMomentOfTheWriteWouldHaveDone(final boolean isOnClient) {
        final SplittableRandom random = new SplittableRandom(1);
        int madeBesideRival = 0;
        int lost = 0;
        for (int i = 0; i < 4_000; i++) {
            final long[] seeds = random.longs(1 + random.nextInt(3)).toArray();
            final List<Object> reads = new ArrayList<>();
            final Workspace round = isOnClient ? roundOfClient(seeds, reads) : round(seeds, Moment.of(state), reads);
            final boolean hasRival = random.nextBoolean();
            if (hasRival) {
                assertThat(commit(round(random.longs(1).toArray(), Moment.of(state), new ArrayList<>())))
                        .isTrue();
            }

            final TreeMap<Bytes, Bytes> model = valuesOf(state.entries());
            if (commit(round)) {
                assertThat(reads)
                        .isEqualTo(Arrays.stream(seeds)
                                .mapToObj(seed -> run(seed, model))
                                .toList());
                madeBesideRival += hasRival ? 1 : 0;
            } else {
                assertThat(hasRival).isTrue();
                lost++;
            }
            assertThat(valuesOf(state.entries())).isEqualTo(model);
        }
        assertThat(List.of(madeBesideRival, lost)).allMatch(count -> count > 200);
    }
}
