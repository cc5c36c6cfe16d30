/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.DiskReceipt;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The receipts of the disk of node 1, and of its two peers. */
final class DiskReceiptsTest {

    private static final NodeSet ALL = NodeSet.copyOf(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3)));
    private static final long MS = 1_000_000;

    private final Map<Integer, DiskReceipts> nodes = new TreeMap<>();
    private final Effects<TrackerEffect> out = new Effects<>();
    private final List<String> arrived = new ArrayList<>();
    private final List<Distances> distances = new ArrayList<>();
    private IntPredicate isReachable = node -> true;
    private long nowNs;

    DiskReceiptsTest() {
        ALL.forEach(node -> nodes.put(node.value(), new DiskReceipts(node, HolderDriver.RING, ALL)));
    }

    private void store(final int round, final long index) {
        nodes.get(1).add(new DiskReceipt.Mark(new DiskReceipt.Round(NodeId.of(1), round, 1), index));
    }

    private void sendTo(final int... waiters) {
        nodes.get(1)
                .sendTo(
                        NodeSet.copyOf(
                                Arrays.stream(waiters).mapToObj(NodeId::of).toList()),
                        nowNs,
                        out);
        carry();
    }

    private void carry() {
        final List<TrackerEffect> effects = new ArrayList<>();
        out.drainTo(effects::add);
        for (final TrackerEffect effect : effects) {
            if (effect instanceof TrackerEffect.ReportDistances reported) {
                distances.add(reported.distances());
            } else if (effect instanceof TrackerEffect.SendDiskReceipt sent
                    && isReachable.test(sent.target().value())) {
                sent.receipt()
                        .marks()
                        .forEach(mark ->
                                arrived.add(sent.target() + ":" + mark.round().member() + "/" + mark.index()));
                nodes.get(sent.target().value()).onReceipt(sent.receipt(), nowNs, out);
            }
        }
    }

    private void pass(final long ns) {
        for (final long endNs = nowNs + ns; nowNs < endNs; ) {
            nowNs += MS / 10;
            nodes.values().stream().filter(node -> node.dueNs() <= nowNs).forEach(node -> node.onTime(nowNs, out));
            carry();
        }
    }

    @Test
    void shouldTellWaitersAtOnceAndTheOthersAfterAPauseAndThenRest() {
        store(7, 100);
        sendTo(2);
        assertThat(arrived).containsExactly("2:7/100");

        pass(DiskReceipts.PAUSE_NS);
        assertThat(arrived).containsExactly("2:7/100", "3:7/100");

        pass(3 * DiskReceipts.REPEAT_NS);
        assertThat(arrived).hasSize(2);
        assertThat(nodes.values()).allMatch(node -> node.dueNs() == io.totemic.protocol.Deadlines.NONE);
    }

    @Test
    void shouldTellTheOthersOnlyTheLatestMarkOfASteadyWriter() {
        for (int index = 1; index <= 20; index++) {
            store(7, index);
            sendTo(2);
            pass(DiskReceipts.LATEST_NS / 20);
        }

        assertThat(arrived).filteredOn(mark -> mark.startsWith("3:")).containsExactly("3:7/20");
    }

    @Test
    void shouldRepeatALostMarkAlthoughALaterOneOfAnotherRoundHasArrived() {
        isReachable = node -> false;
        store(7, 100);
        sendTo(2, 3);
        isReachable = node -> true;
        store(8, 5);
        sendTo(2, 3);

        pass(2 * DiskReceipts.REPEAT_NS);

        assertThat(arrived).contains("2:7/100", "3:7/100");
    }

    @Test
    void shouldNotLetALateMarkReplaceALaterOne() {
        store(7, 101);
        store(7, 100);
        sendTo(2);

        assertThat(arrived).containsExactly("2:7/101");
    }

    @Test
    void shouldBringAllMarksThroughAnyLosses() {
        final Random random = new Random(1);
        isReachable = node -> random.nextBoolean();
        IntStream.range(0, 3 * DiskReceipt.MARKS_MAX).forEach(round -> store(round, 1));
        sendTo(2);

        pass(100 * DiskReceipts.REPEAT_NS);

        assertThat(Set.copyOf(arrived)).hasSize(2 * 3 * DiskReceipt.MARKS_MAX);
        assertThat(nodes.values()).allMatch(node -> node.dueNs() == io.totemic.protocol.Deadlines.NONE);
    }

    @Test
    void shouldTakeANodeForFarOnlyUntilItHasOnceAnsweredSoon() {
        isReachable = node -> node != 3;
        store(7, 1);
        sendTo(2, 3);
        pass(30 * MS);
        isReachable = node -> true;
        pass(30 * MS);
        assertThat(distances).containsExactly(new Distances(NodeSet.EMPTY.plus(NodeId.of(3)), false));

        store(7, 2);
        sendTo(2, 3);
        pass(5 * MS);

        assertThat(distances).endsWith(Distances.NEAR);
    }
}
