/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.TieBreaker;
import io.totemic.protocol.message.Beacon;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Five health checks with a deadline of 900 ms, whose ring stands still from 0 ms on. They exchange beacons over a
 * network with a delay of 1 ms, and with the faults that a row names.
 */
class HealthCheckTest {

    private static final long MS = 1_000_000L;
    private static final NodeSet ALL = nodes("12345");
    private static final long LOST = -1;

    private record Arrival(NodeId node, Beacon beacon) {}

    private final TreeMap<NodeId, HealthCheck> checks = new TreeMap<>();
    private final TreeMap<Long, List<Arrival>> network = new TreeMap<>();
    private final TreeMap<NodeId, Exclusions> exclusions = new TreeMap<>();
    private final TreeSet<String> verdicts = new TreeSet<>();
    private NodeSet members = ALL;
    private NodeSet strangers = NodeSet.EMPTY;
    private PrimaryRule rule = PrimaryRule.QUORATE;
    private String faults = "";
    private long nowMs;

    /**
     * A fault is written {@code from>to:stream:effect}. The effect is a delay in ms, lost, or half for every second
     * beacon.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                      | faults                        | excluded
            nobody is to blame          | -                             | -
            no data arrives             | 1234>5:DATA:lost              | 5 DATA_LOST
            no data leaves              | 2>1345:DATA:lost              | 2 DATA_LOST
            no token leaves             | 2>1345:TOKEN:lost             | 2 TOKENS_LOST
            a node hears nothing        | 1234>5:ALL:lost               | 5 SILENT
            a node is down              | 5>1234:ALL:lost               | 5 SILENT
            a round trip of 320 ms      | 5>1234:ALL:320                | 5 LATE
            a round trip of 280 ms      | 5>1234:ALL:280                | -
            one path is over the limit  | 2>134:ALL:280 2>5:ALL:320     | 2 LATE
            only one path is slow       | 2>5:ALL:320                   | 5 LATE
            half of the frames are lost | 5>1234:ALL:half               | 5 LOSSY
            all nodes lose frames       | 12345>12345:ALL:half          | -
            all nodes are late          | 12345>12345:ALL:200           | -
            two nodes are sick          | 123>4:DATA:lost 5>123:ALL:500 | 4 DATA_LOST, 5 LATE
            one path is broken          | 2>4:TOKEN:lost                | 4 TOKENS_LOST
            the lower end does not hear | 4>2:TOKEN:lost                | 2 TOKENS_LOST
            neither end hears the other | 2>4:TOKEN:lost 4>2:TOKEN:lost | 4 TOKENS_LOST
            two paths have one end      | 2>34:TOKEN:lost               | 2 TOKENS_LOST
            two unrelated paths         | 1>2:TOKEN:lost 3>4:TOKEN:lost | 2 TOKENS_LOST, 4 TOKENS_LOST
            """)
    void shouldExcludeOnlyTheCulprit(final String name, final String given, final String excluded) {
        begin(given);

        run(1100);
        assertThat(verdicts).as("before the deadline").allMatch(verdict -> verdict.endsWith("LOSSY"));
        run(1400);

        assertThat(verdicts.isEmpty() ? "-" : String.join(", ", verdicts)).isEqualTo(excluded);
    }

    @Test
    void shouldSendTheBeaconsOfNoTwoNodesAtOnce() {
        begin("-");
        run(1000);
        for (int step = 0; step < 200; step++) {
            run(1);
            assertThat(network.values())
                    .allMatch(arrivals -> arrivals.stream()
                                    .map(each -> each.beacon().sender())
                                    .distinct()
                                    .count()
                            <= 1);
        }
    }

    /** Seed 327294674224 of the sick nodes: a restarted node blamed the only member that had banned the culprit. */
    @Test
    void shouldLetAJoiningNodeBlameTheBannedEndOfAPath() {
        members = nodes("135");
        strangers = ALL;
        begin("-");
        exclusions
                .get(NodeId.of(5))
                .onExcluded(new SickNode(NodeId.of(4), Symptom.DATA_LOST), true, 0, new Effects<>());

        run(1500);

        assertThat(verdicts).containsExactly("4 DATA_LOST");
    }

    @Test
    void shouldNotCountSilenceFromTheLastBeaconOfAnEarlierExamination() {
        begin("5>1234:ALL:150");
        run(600);
        checks.values().forEach(HealthCheck::onProgress);
        run(5000);
        assertThat(checks.values()).allMatch(check -> check.state() == HealthCheck.State.QUIET);

        faults = "5>1234:ALL:lost";
        checks.values().forEach(check -> check.onStalled(nowMs * MS));
        run(1100);
        assertThat(verdicts).as("before the deadline").isEmpty();
        run(400);
        assertThat(verdicts).containsExactly("5 SILENT");
    }

    /** Without silence, a late node has 4/3 of the token timeout and the consensus timeout, which makes 7.6 s. */
    @ParameterizedTest
    @CsvSource({"1500", "3300"})
    void shouldExcludeALateNodeAtItsDeadlineEvenIfItSeemedAbsentAtFirst(final int delayMs) {
        begin("5>1234:ALL:" + delayMs);
        checks.values().forEach(check -> check.onTimers(timers(0)));

        run(7500);
        assertThat(verdicts).as("before the deadline").isEmpty();
        run(600);

        assertThat(verdicts).containsExactly("5 LATE");
    }

    @Test
    void shouldGiveANodeThatReturnsJustBeforeItsDeadlineTimeToCatchUp() {
        begin("5>1234:ALL:lost");
        checks.values().forEach(check -> check.onTimers(timers(0)));
        run(6000);

        faults = "5>1234:ALL:1200";
        run(3000);

        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldKeepACulpritOutUntilItHasBeenFitForTheDeadline() {
        keepFiveOut();

        run(5000);
        assertThat(checks.get(NodeId.of(1)).state()).isEqualTo(HealthCheck.State.GUARDING);
        assertThat(checks.values())
                .allMatch(check -> check.sickNodes().equals(List.of(new SickNode(NodeId.of(5), Symptom.DATA_LOST))));
        faults = "-";
        run(800);
        assertThat(keptOutByOne()).isEqualTo(nodes("5"));
        run(3000);
        assertThat(keptOutByOne()).isEqualTo(NodeSet.EMPTY);
        run(3000);
        assertThat(checks.values()).allMatch(check -> check.state() == HealthCheck.State.QUIET);
    }

    @ParameterizedTest
    @CsvSource({"5>1234:ALL:500, -", "5>1234:DATA:lost, 5"})
    void shouldReadmitANeededNodeOnlyIfARingCanWorkWithIt(final String given, final String keptOut) {
        begin(given);
        run(2000);
        members = nodes("1234");
        checks.values().forEach(HealthCheck::onProgress);
        run(500);
        assertThat(keptOutByOne()).isEqualTo(nodes("5"));

        exclusions.values().forEach(each -> each.readmit(nowMs * MS));
        run(500);

        assertThat(keptOutByOne()).isEqualTo(nodes(keptOut));
    }

    @Test
    void shouldKeepALateNodeWithoutWhoseVotesThereIsNoQuorum() {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        ALL.forEach(node -> votes.put(node, node.value() == 5 ? 5 : 1));
        rule = new PrimaryRule(votes, TieBreaker.NONE, PrimaryRule.Trust.COUNTED_VOTES);
        begin("5>1234:ALL:500");

        run(10_000);

        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldNotTakeAnOldBeaconForLoss() {
        begin("-");
        run(1000);
        for (int replay = 0; replay < 20; replay++) {
            final Beacon old = new Beacon(
                    NodeId.of(5), Beacon.Channel.DATA, 1, 0, Beacon.Request.WITNESS, 100, 0, List.of(), List.of());
            checks.values().forEach(check -> check.onBeacon(old, nowMs * MS));
            run(100);
        }

        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldNotBlameANodeThatWasNeverAsked() {
        begin("3>1:ALL:lost");
        checks.forEach((node, check) -> check.onProgress());
        checks.get(NodeId.of(3)).onStalled(0);

        run(3000);

        assertThat(checks.get(NodeId.of(2)).sickNodes()).isEmpty();
        assertThat(verdicts).isEmpty();
    }

    @Test
    void shouldReadmitANeededNodeWhoseDeadStreamComesBackWithLoss() {
        keepFiveOut();
        faults = "1234>5:DATA:half";
        run(3000);

        exclusions.values().forEach(each -> each.readmit(nowMs * MS));
        run(500);

        assertThat(keptOutByOne()).isEqualTo(NodeSet.EMPTY);
    }

    @Test
    void shouldReadmitARecoveredNodeThatHasLongerTimers() {
        keepFiveOut();
        checks.forEach((node, check) -> check.onTimers(timers(node.value() == 5 ? 0 : 300)));
        faults = "-";

        run(3000);

        assertThat(keptOutByOne()).isEqualTo(NodeSet.EMPTY);
    }

    /** The ring bans a culprit that is unseen, because no report would keep it out. */
    @ParameterizedTest
    @CsvSource({"2345, 1, true", "2345, 3, false", "2, 1, false"})
    void shouldCountOnlyTheReportsThatKeepACulpritOut(final String ring, final int accuser, final boolean isUnseen) {
        final TreeMap<NodeId, SortedMap<NodeId, Symptom>> reports = new TreeMap<>();
        ALL.forEach(node -> reports.put(node, new TreeMap<>()));
        reports.get(NodeId.of(accuser)).put(NodeId.of(4), Symptom.DATA_LOST);
        members = nodes(ring);

        final Evidence evidence = new Evidence(
                NodeId.of(2), outline(NodeId.of(2)), reports, new TreeMap<>(), new TreeMap<>(), (one, other) -> false);

        assertThat(evidence.isUnseen(NodeId.of(4))).isEqualTo(isUnseen);
    }

    /** Node 5 may only be the first to notice that node 1 loses frames on all its paths. */
    @ParameterizedTest
    @CsvSource({"false, -", "true, 5"})
    void shouldNotBlameTheFirstMemberThatNoticesLoss(final boolean isMutual, final String suspected) {
        final TreeMap<NodeId, SortedMap<NodeId, Symptom>> reports = new TreeMap<>();
        ALL.forEach(node -> reports.put(node, new TreeMap<>()));
        reports.get(NodeId.of(5)).put(NodeId.of(1), Symptom.LOSSY);
        if (isMutual) {
            reports.get(NodeId.of(1)).put(NodeId.of(5), Symptom.LOSSY);
        }
        members = nodes("12345");

        final Evidence evidence = new Evidence(
                NodeId.of(2), outline(NodeId.of(2)), reports, new TreeMap<>(), new TreeMap<>(), (one, other) -> false);

        assertThat(NodeSet.copyOf(evidence.suspected().keySet())).isEqualTo(nodes(suspected));
    }

    @ParameterizedTest
    @CsvSource({"LOSSY, false, -", "LOSSY, true, 5", "TOKENS_LOST, false, 5"})
    void shouldNotTurnAwayAJoiningNodeForNoticingTheLossOfAMember(
            final Symptom symptom, final boolean isMutual, final String suspected) {
        final NodeId member = NodeId.of(1);
        final NodeId joining = NodeId.of(5);
        final TreeMap<NodeId, SortedMap<NodeId, Symptom>> reports = new TreeMap<>();
        ALL.forEach(node -> reports.put(node, new TreeMap<>()));
        reports.get(joining).put(member, symptom);
        if (isMutual) {
            reports.get(member).put(joining, symptom);
        }
        members = nodes("1234");
        strangers = NodeSet.of(joining);

        final Evidence evidence = new Evidence(
                NodeId.of(2), outline(NodeId.of(2)), reports, new TreeMap<>(), new TreeMap<>(), (one, other) -> false);

        assertThat(NodeSet.copyOf(evidence.suspected().keySet())).isEqualTo(nodes(suspected));
    }

    @ParameterizedTest
    @CsvSource({"true, 5 LATE", "false, ''"})
    void shouldExcludeALateMemberOfAMovingRingOnlyIfMessagesAreMissed(final boolean isMissed, final String excluded) {
        begin("5>1234:DATA:500");
        run(1000);
        if (isMissed) {
            checks.values().forEach(check -> check.onMissingData(900 * MS, 7));
        }
        checks.values().forEach(HealthCheck::onProgress);

        run(2000);

        assertThat(String.join(", ", verdicts)).isEqualTo(excluded);
    }

    /** The deadline for a message is 900 ms, and it takes another 300 ms to confirm a guess. */
    @ParameterizedTest
    @CsvSource({"1234, 900, 5 DATA_LOST", "5, 1200, 5 DATA_LOST", "123, 1200, '4 DATA_LOST, 5 DATA_LOST'"})
    void shouldWaitForFurtherReportsUnlessAllButOneMissAMessage(
            final String missing, final long waitMs, final String excluded) {
        begin("5>1234:DATA:1");
        nodes(missing).forEach(node -> checks.get(node).onMissingData(0, 7));

        run(waitMs);
        assertThat(verdicts).isEmpty();

        run(200);
        assertThat(String.join(", ", verdicts)).isEqualTo(excluded);
    }

    private NodeSet keptOutByOne() {
        return exclusions.get(NodeId.of(1)).unfit();
    }

    private void keepFiveOut() {
        begin("1234>5:DATA:lost");
        run(1300);
        members = nodes("1234");
        checks.values().forEach(HealthCheck::onProgress);
        run(500);
        assertThat(keptOutByOne()).isEqualTo(nodes("5"));
    }

    private static HealthTimers timers(final long silenceMs) {
        return HealthTimers.of(3000 * MS, 3600 * MS, silenceMs * MS);
    }

    private void begin(final String given) {
        faults = given;
        for (final NodeId node : ALL) {
            checks.put(
                    node,
                    new HealthCheck(
                            node, timers(900), outline(node), exclusions.computeIfAbsent(node, Exclusions::new)));
            checks.get(node).onStalled(0);
        }
    }

    private RingOutline outline(final NodeId node) {
        final NodeSet ring = members.contains(node) ? members : NodeSet.of(node);
        return new RingOutline(ring, ring.plus(strangers), NodeSet.EMPTY, ALL.minus(node), ALL.size(), rule, false);
    }

    private void run(final long ms) {
        for (final long endMs = nowMs + ms; nowMs < endMs; nowMs++) {
            for (final Arrival arrival : network.getOrDefault(nowMs, List.of())) {
                checks.get(arrival.node).onBeacon(arrival.beacon, nowMs * MS);
            }
            checks.forEach((node, check) -> {
                final Effects<HealthEffect> effects = new Effects<>();
                check.onRing(outline(node), nowMs * MS);
                check.onTime(nowMs * MS, effects);
                effects.drainTo(this::apply);
            });
        }
    }

    private void apply(final HealthEffect effect) {
        if (effect instanceof HealthEffect.Send send) {
            for (final NodeId peer : send.peers()) {
                final long delayMs = delayMs(peer, send.beacon());
                if (delayMs != LOST) {
                    network.computeIfAbsent(nowMs + delayMs, at -> new ArrayList<>())
                            .add(new Arrival(peer, send.beacon()));
                }
            }
        } else if (effect instanceof HealthEffect.Exclude exclude) {
            exclude.culprits().forEach(culprit -> verdicts.add(culprit.node() + " " + culprit.symptom()));
        }
    }

    private long delayMs(final NodeId to, final Beacon beacon) {
        for (final String fault : faults.split(" ")) {
            final String[] parts = fault.split("[>:]");
            if (nodes(parts[0]).contains(beacon.sender())
                    && nodes(parts[1]).contains(to)
                    && List.of("ALL", beacon.channel().name()).contains(parts[2])) {
                return switch (parts[3]) {
                    case "lost" -> LOST;
                    case "half" -> beacon.number() % 2 == 0 ? LOST : 1;
                    default -> Long.parseLong(parts[3]);
                };
            }
        }
        return 1;
    }

    private static NodeSet nodes(final String digits) {
        return NodeSet.copyOf(digits.chars()
                .filter(Character::isDigit)
                .mapToObj(digit -> NodeId.of(digit - '0'))
                .toList());
    }
}
