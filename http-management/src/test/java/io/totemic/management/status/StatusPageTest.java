/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.budget.BudgetUse;
import io.totemic.config.ClusterConfig;
import io.totemic.config.NextStart;
import io.totemic.journal.Disturbances;
import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeEvent;
import io.totemic.memory.ClientBudget;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateUse;
import io.totemic.node.ThisBuild;
import io.totemic.protocol.Level;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.StateName;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.Keeping;
import io.totemic.spi.StateType;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What an operator reads about a cluster of three nodes, as node 1 sees it. */
final class StatusPageTest {

    private static final Footprint.WhenFull WHEN_FULL = new Footprint.WhenFull(
            false, false, "writes that make it grow are refused: remove entries, or raise MapSettings.withLimitBytes");

    private static final ClusterConfig CONFIG = ClusterConfig.fromText("""
            totem {
                version: 2
                secauth: off
            }
            nodelist {
                node {
                    nodeid: 1
                    name: db1
                    ring0_addr: 10.0.0.1
                }
                node {
                    nodeid: 2
                    name: db2
                    ring0_addr: 10.0.0.2
                }
                node {
                    nodeid: 3
                    ring0_addr: 10.0.0.3
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            """);
    private final List<SickNode> sick = new ArrayList<>();

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.of(ONE, TWO, THREE);
    private static final RingId RING = new RingId(ONE, 0x2c);
    private static final ZoneId ZONE = ZoneId.of("UTC");

    /** 02:17 on a day in January. */
    private static final long NOW_MS = 1_767_838_620_000L;

    private static final long MINUTE_MS = 60_000;

    private final List<PeerStatus> peers = new ArrayList<>();
    private final List<LinkFault> faults = new ArrayList<>();
    private final TreeMap<String, List<GroupMember>> groups = new TreeMap<>();
    private final List<Replicas.Status> replicas = new ArrayList<>();
    private final TreeMap<NodeId, JournalPage.Presence> presence = new TreeMap<>();
    private final List<JournalPage.Entry> events = new ArrayList<>();
    private final Map<FrameFault, Long> drops = new TreeMap<>();
    private ClientBudget.Usage clients = new ClientBudget.Usage(0, 64 << 20, 0);
    private final TreeMap<NodeId, Long> timesSlow = new TreeMap<>();
    private final List<StateType.Warning> ofStates = new ArrayList<>();
    private final Sightings sightings = new Sightings();
    private long nowMs = NOW_MS;
    private JournalPage.Entry quorum;
    private OptionalInt mayFailWithDevice = OptionalInt.empty();
    private Disturbances pauses = new Disturbances(0, 0, 0);

    private BudgetUse budget = new BudgetUse(0, 1 << 20, Optional.empty(), 0, 0, List.of());
    private List<StateUse> states = List.of();
    private Optional<NextStart> nextStart = Optional.empty();

    @Test
    void shouldWarnOfWhatTheNextStartWouldDo() {
        assertThat(view(ALL, QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY)
                        .level())
                .isEqualTo(StatusView.OK);
        nextStart = Optional.of(new NextStart(NextStart.Outcome.FAILS, "this node would not start again"));

        final StatusView view = view(ALL, QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.level()).isEqualTo(StatusView.WARNING);
        assertThat(view.warnings()).containsExactly("this node would not start again");
    }

    @Test
    void shouldShowStateFirstByTheNamesOfItsUsersAndWarnOfGreedyClients() {
        for (final String group : List.of(
                "totemic.locks/totemic.leader/billing", "totemic.locks/totemic.default", "totemic.map/payments")) {
            groups.put(group, List.of(new GroupMember(ONE, 0)));
            replicas.add(new Replicas.Status(group, true, ""));
        }
        clients = new ClientBudget.Usage(52 << 20, 64 << 20, 0);
        final StatusView view =
                view(NodeSet.of(ONE, TWO, THREE), QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.level()).isEqualTo("warning");
        assertThat(StatusPage.of(view, ZONE, false))
                .containsSubsequence(
                        "clients of this node use 52 of 64 MiB",
                        "Replicated state",
                        "  map payments        serves",
                        "election billing",
                        "default lock table",
                        "Nodes")
                .doesNotContain("totemic.map", "totemic.locks", "Groups");
    }

    @Test
    void shouldSayInOneSentenceThatAllIsWell() {
        final StatusView view = view(ALL, QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.verdict()).isEqualTo("3 of 3 nodes are up and quorate");
        assertThat(view.level()).isEqualTo("ok");
    }

    @Test
    void shouldWarnOfAMapAndABudgetThatAreNearlyFull() {
        states = List.of(
                new StateUse(
                        "totemic.map/payments",
                        "the map payments",
                        new Footprint(WHEN_FULL, 0, 52 << 20, 64 << 20, 9),
                        0),
                new StateUse(
                        "totemic.map/roomy", "the map roomy", new Footprint(WHEN_FULL, 0, 51 << 20, 64 << 20, 9), 0));
        budget = new BudgetUse(103 << 20, 128 << 20, Optional.of(THREE), 0, 0, List.of());

        final StatusView view = view(ALL, QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("103 of 128 MiB, the budget of node 3"),
                        warning -> assertThat(warning).startsWith("the map payments uses 52 of 64 MiB"));
    }

    @Test
    void shouldNameWhoIsAbsentForHowLong() {
        presence.put(THREE, new JournalPage.Presence(false, NOW_MS - 4 * MINUTE_MS, false));
        final StatusView view =
                view(NodeSet.of(ONE, TWO), QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.verdict()).isEqualTo("2 of 3 nodes are up and quorate; absent: node 3 for 4 min");
        assertThat(view.level()).isEqualTo("warning");
    }

    @Test
    void shouldSaySinceWhenANodeAloneHasNoQuorum() {
        quorum = entry(NOW_MS - 4 * MINUTE_MS, new NodeEvent.QuorumChanged(false, "1 of 3"));
        presence.put(TWO, new JournalPage.Presence(false, NOW_MS - 4 * MINUTE_MS, false));
        final StatusView view =
                view(NodeSet.of(ONE), QuorumVerdict.State.NOT_QUORATE, QuorumExplanation.Rule.BELOW_QUORUM);

        assertThat(view.verdict())
                .isEqualTo("this node is alone and has no quorum since 02:13:00; absent: node 2 (db2) for 4 min,"
                        + " node 3, never seen");
        assertThat(view.level()).isEqualTo("critical");
    }

    @Test
    void shouldNotPanicWhileARingIsFormedAndTheLeaseHolds() {
        final StatusView view = view(ALL, QuorumVerdict.State.PENDING, QuorumExplanation.Rule.MAJORITY);

        assertThat(view.verdict()).isEqualTo("3 of 3 nodes are up, and a new ring is being formed");
        assertThat(view.level()).isEqualTo("warning");
    }

    @Test
    void shouldSayThatThereIsNoRing() {
        assertThat(view(NodeSet.EMPTY, QuorumVerdict.State.PENDING, QuorumExplanation.Rule.NOTHING_COUNTED)
                        .verdict())
                .isEqualTo("this node has found no ring since it started 3 h 12 min ago");
    }

    @Test
    void shouldFitOnATerminalWithEverythingThatMatters() {
        ALL.forEach(node -> presence.put(node, new JournalPage.Presence(true, NOW_MS - 200 * MINUTE_MS, true)));
        presence.put(THREE, new JournalPage.Presence(false, NOW_MS - 4 * MINUTE_MS, false));
        quorum = entry(NOW_MS - 200 * MINUTE_MS, new NodeEvent.QuorumChanged(true, "3 of 3"));
        events.add(entry(
                NOW_MS - 4 * MINUTE_MS,
                new NodeEvent.RingChanged(
                        RING, NodeSet.of(ONE, TWO), NodeSet.EMPTY, NodeSet.of(THREE), "the token was lost")));
        peers.add(new PeerStatus(THREE, true, 4, 30_000_000_000L, 12));
        faults.add(new LinkFault(THREE, ONE, TWO));
        groups.put("orders", List.of(new GroupMember(ONE, 0), new GroupMember(TWO, 0)));
        groups.put("a\u001b[2Jname that is longer than a column", List.of(new GroupMember(ONE, 1)));
        replicas.add(new Replicas.Status("orders", false, "its state is on the way"));
        drops.put(FrameFault.TAG, 35L);
        drops.put(FrameFault.EPOCH, 2L);
        pauses = new Disturbances(2, 1_200_000_000L, NOW_MS - 5 * MINUTE_MS);

        final StatusView view =
                view(NodeSet.of(ONE, TWO), QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);
        final String page = StatusPage.of(view, ZONE, false);

        assertThat(page).isEqualTo("""
                2 of 3 nodes are up and quorate; absent: node 3 for 4 min

                Warnings
                  this process stood still 2 times, longest 1 s, last 5 min ago
                  frames from the network were dropped: 35 tag

                Replicated state, 0 of 1 MiB
                  state machine orders  does not serve here: its state is on the way; 2 members
                                        on nodes 1, 2

                Nodes of cluster orders
                     1  db1  10.0.0.1   1 vote   up for 3 h 20 min, this node
                     2  db2  10.0.0.2   1 vote   up for 3 h 20 min
                     3       10.0.0.3   1 vote   absent for 4 min
                  version %s on node 1
                  version unknown on node 2

                Quorum
                  yes for 3 h 20 min: 2 of 3 votes are present, at least the quorum of 2
                  it may be lost with the next node that fails

                Links
                  node 3 is heard by node 2 but not by node 1: packets from node 3 to node 1 are
                  lost
                  node 3 was lost or excluded 4 times; it cannot return while these packets are
                  lost

                Groups
                  a?[2Jname that is longer than a column  1 member on node 1

                Changes, latest first
                  02:13:00  ring 1.2c of nodes 1, 2; left: 3; the token was lost
                """.formatted(ThisBuild.release()));
        assertThat(page.lines()).allMatch(line -> line.length() <= 80);
        assertThat(StatusPage.of(view, ZONE, true)).startsWith("\u001b[1;33m2 of 3 nodes");
    }

    @Test
    void shouldSayThatTheNextFailureDependsOnTheDevice() {
        mayFailWithDevice = OptionalInt.of(1);

        assertThat(StatusPage.of(
                        view(NodeSet.of(ONE, TWO), QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY),
                        ZONE,
                        false))
                .contains("any one node may still fail, if the quorum device votes for the rest")
                .doesNotContain("may be lost");
    }

    @Test
    void shouldNotSeparateANumberFromItsUnit() {
        final TerminalText text = new TerminalText(false);

        text.line(TerminalText.PLAIN, "", "x".repeat(78) + " 8 s ago");

        assertThat(text).hasToString("x".repeat(78) + "\n8 s ago\n");
    }

    private static JournalPage.Entry entry(final long atMs, final NodeEvent event) {
        return new JournalPage.Entry(1, atMs, event);
    }

    private StatusView view(final NodeSet members, final QuorumVerdict.State state, final QuorumExplanation.Rule rule) {
        final QuorumExplanation explanation =
                new QuorumExplanation(rule, ONE, 3, members.size(), 2, 0, new TreeMap<>(), null);
        final ClusterView view = new ClusterView(
                CONFIG.nodeList().nodes().get(0),
                CONFIG.nodeList().nodes(),
                new MembershipStatus(
                        StateName.OPERATIONAL,
                        RING,
                        RING,
                        members,
                        1,
                        1,
                        peers,
                        faults,
                        RingLevels.beforeFirstRing(Level.CURRENT),
                        List.of()),
                new QuorumStatus(
                        new QuorumVerdict(state, 3, members.size(), 2),
                        RING,
                        members,
                        explanation,
                        List.of(),
                        Set.of()),
                new TrackerStatus(0, 0, 0, 0, 0, 0, 0, timesSlow),
                drops,
                0);
        final JournalPage journal = new JournalPage(
                NOW_MS - 192 * MINUTE_MS,
                events.size(),
                events,
                List.of(),
                presence,
                quorum,
                pauses,
                new Disturbances(0, 0, 0),
                0);
        return StatusPicture.of(
                new StatusSources(
                        "orders",
                        view,
                        journal,
                        groups,
                        replicas,
                        Duration.ofSeconds(1),
                        OptionalInt.of(0),
                        mayFailWithDevice,
                        List.of(),
                        sick,
                        budget,
                        states,
                        clients,
                        nextStart,
                        Optional.empty(),
                        ofStates,
                        sightings.note(view, groups, nowMs)),
                nowMs,
                ZONE);
    }

    @Test
    void shouldSayWhenAnExcludedNodeMayReturn() {
        peers.add(new PeerStatus(TWO, true, 1, 0, 0));
        peers.add(new PeerStatus(THREE, true, 7, 30_000_000_000L, 0));

        assertThat(view(NodeSet.of(ONE), QuorumVerdict.State.NOT_QUORATE, QuorumExplanation.Rule.MAJORITY)
                        .links())
                .containsExactly(
                        "node 2 was lost or excluded 1 time; it returns when it and all members hear each other",
                        "node 3 was lost or excluded 7 times; it returns when it and all members hear each other, but"
                                + " not within 30 s of the last time");
    }

    @Test
    void shouldMarkAKeeperAlsoWhileItIsAbsentUntilItReturnsAsSomethingElse() {
        groups.put(Keeping.KEEPERS, List.of(new GroupMember(THREE, 0)));
        assertThat(StatusPage.of(quorate(ALL), ZONE, false))
                .contains("keeper, up")
                .doesNotContain("Groups", "Warnings");

        groups.clear();
        quorate(ALL);
        nowMs += MINUTE_MS;
        final StatusView without = quorate(NodeSet.of(ONE, TWO));
        assertThat(without.nodes()).extracting(StatusView.Node::isKeeper).containsExactly(false, false, true);
        assertThat(without.warnings()).singleElement().asString().startsWith("while the keeper on node 3 is absent");

        assertThat(quorate(ALL).nodes().get(2).isKeeper()).isTrue();
        nowMs += MINUTE_MS;
        assertThat(quorate(ALL).nodes().get(2).isKeeper()).isFalse();
    }

    @Test
    void shouldWarnOfASlowNodeWithTimeAndRemedyOnlyWhileThatMatters() {
        timesSlow.put(THREE, 1L);
        quorate(ALL);
        nowMs += 5 * MINUTE_MS;
        assertThat(quorate(ALL).warnings())
                .containsExactly("node 3 has slowed the ring down 1 time, last at about 02:17:00; if it goes on, check"
                        + " its load and its network");
        assertThat(quorate(NodeSet.of(ONE, TWO)).warnings()).isEmpty();

        nowMs += 60 * MINUTE_MS;
        assertThat(quorate(ALL).warnings()).isEmpty();
        timesSlow.put(THREE, 2L);
        assertThat(quorate(ALL).warnings()).singleElement().asString().contains("2 times, last at about 03:22:00");
    }

    @Test
    void shouldBeginWithAStuckQueueAndListTheStatesOfOtherNodes() {
        ofStates.add(new StateType.Warning("queue exports has 340 ready jobs and no consumer", true));
        groups.put("totemic.locks/totemic.leader/scheduler", List.of(new GroupMember(THREE, 0)));
        groups.put("totemic.roles/import", List.of(new GroupMember(ONE, 0)));
        budget = new BudgetUse(12 << 10, 64 << 20, Optional.empty(), 0, 0, List.of());

        final StatusView view = quorate(ALL);

        assertThat(view.level()).isEqualTo(StatusView.WARNING);
        assertThat(StatusPage.of(view, ZONE, false)).doesNotContain("planning").startsWith("""
                3 of 3 nodes are up and quorate

                Warnings
                  queue exports has 340 ready jobs and no consumer

                Replicated state, 12 KiB of 64 MiB
                  election scheduler  not open here; 1 member on node 3
                """);
    }

    private StatusView quorate(final NodeSet members) {
        return view(members, QuorumVerdict.State.QUORATE, QuorumExplanation.Rule.MAJORITY);
    }

    @Test
    void shouldShowTheGroupsOfPacemakerWithoutTheirFinalNul() {
        assertThat(new StatusView.Group("cib\0", 1, List.of(1L), null).title()).isEqualTo("cib");
        assertThat(new StatusView.Group("a\0b", 1, List.of(1L), null).title()).isEqualTo("a\0b");
    }
}
