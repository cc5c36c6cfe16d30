/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Pace;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A node writes entries with a TTL and proposes ticks, and each command takes a random time. */
final class PaceTest {
    private static final long MILLI = 1_000_000;
    private static final int TTL_S = 300;
    private static final GroupMember WRITER = new GroupMember(NodeId.of(1), 1);

    private record Arrival(long atMs, MapCommand command) {}

    /** What happens beside the ticks of this node. */
    private enum Beside {
        NOTHING,
        RESTARTS,
        INTERRUPTIONS,
        TICKS_OF_OTHERS,
        WRITES_WITHOUT_SPARE_TICKS
    }

    @Test
    void shouldEndEntriesLessThanTwoSecondsLateWhateverTheirLength() {
        for (int seed = 0; seed < 3; seed++) {
            assertThat(run(seed, Beside.NOTHING).getMax()).isLessThan(2_000);
            assertThat(run(seed, Beside.TICKS_OF_OTHERS).getMax()).isLessThan(2_000);
        }
    }

    @Test
    void shouldEndNothingEarlyBesideOtherNodesAndRestarts() {
        for (final Beside beside : Beside.values()) {
            assertThat(run(7, beside).getMin()).as("%s", beside).isNotNegative();
        }
    }

    @Test
    void shouldTakeALongStandstillForAnInterruption() {
        final MapState state =
                MapState.EMPTY.write(put(0, 60, 0), WRITER, Place.NONE).state();
        final Pace pace = new Pace(state, 0);
        final long laterNs = 600 * Pace.PERIOD_NS;

        MapState next = state;
        while (pace.untilDueNs(laterNs) <= 0) {
            next = next.tick(new MapCommand.Tick(pace.next()), Place.NONE).state();
            pace.onState(next, laterNs);
        }

        assertThat(next.tick()).isEqualTo(3);
    }

    @Test
    void shouldGoOnWithTheSecondThatAnInterruptionHasCut() {
        final MapState state =
                MapState.EMPTY.write(put(0, 60, 0), WRITER, Place.NONE).state();

        final Pace pace = new Pace(state, 0).resumed(state, 700 * MILLI, 5_000 * MILLI);

        assertThat(pace.untilDueNs(5_000 * MILLI)).isEqualTo(300 * MILLI);
    }

    @Test
    void shouldWaitAWholeSecondAfterAStall() {
        final MapState state =
                MapState.EMPTY.write(put(0, 60, 0), WRITER, Place.NONE).state();

        final Pace pace = new Pace(state, 0).resumed(state, 3_000 * MILLI, 5_000 * MILLI);

        assertThat(pace.untilDueNs(5_000 * MILLI)).isEqualTo(Pace.PERIOD_NS);
    }

    private static MapCommand.Write put(final long key, final int seconds, final int spare) {
        final Bytes bytes =
                Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(key).array());
        return new MapCommand.Write(
                List.of(new Change(bytes, Condition.ANY, Change.Action.PUT, bytes, seconds + spare, false)),
                Long.MAX_VALUE,
                new Hints(false, false, spare, null),
                null,
                Testimony.NONE);
    }

    /** How late all entries have ended, counted from when they were written. Commands arrive in their order. */
    private static LongSummaryStatistics run(final long seed, final Beside beside) {
        final SplittableRandom random = new SplittableRandom(seed);
        final ArrayDeque<Arrival> ring = new ArrayDeque<>();
        final Map<Bytes, Long> dueMs = new HashMap<>();
        final LongSummaryStatistics late = new LongSummaryStatistics();
        MapState state = MapState.EMPTY;
        Pace pace = new Pace(state, 0);
        long proposed = 0;
        long otherDueMs = 1_000;
        for (long nowMs = 0; nowMs < 1_500L * TTL_S; nowMs += 5) {
            final long arrivesMs = nowMs + 20 + random.nextInt(150);
            if (proposed != pace.next() && pace.untilDueNs(nowMs * MILLI) <= 0) {
                proposed = pace.next();
                ring.add(new Arrival(arrivesMs, new MapCommand.Tick(proposed)));
            }
            if (beside == Beside.TICKS_OF_OTHERS && nowMs == otherDueMs) {
                ring.add(new Arrival(nowMs, new MapCommand.Tick(state.tick() + 1)));
            }
            if (random.nextInt(8) == 0) {
                final int spare = beside == Beside.WRITES_WITHOUT_SPARE_TICKS
                        ? 0
                        : pace.spareTicks(nowMs * MILLI, proposed == pace.next() ? 1 : 0);
                ring.add(new Arrival(arrivesMs, put(nowMs, nowMs < 5_000 ? TTL_S : 1 + random.nextInt(3), spare)));
            }
            if (beside == Beside.RESTARTS && random.nextInt(4_000) == 0) {
                state = MapState.of(state.entries(), state.tick());
                pace = new Pace(state, nowMs * MILLI);
            }
            if (beside == Beside.INTERRUPTIONS && random.nextInt(100) == 0) {
                pace = pace.resumed(state, nowMs * MILLI, nowMs * MILLI);
            }
            while (!ring.isEmpty() && ring.peek().atMs <= nowMs) {
                final MapCommand command = ring.remove().command;
                final MapState before = state;
                if (command instanceof MapCommand.Write write) {
                    final Change change = write.changes().get(0);
                    dueMs.put(
                            change.key(),
                            nowMs + 1_000 * (change.ticks() - write.hints().spareTicks()));
                    state = state.write(write, WRITER, new Place(1, nowMs)).state();
                } else {
                    state = state.tick((MapCommand.Tick) command, Place.NONE).state();
                    otherDueMs = state.tick() == before.tick() ? otherDueMs : nowMs + 1_000;
                    for (final Bytes key : state.changedSince(before).orElseThrow()) {
                        late.accept(nowMs - dueMs.remove(key));
                    }
                }
                pace.onState(state, nowMs * MILLI);
            }
        }
        final long endMs = 1_500L * TTL_S;
        assertThat(dueMs.values()).as("when the entries that are left are due").allMatch(ms -> ms > endMs - 10_000);
        return late;
    }
}
