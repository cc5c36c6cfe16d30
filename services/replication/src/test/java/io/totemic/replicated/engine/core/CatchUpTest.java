/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.replicated.core.NewLife;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CatchUpTest {

    private final HandMadeGroup group = new HandMadeGroup(
            new ReplicaSettings(0, 64, 1000, 1000, NewLife.WHEN_TOLD, false, false, false, false, false));

    @BeforeEach
    void begin() {
        agree(1, 2, 3);
    }

    @Test
    void shouldSendOnlyWhatWasMissed() {
        write("a", 1, 2, 3);
        missOnThird("bc");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("3 entries");
        assertAllServe("[]a[12]bc[123]");
    }

    @Test
    void shouldLetEachMemberSkipWhatItHas() {
        write("a", 1, 2);
        write("b", 1);
        agree(1, 2, 3);

        assertThat(group.on(2).received).containsExactly("1 entries");
        assertThat(group.on(3).received).containsExactly("2 entries");
        assertAllServe("[]ab[123]");
    }

    @Test
    void shouldTakeBackWhatAWriterAppliedWhenItWasCutOff() {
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

    @Test
    void shouldSendASnapshotBeyondTheTail() {
        missOnThird("a".repeat(30));
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("snapshot");
        assertAllServe("[][12]" + "a".repeat(30) + "[123]");
    }

    @Test
    void shouldSendASnapshotIfOneMemberNeedsIt() {
        write("a", 1);
        group.restart(3);
        agree(1, 2, 3);

        assertThat(group.on(2).received).containsExactly("snapshot");
        assertAllServe("[]a[12]");
    }

    @Test
    void shouldAskForASnapshotIfAMissedCommandFails() {
        group.on(3).failsToReplay = true;
        missOnThird("a");
        agree(1, 2, 3);

        assertThat(group.on(3).received).containsExactly("failure", "snapshot");
        assertAllServe("[][12]a[123][123]");
    }

    @Test
    void shouldEndIfAMissedCommandFailsAndTheOthersRelyOnIt() {
        group.on(3).failsToReplay = true;
        missOnThird("a");
        agree(1, 3);

        assertThat(group.on(3).received).containsExactly("fatal failure");
    }

    @Test
    void shouldNotSendAChunkThatWasEncodedForAnEarlierRound() {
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
