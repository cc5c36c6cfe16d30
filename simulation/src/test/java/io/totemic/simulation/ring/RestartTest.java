/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static io.totemic.simulation.ring.Runs.at;
import static io.totemic.simulation.schedule.Schedule.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that come back, and what they know from before. */
@Tag("full")
@Tag("virtual")
final class RestartTest {

    private static final NodeSet ALL = nodes(1, 2, 3);
    private static final Duration CRASHED = at(5_000);
    private static final Duration END = at(12_000);

    /**
     * Corosync pull request 495: the lowest node is back before the others have formed a ring without it. It uses the
     * id of the ring that they were on, and continues there as if it had all messages.
     */
    @Test
    void shouldBeANewcomerWhenTheLowestNodeIsBackAtOnce() {
        final List<Run> runs = Runs.of(3, END)
                .of(seed -> traffic()
                        .at(CRASHED)
                        .crash(1)
                        .after(Duration.ofMillis(100L * seed))
                        .start(1)
                        .build());

        int notifiedOfRings = 0;
        for (final Run run : runs) {
            final Trace.ProcessId back = Run.process(1, 2);
            final RingId left = lastRingBefore(run, 2, CRASHED);
            assertThat(run.ringsOf(back))
                    .as("seed %d", run.seed())
                    .allSatisfy(
                            ring -> assertThat(RingId.youngerSeq(ring.ringId().seq(), left.seq()))
                                    .isNotEqualTo(left.seq()));
            if (!run.ringsOf(back).isEmpty()) {
                // Its member joined the group before the node met the others.
                notifiedOfRings++;
                assertThat(run.ringsOf(back).get(0).transitionalSet())
                        .as("seed %d", run.seed())
                        .isEqualTo(nodes(1));
            }
            assertThat(run.trace().eventsOf(back).stream()
                            .filter(Trace.Delivered.class::isInstance)
                            .map(event -> ((Trace.Delivered) event).ringId()))
                    .as("seed %d: no message of the ring it was on", run.seed())
                    .isNotEmpty()
                    .doesNotContain(left);
        }
        assertThat(notifiedOfRings).isGreaterThan(runs.size() / 2);
    }

    /**
     * The same when the node's own JOIN is delayed, so that it hears the others first and is never alone. The others
     * then see the ring id that the node has started with, which must not be one that it had with them.
     */
    @Test
    void shouldBeANewcomerWhenItHearsTheOthersFirst() {
        final List<Run> runs = Runs.of(3, END)
                .with("send_join", 100)
                .of(seed -> Runs.send(Runs.startOnFastDisks(3), 3, at(3_000), END, Duration.ofMillis(50), 3)
                        .at(CRASHED)
                        .crash(1)
                        .after(Duration.ofMillis(970 + 10L * (seed % 5)))
                        .start(1)
                        .build());

        int neverAlone = 0;
        for (final Run run : runs) {
            assertThat(run.ringsOf(2, CRASHED, END))
                    .as("seed %d", run.seed())
                    .extracting(Trace.RingInstalled::transitionalSet)
                    .contains(nodes(2, 3))
                    .doesNotContain(ALL);
            neverAlone += firstRing(run, Run.process(1, 2)).equals(ALL) ? 1 : 0;
        }
        assertThat(neverAlone).as("runs in which it heard the others first").isPositive();
    }

    /**
     * Found by reading Corosync's sources: the ring id file is not synced, so ids may be used twice after a power
     * failure. Here an id is on disk before it is used.
     */
    @Test
    void shouldUseNoRingIdTwiceWhenThePowerFails() {
        final List<Run> runs = Runs.of(3, END).of(seed -> powerFails(seed).build());

        for (final Run run : runs) {
            assertThat(ringsAfter(run, CRASHED))
                    .as("seed %d", run.seed())
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(ringsBefore(run, CRASHED));
        }
    }

    /** A node that has lost its disk learns the current sequence from the others. */
    @Test
    void shouldUseNoRingIdTwiceWhenOneDiskIsLost() {
        final List<Run> runs = Runs.of(3, END)
                .of(traffic()
                        .at(CRASHED)
                        .crash(1)
                        .loseDisk(1)
                        .after(Duration.ofMillis(300))
                        .start(1)
                        .build());

        for (final Run run : runs) {
            final RingId last = lastRingBefore(run, 2, CRASHED);
            assertThat(run.ringsOf(2, CRASHED, END))
                    .as("seed %d", run.seed())
                    .isNotEmpty()
                    .allSatisfy(ring ->
                            assertThat(ring.ringId().isYoungerThan(last.seq())).isTrue());
        }
    }

    /** If all nodes crash at once and all disks are lost, nobody knows the sequence. It begins at the time of day. */
    @Test
    void shouldUseNoRingIdTwiceWhenAllDisksAreLostAtOnce() {
        final List<Run> runs = Runs.of(3, END)
                .of(seed -> powerFails(seed).at(CRASHED).loseDisk(1, 2, 3).build());

        for (final Run run : runs) {
            final TreeSet<Long> before = new TreeSet<>();
            ringsBefore(run, CRASHED).forEach(ring -> before.add(ring.seq()));
            assertThat(ringsAfter(run, CRASHED))
                    .as("seed %d", run.seed())
                    .isNotEmpty()
                    .allSatisfy(ring -> assertThat(ring.seq()).isGreaterThan(before.last()));
        }
    }

    /**
     * A node that has lost its disk meets only a node that knows none of its later rings, while a member of such a ring
     * is cut off. Found with seed 5432 of the default profile: two rings had one id, and the node that was cut off
     * believed that the restarted one had come along with it.
     */
    @Test
    void shouldUseNoRingIdTwiceWhenNobodyInReachKnowsIt() {
        final List<Run> runs = Runs.of(3, END)
                .of(traffic()
                        .at(CRASHED.minusMillis(1_500))
                        .crash(3)
                        .loseDisk(3)
                        .at(CRASHED)
                        .partition(nodes(1, 3), nodes(2))
                        .crash(1)
                        .loseDisk(1)
                        .after(Duration.ofMillis(300))
                        .start(1, 3)
                        .at(CRASHED.plusSeconds(4))
                        .join()
                        .build());

        for (final Run run : runs) {
            assertThat(run.ringsOf(1, CRASHED, END).stream()
                            .map(ring -> ring.ringId().seq())
                            .toList())
                    .as("seed %d", run.seed())
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(
                            ringsBefore(run, CRASHED).stream().map(RingId::seq).toList());
        }
    }

    /**
     * Found by reading Corosync's sources: two partitions with equal knowledge choose the same sequence. Only the
     * representative tells their rings apart.
     */
    @Test
    void shouldTellTwoRingsOfOneSequenceApart() {
        final Schedule schedule = Runs.traffic(4, at(3_000), END, Duration.ofMillis(20), 3)
                .at(CRASHED)
                .partition(nodes(1, 2), nodes(3, 4))
                .at(at(9_000))
                .join()
                .build();

        int equal = 0;
        for (final Run run : Runs.of(4, END).on(LinkConditions.ROUGH).of(schedule)) {
            final List<Trace.RingInstalled> of1 = run.ringsOf(1, CRASHED, at(9_000));
            final List<Trace.RingInstalled> of3 = run.ringsOf(3, CRASHED, at(9_000));
            equal += of1.stream()
                            .anyMatch(one -> of3.stream()
                                    .anyMatch(other ->
                                            one.ringId().seq() == other.ringId().seq()
                                                    && !one.ringId().equals(other.ringId())))
                    ? 1
                    : 0;
        }
        assertThat(equal).as("runs with two rings of one sequence").isPositive();
    }

    /**
     * Corosync pull request 663, issue 736: fragmented messages were reassembled wrongly, or lost, when the ring
     * changed in between.
     */
    @Test
    void shouldKeepMessagesInPiecesWholeOverChanges() {
        final List<Run> runs = Runs.of(3, END).seeds(10).of(seed -> {
            final Schedule.Builder schedule = Runs.start(3);
            for (int i = 0; i < 12; i++) {
                // One message in a hundred is long. They are sent while rings break.
                schedule.at(at(4_000 + 500L * i)).send(1, 150, 200_000).send(2, 150, 200_000);
            }
            for (int i = 0; i < 3; i++) {
                schedule.at(at(4_400 + 2_500L * i + 13L * seed))
                        .crash(3)
                        .after(Duration.ofMillis(300))
                        .start(3)
                        .after(Duration.ofMillis(600))
                        .partition(nodes(1), nodes(2, 3))
                        .after(Duration.ofMillis(1_100))
                        .join();
            }
            return schedule.build();
        });

        for (final Run run : runs) {
            assertThat(run.messagesReceived(Run.process(2, 1)))
                    .as("seed %d", run.seed())
                    .hasSizeGreaterThan(1_000);
        }
    }

    private static NodeSet firstRing(final Run run, final Trace.ProcessId process) {
        return run.trace().ringEventsOf(process).stream()
                .filter(event -> event instanceof Trace.Configured configured
                        && configured.configuration() instanceof RegularConfiguration)
                .map(event -> ((Trace.Configured) event).configuration().members())
                .findFirst()
                .orElse(NodeSet.EMPTY);
    }

    private static Schedule.Builder powerFails(final int seed) {
        final Schedule.Builder schedule = traffic().at(CRASHED).crash(1, 2, 3);
        for (int node = 1; node <= 3; node++) {
            schedule.at(CRASHED.plusMillis(300 + 20L * seed * node)).start(node);
        }
        return schedule;
    }

    private static Schedule.Builder traffic() {
        return Runs.traffic(3, at(3_000), END, Duration.ofMillis(50), 3);
    }

    private static RingId lastRingBefore(final Run run, final int node, final Duration time) {
        final List<RingId> before = run.trace().eventsOf(Run.process(node, 1)).stream()
                .filter(event -> event instanceof Trace.Delivered delivered && delivered.atNs() < time.toNanos())
                .map(event -> ((Trace.Delivered) event).ringId())
                .toList();
        return before.get(before.size() - 1);
    }

    private static List<RingId> ringsBefore(final Run run, final Duration time) {
        return rings(run, Duration.ZERO, time);
    }

    private static List<RingId> ringsAfter(final Run run, final Duration time) {
        return rings(run, time, END);
    }

    private static List<RingId> rings(final Run run, final Duration from, final Duration to) {
        return run.trace().processes().stream()
                .flatMap(process -> run.trace().eventsOf(process).stream())
                .filter(event -> event instanceof Trace.Delivered delivered
                        && delivered.atNs() >= from.toNanos()
                        && delivered.atNs() < to.toNanos())
                .map(event -> ((Trace.Delivered) event).ringId())
                .distinct()
                .toList();
    }
}
