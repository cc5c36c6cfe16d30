/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.replicated.core.NewLife;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CatchUpTest {

    private final HandMadeGroup group = new HandMadeGroup(
            new ReplicaSettings(0, 64, 1000, 1000, NewLife.WHEN_TOLD, false, false, false, false, false));

    @BeforeEach
    void begin() {
        agree(1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldSendOnlyWhatWasMissed(final Level level) {
        group.level = level;
        write("a", 1, 2, 3);
        missOnThird("bc");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("3 entries");
        assertAllServe("[]a[12]bc[123]");
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldLetEachMemberSkipWhatItHas(final Level level) {
        group.level = level;
        write("a", 1, 2);
        write("b", 1);
        agree(1, 2, 3);

        assertThat(group.on(2).received).containsExactly("1 entries");
        assertThat(group.on(3).received).containsExactly("2 entries");
        assertAllServe("[]ab[123]");
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldTakeBackWhatAWriterAppliedWhenItWasCutOff(final Level level) {
        group.level = level;
        group.on(3).execute("x");
        group.transitional(3);
        group.deliver(3, 3);
        assertThat(group.on(3).state).isEqualTo("[]x");
        write("a", 1, 2);
        missOnThird("b");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("3 after a step back");
        assertAllServe("[]a[12]b[123]");
    }

    @Test
    void shouldApplyNothingBeyondAGapAndSoNotOutgrowAWriteThatItMissed() {
        write("a", 1, 2);
        group.on(3).execute("x");
        group.on(3).execute("y");
        group.transitional(3);
        group.gap(3);
        group.deliver(3, 3);
        group.deliver(3, 3);
        assertThat(group.on(3).answers).containsExactly("1 UNKNOWN", "2 UNKNOWN");

        agree(1, 2, 3);

        assertAllServe("[]a[123]");
    }

    @Test
    void shouldSendASnapshotForTheSameIndexOfAnotherHistory() {
        group.on(3).execute("x");
        group.deliver(3, 3);
        write("a", 1, 2);
        missOnThird("b");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[]a[12]b[123]");
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldSendASnapshotBeyondTheTail(final Level level) {
        group.level = level;
        missOnThird("a".repeat(30));
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[][12]" + "a".repeat(30) + "[123]");
    }

    @ParameterizedTest
    @CsvSource({"V0_6, snapshot", "V0_7, 1 entries"})
    void shouldSendEachMemberWhatItAloneNeeds(final Level level, final String ofSecond) {
        group.level = level;
        write("a", 1);
        group.restart(3);

        agree(1, 2, 3);

        assertThat(group.on(2).received).containsExactly(ofSecond);
        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[]a[12]");
    }

    @Test
    void shouldBeInForceAsSoonAsAMajorityHasTheState() {
        write("a", 1);
        group.restart(3);
        group.on(3).allowedBytes = 0;

        agree(1, 2, 3);
        write("b", 1, 2, 3);

        assertThat(group.on(1).answers).endsWith("2 done []a[12]b");
        assertThat(group.on(3).core.phase()).isEqualTo(Phase.BEHIND);
        release(3);
        assertAllServe("[]a[12]b");
    }

    @Test
    void shouldNotBeInForceWhileOnlyItsSourceHasTheState() {
        write("a", 1);
        group.on(2).allowedBytes = 0;
        group.on(3).allowedBytes = 0;

        agree(1, 2, 3);

        assertThat(group.on(1).core.phase()).isEqualTo(Phase.SHARING);
    }

    @Test
    void shouldFetchNoByteOfASnapshotTwiceAlthoughRingsChange() {
        final String large = beginLongTransfer();

        for (final String command : List.of("a", "b", "c")) {
            write(command, 1, 2, 3);
            group.on(3).allowedBytes = 200;
            agree(1, 2, 3);
        }
        release(3);

        assertThat(group.on(3).received).containsExactly("snapshot and 6");
        assertThat(group.on(3).fetchedBytes).isBetween(large.length(), large.length() + 600);
        assertAllServe("[]" + large + "[12]a[12]b[12]c[12]");
        assertThat(group.on(1).offers).isEmpty();
    }

    @Test
    void shouldGoOnWithASnapshotAfterItsOwnAbsence() {
        final String large = beginLongTransfer();
        missOnThird("a");

        agree(1, 2, 3);
        release(3);

        assertThat(group.on(3).received).containsExactly("snapshot and 3");
        assertAllServe("[]" + large + "[12][12]a[12]");
    }

    @Test
    void shouldBeginAgainWithAnotherSourceIfTheFirstIsGone() {
        final String large = beginLongTransfer();

        agree(2, 3);
        group.on(3).allowedBytes = Integer.MAX_VALUE;
        group.deliverAll(2, 3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertThat(group.on(3).state).isEqualTo("[]" + large + "[12][2]");
    }

    @Test
    void shouldBeginAgainIfMoreWasWrittenMeanwhileThanTheTailHolds() {
        final String large = beginLongTransfer();
        missOnThird("a".repeat(30));

        agree(1, 2, 3);
        release(3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[]" + large + "[12][12]" + "a".repeat(30) + "[12]");
    }

    @Test
    void shouldKeepABoundedNumberOfTransfersWhileOneStalls() {
        beginLongTransfer();
        final Transfer stalled = group.on(3).fetching.keySet().iterator().next();
        group.on(1).isSlow = true;
        group.on(3).allowedBytes = Integer.MAX_VALUE;

        for (int ring = 0; ring < 2 * Chain.LINKS_MAX; ring++) {
            agree(1, 2, 3);
        }
        hurry(1);

        assertThat(group.on(3).fetching).doesNotContainKey(stalled);
        assertAllServe(group.on(1).state);
    }

    /** Node 3 has the first 100 bytes of a snapshot. Returns the command that has made the state large. */
    private String beginLongTransfer() {
        final String large = "x".repeat(900);
        write(large, 1, 2, 3);
        group.restart(3);
        group.on(3).allowedBytes = 100;
        agree(1, 2, 3);
        return large;
    }

    private void release(final int node) {
        group.on(node).allowedBytes = Integer.MAX_VALUE;
        group.deliverAll(1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldAskForASnapshotIfAMissedCommandFails(final Level level) {
        group.level = level;
        group.on(3).failsToReplay = true;
        missOnThird("a");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("failure", "snapshot");
        assertAllServe("[][12]a[123][123]");
    }

    @ParameterizedTest
    @EnumSource(Level.class)
    void shouldEndIfAMissedCommandFailsAndTheOthersRelyOnIt(final Level level) {
        group.level = level;
        group.on(3).failsToReplay = true;
        missOnThird("a");
        agree(1, 3);

        assertThat(group.on(3).received).containsExactly("fatal failure");
    }

    @Test
    void shouldNotSendAChunkThatWasEncodedForAnEarlierRound() {
        group.level = Level.V0_6;
        group.on(1).isSlow = true;
        group.restart(3);
        agree(1, 2, 3);
        write("a", 1, 2, 3);
        agree(1, 2, 3);

        hurry(1);

        assertAllServe("[][12]a[12]");
    }

    @Test
    void shouldAgreeButNotServeWhileItDecodes() {
        group.restart(3);
        group.on(3).isSlow = true;
        agree(1, 2, 3);
        agree(1, 2, 3);
        write("a", 1, 2, 3);
        assertThat(group.on(3).core.standing()).isEqualTo(Standing.CATCHING_UP);

        hurry(3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[][12][123]a");
    }

    @Test
    void shouldKeepATailAsLongAsTheStateWithinItsBounds() {
        assertThat(keptBytes(0)).isBetween(900_000, 1 << 20);
        assertThat(keptBytes(4_000_000)).isBetween(3_800_000, 4_000_000);
        assertThat(keptBytes(1 << 30)).isBetween(16_000_000, LogTail.BYTES_MAX);
    }

    @Test
    void shouldKeepNoTailOfAnEarlierLife() {
        final Version first = new Version(4, 4, 1, 0);
        final LogTail tail = new LogTail(1024);
        tail.restartAt(first);

        tail.add(new LogEntry.Agreed(new Version(8, 8, 1, 0).after(group.on(1).self, 1), 0, new TreeSet<>()));

        assertThat(tail.reaches(first)).isFalse();
    }

    private int keptBytes(final int stateBytes) {
        final LogTail tail = new LogTail(64 * 1024);
        tail.onStateBytes(stateBytes);
        tail.restartAt(new Version(4, 4, 1, 0));
        final List<Version> versions = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            versions.add(tail.end());
            tail.add(new LogEntry.Executed(tail.end().after(group.on(1).self, i), group.on(1).self, new byte[4_000]));
        }
        return tail.since(versions.stream().filter(tail::reaches).findFirst().orElseThrow()).length;
    }

    private void hurry(final int node) {
        group.on(node).isSlow = false;
        group.on(node).settle();
        group.deliverAll(1, 2, 3);
    }

    private void agree(final int... nodes) {
        group.ring(nodes);
        group.deliverAll(nodes);
    }

    private void write(final String command, final int... receivers) {
        group.on(1).execute(command);
        group.deliver(1, receivers);
    }

    private void missOnThird(final String commands) {
        group.ring(3);
        agree(1, 2);
        commands.chars().forEach(command -> write(Character.toString(command), 1, 2));
    }

    private void assertAllServe(final String state) {
        for (int node = 1; node <= HandMadeGroup.NODES; node++) {
            assertThat(group.on(node).state).isEqualTo(state);
            assertThat(group.on(node).core.standing()).isEqualTo(Standing.SERVING);
            assertThat(group.on(node).core.version()).isEqualTo(group.on(1).core.version());
        }
    }
}
